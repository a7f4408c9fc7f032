package assets

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"io/fs"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/accept"
)

// A file is one file in each encoding that is stored: "br", "gzip" and accept.Identity. Modules are stored in brotli only;
// derived.go makes their other encodings.
type file struct {
	manifest.File
	bodies   map[string]body
	offers   []string // the compressed encodings, best first
	parts    *parts
	inflated *inflated
	gzipped  *gzipped
}

// A body is one encoding of a file. It is in memory, or else in dist and opened for each use.
type body struct {
	data []byte
	dist fs.FS
	path string
}

// A content is an open body.
type content interface {
	io.ReadSeekCloser
	io.ReaderAt
}

// A section is content in memory.
type section struct{ *io.SectionReader }

func (section) Close() error { return nil }

func inMemory(data *bytes.Reader) content { return section{io.NewSectionReader(data, 0, data.Size())} }

func (b body) open() (content, error) {
	if b.dist == nil {
		return inMemory(bytes.NewReader(b.data)), nil
	}
	f, err := b.dist.Open(b.path)
	if err != nil {
		return nil, err
	}
	if c, ok := f.(content); ok {
		return c, nil
	}
	defer f.Close()
	data, err := io.ReadAll(f)
	return inMemory(bytes.NewReader(data)), err
}

// newFile returns a file without encodings, for a build with this brotli level.
func newFile(f manifest.File, quality int) file {
	gzipped := &gzipped{fast: quality < manifest.QualityRelease}
	return file{File: f, bodies: make(map[string]body), parts: new(parts), inflated: new(inflated), gzipped: gzipped}
}

// add stores an encoding of the file. Call it for the best encoding first.
func (f *file) add(encoding string, b body) {
	f.bodies[encoding] = b
	if encoding != accept.Identity {
		f.offers = append(f.offers, encoding)
	}
	if encoding == "br" && f.CompressedOnly() && f.Gz == 0 {
		f.offers = append(f.offers, "gzip")
	}
}

// locate finds the encodings of f in dist and checks their sizes against the manifest.
func locate(dist fs.FS, f manifest.File, quality int) (file, error) {
	found := newFile(f, quality)
	if f.Pending {
		found.add(accept.Identity, body{dist: dist, path: f.Path})
		return found, nil
	}
	for _, form := range []struct {
		encoding, ext string
		size          int
	}{{"br", ".br", f.Br}, {"gzip", ".gz", f.Gz}, {accept.Identity, "", f.Size}} {
		if form.size == 0 && form.ext != "" {
			continue
		}
		info, err := fs.Stat(dist, f.Path+form.ext)
		switch {
		case errors.Is(err, fs.ErrNotExist) && form.ext == "" && f.CompressedOnly():
			continue
		case err != nil:
			return file{}, err
		case info.Size() != int64(form.size):
			return file{}, fmt.Errorf("%s%s has %d bytes, its manifest says %d: run `make build` again", f.Path, form.ext, info.Size(), form.size)
		}
		found.add(form.encoding, body{dist: dist, path: f.Path + form.ext})
	}
	return found, nil
}

// open returns the file in one of its offers, or in accept.Identity.
func (f file) open(encoding string) (content, error) {
	if b, ok := f.bodies[encoding]; ok {
		return b.open()
	}
	derive := f.inflate
	if encoding == "gzip" {
		derive = f.gzip
	}
	data, err := derive()
	if err != nil {
		return nil, fmt.Errorf("%s: %w", f.Path, err)
	}
	return inMemory(data), nil
}

// read returns all of what open does.
func (f file) read(encoding string) ([]byte, error) {
	c, err := f.open(encoding)
	if err != nil {
		return nil, err
	}
	defer c.Close()
	size, err := sizeOf(c)
	if err != nil {
		return nil, err
	}
	data := make([]byte, size)
	_, err = io.ReadFull(c, data)
	return data, err
}

func sizeOf(c content) (int64, error) {
	size, err := c.Seek(0, io.SeekEnd)
	if err != nil {
		return 0, err
	}
	_, err = c.Seek(0, io.SeekStart)
	return size, err
}
