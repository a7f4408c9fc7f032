package main

import (
	"encoding/json"
	"errors"
	"strconv"

	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/server/assets/manifest"
)

// legacyScripts builds the scripts that tell users that their browser is too old: one for our pages, and the loader that precedes the
// element on other sites. They must parse in any browser, so they target ES5 and the bundler rejects newer syntax.
// The result also includes the popover polyfill.
func legacyScripts(web string, page []output) ([]output, error) {
	popover, err := esbuild(web, api.BuildOptions{EntryPoints: []string{"src/entry/popover.ts"}, Format: api.FormatIIFE})
	if err != nil {
		return nil, err
	}
	lacking, err := esbuild(web, api.BuildOptions{
		EntryPoints: []string{"src/entry/lacking.ts"}, Format: api.FormatIIFE, Target: api.ES5,
		Define: map[string]string{"__POPOVER_URL__": strconv.Quote(popover[0].URL())},
	})
	if err != nil {
		return nil, err
	}
	lab, ok := find(page, "quorum-lab.js")
	if !ok {
		return nil, errors.New("the bundler did not produce quorum-lab.js")
	}
	urls := []string{lab.URL()}
	for _, path := range lab.Needs {
		urls = append(urls, manifest.URLPrefix+path)
	}
	list, err := json.Marshal(urls)
	if err != nil {
		return nil, err
	}
	element, err := esbuild(web, api.BuildOptions{
		EntryPoints: []string{"src/entry/element.ts"}, Format: api.FormatESModule, Target: api.ES5,
		Supported: map[string]bool{"dynamic-import": true}, // this script is an ES module, so it assumes import()
		Define:    map[string]string{"__ELEMENT_URLS__": string(list)},
	})
	return append(append(popover, lacking...), element...), err
}
