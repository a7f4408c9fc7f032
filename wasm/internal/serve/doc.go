// Package serve connects a WebAssembly module to the worker that runs it, web/src/entry/worker.ts.
package serve
