package main

import (
	"context"
	"os"
	"path/filepath"
	"slices"
	"strconv"

	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/server/assets/manifest"
	"quorumlab/wasm/modules"
)

// searchPackage is the source of the site search's module.
const searchPackage = "./server/internal/content/sitesearch/module"

// staticFiles builds what only exported pages load, in place of the server: the script that reads a URL's query, and the site search.
func staticFiles(ctx context.Context, web string) ([]output, error) {
	web, err := filepath.Abs(web)
	if err != nil {
		return nil, err
	}
	module, err := searchModule(ctx)
	if err != nil {
		return nil, err
	}
	wasmExec, err := modules.Exec()
	if err != nil {
		return nil, err
	}
	worker, err := esbuild(web, api.BuildOptions{
		EntryPoints: []string{"src/entry/search-worker.ts"},
		Format:      api.FormatIIFE,
		Alias:       map[string]string{"wasm_exec": wasmExec},
		Define:      map[string]string{"__SEARCH_URL__": strconv.Quote(module.URL())},
	})
	if err != nil {
		return nil, err
	}
	entry, _ := find(worker, "search-worker.js")
	script, err := esbuild(web, api.BuildOptions{
		EntryPoints: []string{"src/entry/static.ts"},
		Format:      api.FormatIIFE, // a module would run after the first paint
		Define:      map[string]string{"__SEARCH_WORKER_URL__": strconv.Quote(entry.URL())},
	})
	return slices.Concat([]output{module}, worker, script), err
}

// searchModule compiles the site search. It runs no simulation, so it is not part of the build ID.
func searchModule(ctx context.Context) (output, error) {
	dir, err := os.MkdirTemp("", "quorumlab-search-")
	if err != nil {
		return output{}, err
	}
	defer os.RemoveAll(dir)
	file := filepath.Join(dir, "site-search.wasm")
	if err := modules.BuildOwn(ctx, searchPackage, file); err != nil {
		return output{}, err
	}
	data, err := os.ReadFile(file)
	module := hashed(filepath.Base(file), manifest.ModuleType, data)
	module.Apart = true
	return module, err
}
