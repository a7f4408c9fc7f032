package assets

import (
	"archive/zip"
	"bytes"
	"cmp"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"slices"

	"quorumlab/server/assets/manifest"
	"quorumlab/server/internal/build/accept"
)

// The engines of a build are its modules and the worker that runs them. They can be put away as one piece, and serve a page
// of another build later.

// ErrAltered is returned for engines that are not those of their build.
var ErrAltered = errors.New("assets: the engines do not match the build ID")

// Bridge is the version of package wasm/bridge that the engines speak.
func (a *Assets) Bridge() int { return a.manifest.Bridge }

// Pack puts the engines into one piece, each file in the encodings in which it is stored.
func (a *Assets) Pack() ([]byte, error) {
	worker, ok := a.manifest.File("worker.js")
	if !ok {
		return nil, errors.New("assets: cannot pack the engines: worker.js is missing")
	}
	m := manifest.Manifest{Build: a.manifest.Build, Bridge: a.manifest.Bridge, Quality: a.manifest.Quality}
	m.Files = append([]manifest.File{worker}, a.manifest.Modules()...)
	list, err := json.Marshal(m)
	if err != nil {
		return nil, err
	}
	const headers = 1 << 10 // more than zip needs for the forms of one file
	size := len(list) + headers
	for _, f := range m.Files {
		size += cmp.Or(f.Br, f.Size) + f.Gz + headers
	}
	packed := bytes.NewBuffer(make([]byte, 0, size)) // growing it would allocate three times as much
	z := zip.NewWriter(packed)
	add := func(name string, r io.Reader) error {
		w, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
		if err != nil {
			return err
		}
		_, err = io.Copy(w, r)
		return err
	}
	for _, f := range m.Files {
		for _, encoding := range packedForms(f) {
			c, err := a.files[f.Path].open(encoding)
			if err != nil {
				return nil, err
			}
			if err := errors.Join(add(f.Path+"."+encoding, c), c.Close()); err != nil {
				return nil, err
			}
		}
	}
	if err := errors.Join(add(manifest.FileName, bytes.NewReader(list)), z.Close()); err != nil {
		return nil, err
	}
	return packed.Bytes(), nil
}

// packedForms are the encodings in which a file is packed, best first.
func packedForms(f manifest.File) (encodings []string) {
	if f.Br > 0 {
		encodings = append(encodings, "br")
	}
	if f.Gz > 0 {
		encodings = append(encodings, "gzip")
	}
	if f.Br == 0 {
		encodings = append(encodings, accept.Identity)
	}
	return encodings
}

// Unpack gives back the engines of a build. All forms of a module are held against the build's hash.
func Unpack(packed []byte, build string) (*Assets, error) {
	z, err := zip.NewReader(bytes.NewReader(packed), int64(len(packed)))
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrAltered, err)
	}
	m, err := manifest.Load(z)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", ErrAltered, err)
	}
	a := &Assets{m, make(map[string]file)}
	whole, modules := sha256.New(), m.Modules()
	others := slices.DeleteFunc(slices.Clone(m.Files), func(f manifest.File) bool { return f.Type == manifest.ModuleType && !f.Apart })
	for i, f := range slices.Concat(modules, others) {
		var plain []byte
		if a.files[f.Path], plain, err = unpackFile(z, f, m.Quality); err != nil {
			return nil, fmt.Errorf("%w: %s: %w", ErrAltered, f.Path, err)
		}
		if i < len(modules) {
			whole.Write(plain)
		}
	}
	if got := hex.EncodeToString(whole.Sum(nil)); got != build || m.Build != build {
		return nil, fmt.Errorf("%w: %s instead of %s", ErrAltered, got, build)
	}
	return a, nil
}

// unpackFile reads the forms of a file, which must all have the same content, and returns that content too.
func unpackFile(z fs.FS, f manifest.File, quality int) (got file, plain []byte, err error) {
	got = newFile(f, quality)
	for i, encoding := range packedForms(f) {
		data, err := fs.ReadFile(z, f.Path+"."+encoding)
		if err != nil {
			return file{}, nil, err
		}
		decoded, err := decode(data, encoding, f.Size+1)
		if err != nil {
			return file{}, nil, err
		}
		if len(decoded) != f.Size || i > 0 && !bytes.Equal(plain, decoded) {
			return file{}, nil, fmt.Errorf("the %s encoding has different content", encoding)
		}
		plain = decoded
		got.add(encoding, body{data: data})
	}
	if !f.CompressedOnly() {
		got.add(accept.Identity, body{data: plain})
	}
	return got, plain, nil
}

// decode decompresses data, up to limit bytes.
func decode(data []byte, encoding string, limit int) ([]byte, error) {
	r, err := decoder(bytes.NewReader(data), encoding)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(io.LimitReader(r, int64(limit)))
}
