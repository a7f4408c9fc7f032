package gocmd

import (
	"context"
	"encoding/json"
	"os"
	"path/filepath"
	"strconv"
	"strings"
)

// An Overlay maps the paths of source files to the texts that the compiler sees in their place. The files need not exist.
type Overlay map[string]string

// Write saves the texts in a folder, and returns the go command's flag for them.
func (o Overlay) Write(dir string) (flag string, err error) {
	replace := map[string]string{}
	for path, text := range o {
		replace[path] = filepath.Join(dir, "overlay-"+strconv.Itoa(len(replace)))
		if err := os.WriteFile(replace[path], []byte(text), 0o666); err != nil {
			return "", err
		}
	}
	index, err := json.Marshal(map[string]map[string]string{"Replace": replace})
	if err != nil {
		return "", err
	}
	path := filepath.Join(dir, "overlay.json")
	return "-overlay=" + path, os.WriteFile(path, index, 0o666)
}

// ReplaceableRoot returns a GOROOT whose files an overlay may replace, and the go command that uses it. A toolchain that the go
// command downloaded is in the module cache, where overlays are refused, so it gets a symbolic link in temp.
func (g Go) ReplaceableRoot(ctx context.Context, temp string) (Go, string, error) {
	values, err := g.Run(ctx, "env", "GOROOT", "GOMODCACHE")
	if err != nil {
		return Go{}, "", err
	}
	goRoot, moduleCache, _ := strings.Cut(values, "\n")
	downloaded := moduleCache != "" && strings.HasPrefix(goRoot, filepath.Clean(moduleCache)+string(filepath.Separator))
	if !downloaded {
		return g, goRoot, nil
	}
	link := filepath.Join(temp, "goroot")
	g = g.With("GOROOT="+link, "GOTOOLCHAIN=local")
	g.Path = filepath.Join(link, "bin", "go")
	return g, link, os.Symlink(goRoot, link)
}
