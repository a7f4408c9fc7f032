// Package picturezip writes and reads firsts.zip and thumbnails.zip, the archives of prerendered figures.
//
// Pictures of one protocol or lesson repeat each other, so they are compressed together, in blocks. That makes the archive a quarter
// of the size that separate entries have, and reading one picture still takes only a few milliseconds.
package picturezip

import (
	"archive/zip"
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"maps"
	"slices"
	"strconv"
	"strings"
	"sync"
	"weak"

	"github.com/andybalholm/brotli"
)

const (
	indexName = "index.json"
	blockSize = 1 << 20 // a block ends with the picture that reaches this size

	brotliMethod = 0x6272 // the zip format assigns no number to brotli; this one is "br"
	brotliLevel  = 5
)

// A place says where a picture is.
type place struct {
	Block    string
	From, To int
}

// Write returns an archive of the pictures with these keys (see catalog.FirstKey). It calls read once for each.
func Write(keys []string, read func(key string) ([]byte, error)) ([]byte, error) {
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	z.RegisterCompressor(brotliMethod, func(w io.Writer) (io.WriteCloser, error) { return brotli.NewWriterLevel(w, brotliLevel), nil })
	index := make(map[string]place, len(keys))
	var block io.Writer
	var last place
	for i, key := range slices.SortedFunc(slices.Values(keys), byScenario) {
		picture, err := read(key)
		if err == nil && (block == nil || last.To >= blockSize) {
			last = place{Block: strconv.Itoa(i)}
			block, err = z.CreateHeader(&zip.FileHeader{Name: last.Block, Method: brotliMethod})
		}
		if err == nil {
			_, err = block.Write(picture)
		}
		if err != nil {
			return nil, fmt.Errorf("picture %q: %w", key, err)
		}
		last.From, last.To = last.To, last.To+len(picture)
		index[key] = last
	}
	w, err := z.Create(indexName)
	if err != nil {
		return nil, err
	}
	err = errors.Join(json.NewEncoder(w).Encode(index), z.Close())
	return archive.Bytes(), err
}

// byScenario orders keys by what follows their first word, which puts similar pictures next to each other.
func byScenario(a, b string) int {
	_, scenarioA, _ := strings.Cut(a, " ")
	_, scenarioB, _ := strings.Cut(b, " ")
	return cmp.Or(strings.Compare(scenarioA, scenarioB), strings.Compare(a, b))
}

// A Reader reads pictures from an archive. It is safe for concurrent use.
type Reader struct {
	index  map[string]place
	blocks map[string]*block
}

// A block is held weakly once it is decompressed, so the figures of one page share the work.
type block struct {
	entry *zip.File
	mu    sync.Mutex
	plain weak.Pointer[[]byte]
}

// Open reads an archive's index. In an archive without one, each entry is a picture and is named by its key.
func Open(z *zip.Reader) (*Reader, error) {
	z.RegisterDecompressor(brotliMethod, func(r io.Reader) io.ReadCloser { return io.NopCloser(brotli.NewReader(r)) })
	r := &Reader{make(map[string]place), make(map[string]*block)}
	for _, entry := range z.File {
		r.blocks[entry.Name] = &block{entry: entry}
	}
	index, ok := r.blocks[indexName]
	if !ok {
		for name, b := range r.blocks {
			r.index[name] = place{Block: name, To: int(b.entry.UncompressedSize64)}
		}
		return r, nil
	}
	data, err := index.read()
	if err == nil {
		err = json.Unmarshal(data, &r.index)
	}
	if err != nil {
		return nil, fmt.Errorf("%s: %w", indexName, err)
	}
	return r, nil
}

// Keys returns the keys of all pictures, in no particular order.
func (r *Reader) Keys() iter.Seq[string] { return maps.Keys(r.index) }

// Picture returns the picture with a key, which the caller must not change. If there is none, the error is fs.ErrNotExist.
func (r *Reader) Picture(key string) ([]byte, error) {
	at, ok := r.index[key]
	if !ok {
		return nil, fs.ErrNotExist
	}
	b, ok := r.blocks[at.Block]
	if !ok {
		return nil, fmt.Errorf("block %s is missing", at.Block)
	}
	data, err := b.read()
	if err != nil {
		return nil, fmt.Errorf("block %s: %w", at.Block, err)
	}
	if at.From < 0 || at.From > at.To || at.To > len(data) {
		return nil, fmt.Errorf("block %s has no bytes %d to %d", at.Block, at.From, at.To)
	}
	return data[at.From:at.To], nil
}

func (b *block) read() ([]byte, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if plain := b.plain.Value(); plain != nil {
		return *plain, nil
	}
	entry, err := b.entry.Open()
	if err != nil {
		return nil, err
	}
	defer entry.Close()
	plain, err := io.ReadAll(entry) // verifies the checksum
	if err != nil {
		return nil, err
	}
	b.plain = weak.Make(&plain)
	return plain, nil
}
