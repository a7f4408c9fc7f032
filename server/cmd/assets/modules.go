package main

import (
	"context"
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"golang.org/x/sync/errgroup"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/devserver"
	"quorumlab/wasm/modules"
)

// moduleNames returns the build's modules, in the order of its hash, and then those that are apart from it.
func moduleNames() []string {
	return slices.Concat(modules.Names(), modules.Finders(), modules.Starters())
}

// splitModules divides what is in the order of moduleNames into the build's modules and the others.
func splitModules(all []output) (engines, apart []output) {
	n := len(modules.Names())
	return all[:n], all[n:]
}

// loadModules returns all modules in the order of moduleNames. It compiles those that o.drafts does not have.
func loadModules(ctx context.Context, o options) ([]output, error) {
	dir, err := os.MkdirTemp("", "quorumlab-wasm-")
	if err != nil {
		return nil, err
	}
	defer os.RemoveAll(dir)
	files := make(map[string]string)
	var missing []string
	for _, name := range moduleNames() {
		files[name] = filepath.Join(o.drafts, devserver.DraftPath(name))
		if _, err := os.Stat(files[name]); o.drafts == "" || err != nil {
			files[name] = filepath.Join(dir, name+".wasm")
			missing = append(missing, name)
		}
	}
	if err := compile(ctx, dir, missing, o.quality); err != nil {
		return nil, err
	}
	var built []output
	for _, name := range moduleNames() {
		data, err := os.ReadFile(files[name])
		if err != nil {
			return nil, err
		}
		m := hashed(name+".wasm", manifest.ModuleType, data)
		m.Apart = !slices.Contains(modules.Names(), name)
		built = append(built, m)
	}
	return built, nil
}

// compile builds modules into dir, as NAME.wasm. Below the quality of a release they are drafts.
func compile(ctx context.Context, dir string, names []string, quality int) error {
	if quality >= manifest.QualityRelease {
		return modules.BuildAll(ctx, "", dir, names...)
	}
	if err := modules.LinkDrafts(ctx, "", dir, names...); err != nil {
		return err
	}
	var optimizers errgroup.Group
	optimizers.SetLimit(runtime.GOMAXPROCS(0))
	for _, name := range names {
		optimizers.Go(func() error { return modules.Optimize(filepath.Join(dir, name+".wasm")) })
	}
	return optimizers.Wait()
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
