package filestore

import (
	"archive/tar"
	"compress/gzip"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
)

// A Snapshot is a store's files as they were when it was taken. It holds them open and remembers their sizes, which is enough because
// they are only appended to or replaced.
type Snapshot struct {
	streams []Stream
	files   map[string]openFile // with the directories
	blocks  map[string][]int    // by stream, in order
}

type openFile struct {
	file *os.File // nil for a directory
	info fs.FileInfo
}

// Take opens a store's files. Nothing may be written or purged until it returns.
func Take(dir string, streams []Stream) (*Snapshot, error) { return take(dir, streams, os.O_RDONLY) }

func take(dir string, streams []Stream, mode int) (*Snapshot, error) {
	s := &Snapshot{streams: streams, files: map[string]openFile{}, blocks: map[string][]int{}}
	names := []string{".", inventoryFile, "jetstream", path.Dir(streamsDir), streamsDir}
	for _, stream := range streams {
		names = append(names, stream.dir(), stream.dir()+"/msgs", stream.metaFile(), stream.metaSumFile(), stream.indexFile())
		blocks, err := listBlocks(filepath.Join(dir, stream.dir(), "msgs"))
		if err != nil {
			return nil, unreadable(err)
		}
		s.blocks[stream.Name] = blocks
		for _, n := range blocks {
			names = append(names, stream.blockFile(n))
		}
	}
	for _, name := range names {
		f, err := open(filepath.Join(dir, name), mode)
		if errors.Is(err, fs.ErrNotExist) {
			continue
		}
		if err != nil {
			s.Close()
			return nil, unreadable(err)
		}
		s.files[name] = f
	}
	return s, nil
}

func listBlocks(dir string) (blocks []int, err error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, fs.ErrNotExist) {
		return nil, nil
	}
	for _, e := range entries {
		number, isBlock := strings.CutSuffix(e.Name(), ".blk")
		if n, err := strconv.Atoi(number); isBlock && err == nil {
			blocks = append(blocks, n)
		}
	}
	slices.Sort(blocks)
	return blocks, err
}

func open(name string, mode int) (f openFile, err error) {
	f.info, err = os.Stat(name)
	if err != nil || f.info.IsDir() {
		return f, err
	}
	f.file, err = os.OpenFile(name, mode, 0)
	if err != nil {
		return f, err
	}
	f.info, err = f.file.Stat() // NATS may have just compacted it
	if err != nil {
		f.file.Close()
	}
	return f, err
}

// Close releases the files.
func (s *Snapshot) Close() {
	for _, f := range s.files {
		if f.file != nil {
			f.file.Close()
		}
	}
}

func (s *Snapshot) has(name string) bool { return s.files[name].info != nil }

// read returns nil for a file that doesn't exist.
func (s *Snapshot) read(name string) ([]byte, error) {
	if !s.has(name) {
		return nil, nil
	}
	f := s.files[name]
	data := make([]byte, f.info.Size())
	if _, err := f.file.ReadAt(data, 0); err != nil {
		return nil, unreadable(fmt.Errorf("%s: %w", name, err))
	}
	return data, nil
}

// WriteArchive writes a gzipped tar archive of a data directory named quorumlab-backup. Under the program's own name, tar would
// replace the program with it.
func (s *Snapshot) WriteArchive(w io.Writer) error {
	zipped, err := gzip.NewWriterLevel(w, gzip.BestSpeed)
	if err != nil {
		return err
	}
	archive := tar.NewWriter(zipped)
	for _, name := range slices.Sorted(maps.Keys(s.files)) {
		if path.Base(name) == "index.db" { // NATS writes it in the background, so it may not match the blocks
			continue
		}
		if err := s.files[name].addTo(archive, path.Join("quorumlab-backup", name)); err != nil {
			return fmt.Errorf("archiving %s: %w", name, err)
		}
	}
	if err := archive.Close(); err != nil {
		return err
	}
	return zipped.Close()
}

func (f openFile) addTo(archive *tar.Writer, name string) error {
	header, err := tar.FileInfoHeader(f.info, "")
	if err != nil {
		return err
	}
	header.Name = name
	if err := archive.WriteHeader(header); err != nil || f.file == nil {
		return err
	}
	_, err = io.CopyN(archive, io.NewSectionReader(f.file, 0, header.Size), header.Size)
	return err
}
