package main

import "github.com/evanw/esbuild/pkg/api"

// offlineScripts builds an exported site's service worker and the script that registers it. The served site loads neither.
func offlineScripts(web string) ([]output, error) {
	return esbuild(web, api.BuildOptions{
		EntryPoints: []string{"src/entry/offline.ts", "src/entry/offline-worker.ts"},
		Format:      api.FormatIIFE,
		Loader:      map[string]api.Loader{".css": api.LoaderText},
	})
}
