package assets

import (
	"errors"
	"io"
	"strconv"
	"sync"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/accept"
)

// A page resumes an interrupted download in parts: ?part=N starts at byte N·manifest.PartSize. Range requests would not work,
// because a script sees only the decompressed bytes of a response, and browsers turn off compression when a script requests a range.

// partBrotli is a Brotli level that takes 10 ms per part, with output about 10% larger than the best level's.
const partBrotli = 6

// parts caches the compressed parts of a file that clients have requested, by number and encoding.
type parts struct {
	mu    sync.Mutex
	cache map[string][]byte
}

var errNoPart = errors.New("file part not found")

// part returns a part of the file in an encoding, or errNoPart.
func (f file) part(number, encoding string) (content, error) {
	n, err := strconv.Atoi(number)
	if err != nil || n < 0 || strconv.Itoa(n) != number {
		return nil, errNoPart
	}
	f.parts.mu.Lock() // when a classroom's connection drops, everyone requests the same part at once
	defer f.parts.mu.Unlock()
	key := number + "." + encoding
	part, ok := f.parts.cache[key]
	if !ok {
		if part, err = f.plainPart(int64(n)); err != nil {
			return nil, err
		}
		if encoding != accept.Identity { // never for a pending module, whose content can change
			part = accept.Pack(part, encoding, partBrotli)
			if f.parts.cache == nil {
				f.parts.cache = make(map[string][]byte)
			}
			f.parts.cache[key] = part
		}
	}
	return body{data: part}.open()
}

func (f file) plainPart(n int64) ([]byte, error) {
	whole, err := f.open(accept.Identity)
	if err != nil {
		return nil, err
	}
	defer whole.Close()
	size, err := sizeOf(whole)
	if err != nil {
		return nil, err
	}
	if n > (size-1)/manifest.PartSize {
		return nil, errNoPart
	}
	return io.ReadAll(io.NewSectionReader(whole, n*manifest.PartSize, manifest.PartSize))
}
