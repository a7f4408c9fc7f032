// Package protocols embeds the scenarios, experiments and documentation of the built-in engines. [Library] finds a scenario by name.
//
// The packages below it are the simulator and everything that runs on it, with no server or page code. The page
// web/docs/contributors/protocols.md describes their folders, and the imports allowed between them.
// Start with [quorumlab/protocols/engine], then [quorumlab/protocols/models/mutex], then [quorumlab/protocols/sim].
package protocols
