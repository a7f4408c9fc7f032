//go:build js && wasm

// Command module is the WebAssembly module that searches an exported site, site-search.wasm. web/src/entry/search-worker.ts runs it.
package main

import (
	"encoding/json"
	"syscall/js"

	"quorumlab/server/internal/content/sitesearch"
)

// main defines openSearch(json), which takes a [sitesearch.Bundle]. It returns a function from a query to HTML, or an error message.
func main() {
	js.Global().Set("openSearch", js.FuncOf(func(_ js.Value, args []js.Value) any {
		var bundle sitesearch.Bundle
		if err := json.Unmarshal([]byte(args[0].String()), &bundle); err != nil {
			return err.Error()
		}
		search := bundle.Searcher()
		return js.FuncOf(func(_ js.Value, args []js.Value) any { return search(args[0].String()) })
	}))
	select {}
}
