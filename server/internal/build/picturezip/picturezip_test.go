package picturezip

import (
	"archive/zip"
	"bytes"
	"errors"
	"fmt"
	"io/fs"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
)

// sample returns pictures that fill several blocks. Each scenario has the same incompressible picture in two places.
func sample() map[string][]byte {
	pictures := map[string][]byte{"home empty  ": {}}
	random := rand.NewChaCha8([32]byte{})
	for i := range 30 {
		picture := make([]byte, 50_000+i)
		_, _ = random.Read(picture)
		pictures[fmt.Sprintf("frame raft/%d  ", i)], pictures[fmt.Sprintf("player raft/%d  ", i)] = picture, picture
	}
	return pictures
}

func write(t *testing.T, pictures map[string][]byte) []byte {
	t.Helper()
	archive, err := Write(slices.Collect(maps.Keys(pictures)), func(key string) ([]byte, error) { return pictures[key], nil })
	if err != nil {
		t.Fatal(err)
	}
	return archive
}

func open(t *testing.T, archive []byte) *Reader {
	t.Helper()
	z, err := zip.NewReader(bytes.NewReader(archive), int64(len(archive)))
	if err != nil {
		t.Fatal(err)
	}
	r, err := Open(z)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestPicturesAreReadBackAndShareTheirBytes(t *testing.T) {
	pictures := sample()
	archive := write(t, pictures)
	r, total := open(t, archive), 0
	for key, want := range pictures {
		if got, err := r.Picture(key); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%q: got %d bytes, %v", key, len(got), err)
		}
		total += len(want)
	}
	if _, err := r.Picture(indexName); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("an unknown key: got %v", err)
	}
	if len(r.blocks) != 4 || len(archive) > total*6/10 {
		t.Errorf("got %d entries and %d bytes for %d; want three blocks, the index, and about half the bytes", len(r.blocks), len(archive), total)
	}
	if !bytes.Equal(archive, write(t, pictures)) {
		t.Error("the archive is not reproducible")
	}
}

func TestADamagedBlockIsAnError(t *testing.T) {
	archive := write(t, sample())
	archive[1000] ^= 1
	if _, err := open(t, archive).Picture("frame raft/0  "); err == nil || errors.Is(err, fs.ErrNotExist) {
		t.Errorf("got %v", err)
	}
}

func TestAnArchiveWithOneEntryForEachPictureIsRead(t *testing.T) {
	var archive bytes.Buffer
	z := zip.NewWriter(&archive)
	w, _ := z.Create("frame raft/sandbox  ")
	if _, err := w.Write([]byte("{}")); errors.Join(err, z.Close()) != nil {
		t.Fatal("cannot write the archive")
	}
	if got, err := open(t, archive.Bytes()).Picture("frame raft/sandbox  "); string(got) != "{}" || err != nil {
		t.Errorf("got %q, %v", got, err)
	}
}
