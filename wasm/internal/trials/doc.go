// Package trials is the API through which a page runs experiments and multi-seed challenge checks on a pool of workers.
//
// It adds requests to package wasm/bridge. [schema.TrialRequests] describes them and their responses.
//
// The same modules also handle the model checker's requests, in package wasm/internal/findings.
package trials
