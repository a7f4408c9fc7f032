package assets

import (
	"bytes"
	"compress/gzip"
	"errors"
	"io"
	"sync"
	"weak"

	"github.com/andybalholm/brotli"
)

// inflated is the uncompressed form of a file that is stored compressed only. Browsers rarely need it, so it is held weakly: concurrent
// requests share one copy, which is collected after the last of them.
type inflated struct {
	mu    sync.Mutex
	plain weak.Pointer[bytes.Reader] // used through ReadAt only
}

func (f file) inflate() (*bytes.Reader, error) {
	f.inflated.mu.Lock()
	defer f.inflated.mu.Unlock()
	if plain := f.inflated.plain.Value(); plain != nil {
		return plain, nil
	}
	data := bytes.NewBuffer(make([]byte, 0, f.Size+bytes.MinRead)) // large enough not to grow
	if err := f.decompress(data); err != nil {
		return nil, err
	}
	plain := bytes.NewReader(data.Bytes())
	f.inflated.plain = weak.Make(plain)
	return plain, nil
}

// gzipped is the gzip form of a file that is stored in brotli only. Browsers accept brotli only over HTTPS and from localhost, so a class
// on a local network needs this form. The first request makes it, in about half a second, and it is kept.
type gzipped struct {
	fast bool // for a development build
	mu   sync.Mutex
	data *bytes.Reader // used through ReadAt only
}

func (f file) gzip() (*bytes.Reader, error) {
	f.gzipped.mu.Lock()
	defer f.gzipped.mu.Unlock()
	if f.gzipped.data != nil {
		return f.gzipped.data, nil
	}
	level := gzip.DefaultCompression
	if f.gzipped.fast {
		level = gzip.BestSpeed
	}
	var data bytes.Buffer
	z, err := gzip.NewWriterLevel(&data, level)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(f.decompress(z), z.Close()); err != nil {
		return nil, err
	}
	f.gzipped.data = bytes.NewReader(bytes.Clone(data.Bytes())) // without the buffer's spare capacity
	return f.gzipped.data, nil
}

var errSize = errors.New("the decompressed size differs from the manifest's")

// decompress writes the content of the best stored encoding to w.
func (f file) decompress(w io.Writer) error {
	stored, err := f.bodies[f.offers[0]].open()
	if err != nil {
		return err
	}
	defer stored.Close()
	r, err := decoder(stored, f.offers[0])
	if err != nil {
		return err
	}
	n, err := io.Copy(w, io.LimitReader(r, int64(f.Size)+1))
	if err == nil && n != int64(f.Size) {
		return errSize
	}
	return err
}

// decoder returns a reader of the content that r has in an encoding.
func decoder(r io.Reader, encoding string) (io.Reader, error) {
	switch encoding {
	case "br":
		return brotli.NewReader(r), nil
	case "gzip":
		return gzip.NewReader(r)
	}
	return r, nil
}
