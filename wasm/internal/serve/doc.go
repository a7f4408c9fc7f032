// Package serve connects a WebAssembly module to the worker that runs it, web/src/worker.ts.
package serve
