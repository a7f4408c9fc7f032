package assets

import (
	"crypto/sha256"
	"encoding/base32"
	"encoding/hex"
	"fmt"
	"maps"
	"slices"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/accept"
)

// Own names the WebAssembly module with a user's own protocols. The built-in scripts don't know about it, so pages list its
// protocols and the worker requests own.wasm.
const Own = "own"

// ownBrotli is a Brotli level that compresses a module in about 0.3 s.
const ownBrotli = 5

// With returns a copy of the assets with module added as own.wasm. The copy has a different build ID.
func (a *Assets) With(module []byte) *Assets {
	hash := sha256.Sum256(module)
	f := newFile(manifest.File{
		Name: Own + ".wasm", Path: Own + "-" + base32.StdEncoding.EncodeToString(hash[:])[:8] + ".wasm", Type: manifest.ModuleType, Size: len(module),
	}, a.manifest.Quality)
	f.add(accept.Identity, body{data: module})
	for _, form := range []struct {
		encoding string
		size     *int
	}{{"br", &f.Br}, {"gzip", &f.Gz}} {
		packed := accept.Pack(module, form.encoding, ownBrotli)
		f.add(form.encoding, body{data: packed})
		*form.size = len(packed)
	}
	m := *a.manifest
	m.Files = append(slices.Clone(m.Files), f.File)
	extended := &Assets{&m, maps.Clone(a.files)}
	extended.files[f.Path] = f
	whole := sha256.New()
	for _, f := range m.Modules() {
		plain, err := extended.files[f.Path].read(accept.Identity)
		if err != nil {
			panic(fmt.Sprintf("assets: a module that was there at the start cannot be read: %v", err))
		}
		whole.Write(plain)
	}
	m.Build = hex.EncodeToString(whole.Sum(nil))
	return extended
}
