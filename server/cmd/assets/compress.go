package main

import (
	"bytes"
	"compress/gzip"
	"crypto/sha256"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"golang.org/x/sync/errgroup"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/accept"
)

// cacheBytes bounds the cache: brotli at level 11 takes half a minute for a module, so what it made is kept and found again by
// content. The first pictures take 20 MB, and each build's compressed files up to 40.
const cacheBytes = 300 << 20

// serverOnly is the type of what the server alone reads.
const serverOnly = "application/json"

// archiveType is the content type of the first pictures' archive, which only the server reads.
const archiveType = "application/zip"

// Up to level draftBrotliMax, or up to smallFile bytes, a file is compressed in this process: starting Node would cost more than it saves.
const (
	draftBrotliMax = 4
	smallFile      = 32 << 10
)

// store writes files and their compressed forms into dist, and notes the sizes in their manifest entries.
func store(files []output, o options) error {
	if err := errors.Join(os.MkdirAll(o.dist, 0o755), os.MkdirAll(o.cache, 0o755)); err != nil {
		return err
	}
	var g errgroup.Group
	g.SetLimit(runtime.GOMAXPROCS(0))
	bySize := make([]*output, 0, len(files)) // the longest work first, so that it does not start last
	for i := range files {
		bySize = append(bySize, &files[i])
	}
	slices.SortStableFunc(bySize, func(a, b *output) int { return b.Size - a.Size })
	for _, f := range bySize {
		g.Go(func() error { return storeOne(f, o) })
	}
	return g.Wait()
}

func storeOne(f *output, o options) error {
	dst := filepath.Join(o.dist, f.Path)
	if strings.HasPrefix(f.Type, "font/") || f.Type == serverOnly || f.Type == archiveType {
		return writeFile(dst, f.data) // compressed inside, or sent to nobody
	}
	module := f.Type == manifest.ModuleType
	gzipLevel, brotliLevel := gzip.BestSpeed, o.quality
	if o.quality >= manifest.QualityRelease && !module { // small enough for the best levels
		gzipLevel, brotliLevel = gzip.BestCompression, manifest.QualityShipped
	}
	for _, c := range []struct {
		ext, key string
		size     *int
		pack     func([]byte) ([]byte, error)
	}{
		{".gz", fmt.Sprintf("gzip-%d", gzipLevel), &f.Gz, func(b []byte) ([]byte, error) { return packGzip(b, gzipLevel) }},
		{".br", fmt.Sprintf("brotli-%d", brotliLevel), &f.Br, func(b []byte) ([]byte, error) { return packBrotli(b, brotliLevel) }},
	} {
		if module && c.ext == ".gz" {
			continue // the server makes it on request, which keeps 30 MB out of the program
		}
		packed, err := cached(o.cache, c.key, f.data, c.pack)
		if err != nil {
			return fmt.Errorf("%s%s: %w", f.Path, c.ext, err)
		}
		if len(packed) >= len(f.data) {
			continue // nothing won: the file as it is serves everybody
		}
		if err := writeFile(dst+c.ext, packed); err != nil {
			return err
		}
		*c.size = len(packed)
	}
	if f.CompressedOnly() {
		return nil
	}
	return writeFile(dst, f.data)
}

// cached returns pack(data), from the cache where it holds that already. key names what pack does.
func cached(cache, key string, data []byte, pack func([]byte) ([]byte, error)) ([]byte, error) {
	path := filepath.Join(cache, fmt.Sprintf("%s-%x", key, sha256.Sum256(data)))
	if packed, err := os.ReadFile(path); err == nil {
		now := time.Now()
		return packed, os.Chtimes(path, now, now) // used last, pruned last
	}
	packed, err := pack(data)
	if err != nil {
		return nil, err
	}
	return packed, writeFile(path, packed)
}

// prune removes from the cache what was not used for longest, until it has no more than so many bytes.
func prune(cache string, most int64) error {
	entries, err := os.ReadDir(cache)
	if err != nil {
		return err
	}
	type entry struct {
		path string
		used time.Time
		size int64
	}
	var all []entry
	for _, e := range entries {
		info, err := e.Info()
		if err != nil {
			continue // another build pruned it
		}
		all = append(all, entry{filepath.Join(cache, e.Name()), info.ModTime(), info.Size()})
	}
	slices.SortFunc(all, func(a, b entry) int { return b.used.Compare(a.used) })
	for _, e := range all {
		if most -= e.size; most >= 0 {
			continue
		}
		if err := os.Remove(e.path); err != nil && !os.IsNotExist(err) {
			return err
		}
	}
	return nil
}

func packGzip(data []byte, level int) ([]byte, error) {
	var b bytes.Buffer
	w, err := gzip.NewWriterLevel(&b, level)
	if err != nil {
		return nil, err
	}
	_, err = w.Write(data)
	err = errors.Join(err, w.Close())
	return b.Bytes(), err
}

// packBrotli has Node do it, whose C library takes half as long at level 11 as the one in Go.
func packBrotli(data []byte, quality int) ([]byte, error) {
	if quality <= draftBrotliMax || len(data) <= smallFile {
		return accept.Pack(data, "br", quality), nil
	}
	const program = `
		const { brotliCompressSync, constants: c } = require("node:zlib");
		const data = require("node:fs").readFileSync(0);
		const params = { [c.BROTLI_PARAM_QUALITY]: +process.argv[1], [c.BROTLI_PARAM_LGWIN]: 24, [c.BROTLI_PARAM_SIZE_HINT]: data.length };
		process.stdout.write(brotliCompressSync(data, { params }));`
	return node(data, "--eval", program, strconv.Itoa(quality))
}
