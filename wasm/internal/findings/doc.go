// Package findings is the API through which a page runs the model checker in a worker.
//
// It adds requests to package wasm/bridge. [schema.SearchRequests] describes them and their responses.
package findings
