package grading

import (
	"archive/zip"
	"encoding/binary"
	"errors"
	"fmt"
	"hash/crc32"
	"io"
	"io/fs"
	"math"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"
)

// The limits on a download, and on each student's part of it. The manual of grade states them.
const (
	downloadBytesMax = 4 << 30
	downloadFilesMax = 200_000
	studentsMax      = 5000

	studentBytesMax = 100 << 20
	studentFilesMax = 50_000
	nestingMax      = 3 // zips within zips, not counting the download
)

// gitFolder marks a repository. It is listed, but its contents are not.
const gitFolder = ".git"

// An entry is a file or folder on disk or in a zip. Zips are read in place and never extracted, so a path is only a label.
type entry struct {
	path    string // printable, with forward slashes
	folder  bool
	size    uint64
	open    func() (io.ReadCloser, error)
	problem string // why it can't be opened
}

// IsZip reports whether a file name ends in .zip, in any case.
func IsZip(name string) bool { return strings.EqualFold(path.Ext(name), ".zip") }

// generated reports whether a file or folder is hidden, or was made by a tool.
func generated(name string) bool {
	return strings.HasPrefix(name, ".") ||
		slices.Contains([]string{"__macosx", "__pycache__", "venv", "site-packages", "node_modules", "thumbs.db", "desktop.ini"}, strings.ToLower(name))
}

// listFolder lists a folder without following the links in it. It leaves out the output of earlier gradings.
func listFolder(root string) (entries []entry, err error) {
	err = filepath.WalkDir(root, func(file string, d fs.DirEntry, err error) error {
		if file == root {
			return err
		}
		name, _ := filepath.Rel(root, file) // file is within root
		e := entry{path: printable(name), folder: d.IsDir(), open: func() (io.ReadCloser, error) { return os.Open(file) }}
		var info fs.FileInfo
		if err == nil {
			info, err = d.Info()
		}
		skip := generated(d.Name()) || d.IsDir() && isOutput(file)
		switch {
		case d.Name() == gitFolder:
			e.folder = true // in a worktree it is a file
		case err != nil:
			e.folder, e.problem = false, unreadable(err)
		case !d.IsDir() && !d.Type().IsRegular():
			e.problem = isLink
		default:
			e.size = uint64(info.Size())
		}
		if !skip || d.Name() == gitFolder {
			entries = append(entries, e)
		}
		if skip && d.IsDir() {
			return fs.SkipDir
		}
		return nil
	})
	return entries, err
}

func isOutput(dir string) bool {
	_, err := os.Lstat(filepath.Join(dir, manifestFile))
	return err == nil
}

// isLink is why links are never followed: one could point at the reference solution, or at another student's work.
const isLink = "it is a link or a special file"

func unreadable(err error) string {
	if e, ok := errors.AsType[*fs.PathError](err); ok {
		err = e.Err
	}
	return "the file can't be read: " + err.Error()
}

var errTooManyFiles = errors.New("too many files")

// listZip lists a zip, and returns how many files it has, including those that are not listed. Above filesMax, it returns
// errTooManyFiles.
func listZip(r io.ReaderAt, size int64, filesMax int) (entries []entry, files int, err error) {
	// The zip package loads the whole index before the files can be counted, so limit how much of it is read.
	index := &limitedReaderAt{r, 1<<20 + 256*int64(filesMax)}
	z, err := zip.NewReader(index, size)
	switch {
	case errors.Is(err, errTooManyFiles) || z != nil && len(z.File) > filesMax:
		return nil, 0, errTooManyFiles
	case err != nil && !errors.Is(err, zip.ErrInsecurePath):
		return nil, 0, errors.New("it is damaged, or is not a zip")
	}
	index.left = math.MaxInt64
	outputs := map[string]bool{} // of a student's own gradings, whose replays look like solutions
	for _, f := range z.File {
		name := strings.ReplaceAll(zipName(f), `\`, "/")
		e := entry{folder: strings.HasSuffix(name, "/"), size: f.UncompressedSize64, open: f.Open}
		parts := strings.Split(path.Clean("/" + name)[1:], "/")
		if i := slices.IndexFunc(parts, generated); i >= 0 {
			if parts[i] == manifestFile {
				outputs[printable(strings.Join(parts[:i], "/"))] = true
			} else if parts[i] == gitFolder {
				i++
			}
			parts, e.folder = parts[:i], true // so that a student who has only such files still gets a row
		}
		switch {
		case e.folder:
		case f.Mode()&fs.ModeType != 0:
			e.problem = isLink
		case f.Flags&1 != 0:
			e.problem = "it is encrypted"
		}
		if e.path = printable(strings.Join(parts, "/")); e.path != "" {
			entries = append(entries, e)
		}
	}
	entries = slices.DeleteFunc(entries, func(e entry) bool { return outputs[e.path] || outputs[path.Dir(e.path)] })
	slices.SortStableFunc(entries, func(a, b entry) int { return strings.Compare(a.path, b.path) })
	return entries, len(z.File), nil
}

// zipName returns a file's name as UTF-8. Other names are in code page 437, unless the Unicode Path field has a translation.
func zipName(f *zip.File) string {
	const unicodePath = 0x7075 // its data: a version byte, the checksum of the legacy name, and the name
	for extra := f.Extra; len(extra) >= 4; {
		end := min(4+int(binary.LittleEndian.Uint16(extra[2:])), len(extra))
		if binary.LittleEndian.Uint16(extra) == unicodePath && end > 9 && binary.LittleEndian.Uint32(extra[5:]) == crc32.ChecksumIEEE([]byte(f.Name)) {
			return string(extra[9:end])
		}
		extra = extra[end:]
	}
	if utf8.ValidString(f.Name) {
		return f.Name
	}
	name, _ := charmap.CodePage437.NewDecoder().String(f.Name) // every byte has a character
	return name
}

type limitedReaderAt struct {
	r    io.ReaderAt
	left int64
}

func (l *limitedReaderAt) ReadAt(p []byte, offset int64) (int, error) {
	if l.left -= int64(len(p)); l.left < 0 {
		return 0, errTooManyFiles
	}
	return l.r.ReadAt(p, offset)
}

// A budget is what is left of one student's limits.
type budget struct {
	bytes uint64
	files int
}

// read returns the contents of a file of at most limit bytes, or why it can't. A file is charged before it is decompressed.
func (b *budget) read(e entry, limit uint64) (data []byte, problem string) {
	switch {
	case e.problem != "":
		return nil, e.problem
	case e.size > limit:
		return nil, tooLarge(e.size)
	case e.size > b.bytes:
		return nil, fmt.Sprintf("the submission unpacks to more than %d MB", studentBytesMax>>20)
	}
	b.bytes -= e.size
	r, err := e.open()
	if err == nil {
		defer r.Close()
		data, err = io.ReadAll(io.LimitReader(r, int64(e.size)+1)) // reaching the end makes the zip package verify size and checksum
	}
	if err != nil {
		return nil, unreadable(err)
	}
	return data, ""
}

func tooLarge(size uint64) string { return fmt.Sprintf("the file is too large (%d bytes)", size) }
