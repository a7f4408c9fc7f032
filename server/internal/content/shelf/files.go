package shelf

import (
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/server/internal/content/exercises"
	"quorumlab/server/internal/content/labs"
	"quorumlab/server/lesson"
)

// Dir is a directory of lessons in which no file, even through a symbolic link, leads out of its lesson's folder.
type Dir string

// Open opens a regular file or a directory.
func (d Dir) Open(name string) (fs.File, error) {
	if !fs.ValidPath(name) {
		return nil, &fs.PathError{Op: "open", Path: name, Err: fs.ErrInvalid}
	}
	folder, rest, _ := strings.Cut(name+"/.", "/")
	root, err := os.OpenRoot(filepath.Join(string(d), folder) + string(filepath.Separator))
	if err != nil {
		return nil, err
	}
	defer root.Close()
	rest = filepath.Clean(rest)
	if info, err := root.Stat(rest); err != nil {
		return nil, err
	} else if !info.Mode().IsRegular() && !info.IsDir() { // opening a named pipe would block
		return nil, &fs.PathError{Op: "open", Path: name, Err: errors.New("not a regular file")}
	}
	return root.Open(rest)
}

// Attachment opens an image or attachment of a lesson, lab or exercise. Files that it does not refer to stay private, and so do solutions.
func (s *Shelf) Attachment(id, name string) (fs.File, error) {
	texts := s.Texts()
	attached := slices.ContainsFunc(texts.Lessons.All(), func(l *lesson.Lesson) bool { return l.ID == id && l.Attaches(name) }) ||
		slices.ContainsFunc(texts.Labs, func(l *labs.Lab) bool { return l.ID == id && slices.Contains(l.Attachments, name) })
	inExercise := slices.ContainsFunc(texts.Exercises, func(e *exercises.Exercise) bool { return e.ID == id && slices.Contains(e.Attachments, name) })
	if attached && !labs.IsSolution(s.files, id, name) || inExercise && !labs.InSolutions(s.files, id, name) {
		return s.files.Open(id + "/" + name)
	}
	return nil, fs.ErrNotExist
}

// A recorder notes the state of each file that is opened through it, including missing ones.
type recorder struct {
	files        fs.FS
	fingerprints map[string]string
}

func (r recorder) Open(name string) (fs.File, error) {
	if _, ok := r.fingerprints[name]; !ok {
		r.fingerprints[name] = fingerprint(r.files, name)
	}
	return r.files.Open(name)
}

func (r recorder) changed() bool {
	for name, was := range r.fingerprints {
		if fingerprint(r.files, name) != was {
			return true
		}
	}
	return false
}

// fingerprint returns a string that changes with a file's size or modification time, or with a directory's entries.
func fingerprint(files fs.FS, name string) string {
	info, err := fs.Stat(files, name)
	if err != nil {
		return err.Error()
	}
	if info.IsDir() {
		entries, err := fs.ReadDir(files, name)
		return fmt.Sprint(entries, err)
	}
	return fmt.Sprint(info.Size(), info.Mode(), info.ModTime().UnixNano())
}

// skipped explains each folder and Markdown file that is not served as a lesson.
func skipped(files fs.FS) (found lesson.Problems) {
	texts, _ := lesson.Files(files)
	texts = append(texts, labFiles(files)...)
	served := map[string]bool{}
	for _, text := range texts {
		id, _, _ := strings.Cut(text, "/")
		served[id] = true
	}
	for _, id := range exercises.Folders(files) {
		served[id] = true
	}
	entries, _ := fs.ReadDir(files, ".") // Join reports no lessons if this fails
	for _, e := range entries {
		name := e.Name()
		if served[name] || name[0] == '.' || name[0] == '_' || strings.EqualFold(name, "README.md") {
			continue
		}
		if inside, err := fs.ReadDir(files, name); err == nil {
			found = append(found, lesson.Problem{File: name + "/", Text: "skipped: " + whyNoLesson(files, name, inside)})
		} else if strings.HasSuffix(name, ".md") {
			found = append(found, lesson.Problem{File: name, Text: "skipped: a lesson needs its own folder, and the name lesson.md"})
		}
	}
	return found
}

func whyNoLesson(files fs.FS, folder string, inside []fs.DirEntry) string {
	for _, e := range inside {
		if e.Name() == exercises.BriefFile {
			return "no lesson.md; if " + e.Name() + " is the lesson, rename it to lesson.md, and if it is a design exercise, add base to its front matter"
		}
		if name := strings.ToLower(e.Name()); name[0] != '.' && strings.Contains(name, ".md") {
			return "no lesson.md; if " + e.Name() + " is the lesson, rename it to lesson.md"
		}
		if _, err := fs.Stat(files, folder+"/"+e.Name()+"/lesson.md"); err == nil {
			return "the lesson in " + e.Name() + " is nested too deeply; move its folder up one level"
		}
	}
	return "no lesson.md"
}
