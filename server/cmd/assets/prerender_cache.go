package main

import (
	"archive/zip"
	"bytes"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"quorumlab/server/internal/build/picturezip"
)

// A prerenderCache keeps prerendered figures between builds, because rendering them all takes minutes. Each is stored compressed,
// under a hash of its inputs.
type prerenderCache struct {
	path     string
	pictures map[string]*zip.File // by key
	hashes   map[string]string    // hashes of the renderer and of each module, by module name
}

// openPrerenderCache opens the cache file at path. A missing or unreadable file counts as an empty cache.
func openPrerenderCache(path string, program []byte, built []output) *prerenderCache {
	c := &prerenderCache{path: path, pictures: make(map[string]*zip.File), hashes: make(map[string]string)}
	for _, m := range built {
		c.hashes[strings.TrimSuffix(m.Name, ".wasm")] = fmt.Sprintf("%x %x", sha256.Sum256(program), sha256.Sum256(m.data))
	}
	if data, err := os.ReadFile(c.path); err == nil && c.load(data) == nil {
		_ = os.Chtimes(c.path, time.Time{}, time.Now()) // pruning evicts the least recently used files
	}
	return c
}

func (c *prerenderCache) load(archive []byte) error {
	z, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		return err
	}
	for _, f := range z.File {
		c.pictures[f.Name] = f
	}
	return nil
}

// key returns a hash of everything that affects how the figure is rendered.
func (c *prerenderCache) key(f wanted) (string, error) {
	encoded, err := json.Marshal(f)
	return fmt.Sprintf("%x", sha256.Sum256(append([]byte(c.hashes[f.Module]), encoded...))), err
}

// add compresses pictures and adds them to the cache, by key.
func (c *prerenderCache) add(pictures map[string]json.RawMessage) error {
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	for key, picture := range pictures {
		w, err := z.Create(key)
		if err != nil {
			return err
		}
		if _, err := w.Write(picture); err != nil {
			return err
		}
	}
	if err := z.Close(); err != nil {
		return err
	}
	return c.load(archive.Bytes())
}

// archive returns the pictures as the server reads them. keys maps figures to cache keys; keys that are not cached are skipped.
func (c *prerenderCache) archive(keys map[string]string) ([]byte, error) {
	figures := slices.DeleteFunc(slices.Collect(maps.Keys(keys)), func(figure string) bool { return c.pictures[keys[figure]] == nil })
	return picturezip.Write(figures, func(figure string) ([]byte, error) {
		r, err := c.pictures[keys[figure]].Open()
		if err != nil {
			return nil, err
		}
		defer r.Close()
		return io.ReadAll(r)
	})
}

// save writes the pictures with these keys to the cache, and drops all others.
func (c *prerenderCache) save(keys []string) error {
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	for _, key := range slices.Compact(slices.Sorted(slices.Values(keys))) {
		if f, ok := c.pictures[key]; ok {
			if err := z.Copy(f); err != nil {
				return err
			}
		}
	}
	if err := errors.Join(z.Close(), os.MkdirAll(filepath.Dir(c.path), 0o755)); err != nil {
		return err
	}
	return writeFile(c.path, archive.Bytes())
}
