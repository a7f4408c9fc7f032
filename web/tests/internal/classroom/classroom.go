// Package classroom is a room without a server, for pictures and tests of its faces: a class of made-up people round a real run.
// Nothing of it is shipped.
package classroom

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strconv"
	"strings"

	"github.com/evanw/esbuild/pkg/api"

	"quorumlab/protocols/all"
	"quorumlab/server/assets/manifest"
)

// Script is what defines `classroom` in a page of the site: see classroom.ts. root is the folder of the repository, in which
// `make build` has been.
func Script(root string) (string, error) {
	m, err := manifest.Load(os.DirFS(filepath.Join(root, "server", "assets", "dist")))
	if err != nil {
		return "", fmt.Errorf("classroom: %w; run `make build` first", err)
	}
	web, err := filepath.Abs(filepath.Join(root, "web"))
	if err != nil {
		return "", err
	}
	engines := map[string]string{}
	defines := map[string]string{"import.meta.url": "location.href", "__BUILD__": strconv.Quote(m.Build), "__BRIDGE__": strconv.Itoa(m.Bridge), "__FRAME_URL__": `""`, "__PLAY_URL__": `""`, "__STYLES_TEXT__": `""`}
	for _, f := range m.Files {
		switch {
		case f.Type == manifest.ModuleType:
			engines[strings.TrimSuffix(f.Name, ".wasm")] = f.URL()
		case f.Name == "worker.js":
			defines["__WORKER_URL__"] = strconv.Quote(f.URL())
		case f.Name == "quorumlab.css":
			defines["__STYLES_URL__"] = strconv.Quote(f.URL())
		}
	}
	urls, err := json.Marshal(engines)
	if err != nil {
		return "", err
	}
	moduleOf, err := json.Marshal(all.Families())
	if err != nil {
		return "", err
	}
	defines["__WASM_URLS__"], defines["__MODULE_OF__"] = string(urls), strconv.Quote(string(moduleOf))
	// The room's styles are those of the sources, so that a face can be worked on without a build.
	sheet, err := bundled(api.BuildOptions{AbsWorkingDir: web, EntryPoints: []string{"styles/room.css"}, Bundle: true})
	if err != nil {
		return "", err
	}
	styles, err := json.Marshal(sheet)
	if err != nil {
		return "", err
	}
	defines["__ROOM_STYLES__"] = string(styles)
	return bundled(api.BuildOptions{
		AbsWorkingDir: web,
		EntryPoints:   []string{"tests/internal/classroom/classroom.ts"},
		Bundle:        true,
		Format:        api.FormatIIFE,
		GlobalName:    "classroom",
		Target:        api.ES2022,
		Define:        defines,
		Loader:        map[string]api.Loader{".css": api.LoaderText},
	})
}

func bundled(o api.BuildOptions) (string, error) {
	o.LogLevel = api.LogLevelSilent
	r := api.Build(o)
	if len(r.Errors) > 0 {
		return "", fmt.Errorf("classroom: %s", strings.Join(api.FormatMessages(r.Errors, api.FormatMessagesOptions{}), ""))
	}
	return string(r.OutputFiles[0].Contents), nil
}
