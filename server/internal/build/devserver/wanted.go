package devserver

import (
	"slices"
	"strings"
	"sync"

	"quorumlab/server/assets/manifest"
)

// wantedMax bounds the list, whose names come from requests. A site has far fewer modules.
const wantedMax = 100

// wanted lists the modules that pages have asked for since they were last told to reload, most recent first.
type wanted struct {
	mu    sync.Mutex
	names []string
}

func (w *wanted) add(name string) {
	w.mu.Lock()
	defer w.mu.Unlock()
	others := without(w.names, name)
	w.names = append([]string{name}, others[:min(len(others), wantedMax-1)]...)
}

func (w *wanted) list() []string {
	w.mu.Lock()
	defer w.mu.Unlock()
	return slices.Clone(w.names)
}

func (w *wanted) clear() {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.names = nil
}

// moduleAt returns the name of the module at a URL's path, such as "raft-find" for /assets/raft-find-K3V2MHQA.wasm.
func moduleAt(path string) (name string, ok bool) {
	file, isAsset := strings.CutPrefix(path, manifest.URLPrefix)
	hash := strings.LastIndexByte(file, '-')
	if !isAsset || hash < 0 || !strings.HasSuffix(file, ".wasm") {
		return "", false
	}
	return file[:hash], true
}
