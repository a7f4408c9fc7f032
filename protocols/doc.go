// Package protocols embeds the scenarios, experiments and documentation of the built-in engines. [Library] finds a scenario by name.
//
// The packages below it are the simulator and everything that runs on it, with no server or page code. web/docs/contributors/protocols.md
// lists each of them (platform, shared parts, engines by family, specifications and registries) and the imports allowed between them.
// Start with [quorumlab/protocols/engine], then [quorumlab/protocols/models/mutex], then [quorumlab/protocols/sim].
package protocols
