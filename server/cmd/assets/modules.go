package main

import (
	"context"
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/server/assets/manifest"
	"quorumlab/wasm/modules"
)

// compile builds WASM modules, and returns them in the order of names.
func compile(ctx context.Context, names ...string) ([]output, error) {
	dir, err := os.MkdirTemp("", "quorumlab-wasm-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	if err := modules.BuildAll(ctx, "", dir, names...); err != nil {
		return nil, err
	}
	var built []output
	for _, name := range names {
		data, err := os.ReadFile(filepath.Join(dir, name+".wasm"))
		if err != nil {
			return nil, err
		}
		m := hashed(name+".wasm", manifest.ModuleType, data)
		m.Apart = !slices.Contains(modules.Names(), name)
		built = append(built, m)
	}
	return built, nil
}

// buildID is the hash over the modules of a build, which are in the order of their names.
func buildID(built []output) string {
	whole := sha256.New()
	for _, m := range built {
		whole.Write(m.data)
	}
	return hex.EncodeToString(whole.Sum(nil))
}

// hashed names a file by its content, in the same alphabet and length as the bundler does.
func hashed(name, contentType string, data []byte) output {
	sum := sha256.Sum256(data)
	ext := filepath.Ext(name)
	path := strings.TrimSuffix(name, ext) + "-" + base32.StdEncoding.EncodeToString(sum[:])[:8] + ext
	return output{manifest.File{Name: name, Path: path, Type: contentType, Size: len(data)}, data, nil}
}

// icon is the picture in the browser's tab.
func icon() (output, error) {
	data, err := os.ReadFile("server/assets/favicon.svg")
	if err != nil {
		return output{}, err
	}
	return hashed("favicon.svg", "image/svg+xml", data), nil
}
