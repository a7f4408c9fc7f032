package assignments

import (
	"archive/zip"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"
	"unicode"

	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"
)

// ManifestFile is the name of an archive's [Manifest].
const ManifestFile = "quorumlab-assignment.json"

// An archive that lacks submissions lists them in a file.
const (
	damagedFile = "DAMAGED.txt"
	damagedNote = "A storage failure on the server damaged the submissions below, so they are not in this archive.\n" +
		"Ask those students to hand in again, and then download a new archive.\n\n"
)

// archiveVersion changes when an older program would misread an archive.
const archiveVersion = 1

// A Manifest describes an archive. Its paths are relative to it, with forward slashes.
type Manifest struct {
	Version  int               `json:"version"`
	Work     string            `json:"work"`
	Title    string            `json:"title"`
	Created  time.Time         `json:"created"`
	Due      time.Time         `json:"due"`
	Saved    time.Time         `json:"saved"`
	Secret   string            `json:"secret"`
	Spec     string            `json:"spec,omitempty"` // the path of the material's spec; "" if it has none, or had left the site
	Students []ArchivedStudent `json:"students"`
}

// An ArchivedStudent has no versions if they joined but handed in nothing.
type ArchivedStudent struct {
	Name   string    `json:"name"`
	Joined time.Time `json:"joined"`
	OnTime *Version  `json:"onTime,omitempty"`
	Late   *Version  `json:"late,omitempty"`
}

// A Version is a submission's file and receipt.
type Version struct {
	File    string    `json:"file"`
	At      time.Time `json:"at"`
	Attempt int       `json:"attempt"`
	SHA256  string    `json:"sha256"`
	Bytes   int       `json:"bytes"`
	Damaged bool      `json:"damaged,omitempty"` // the server had lost the text, so the archive lacks File
}

// fileNames returns the name of a kind of work's spec, and the extension of its submissions.
func fileNames(work string) (spec, ext string) {
	switch kind, _, _ := strings.Cut(work, "/"); kind {
	case "lab":
		return "checks.lab", ".py"
	case "lesson":
		return "key.json", ".json"
	}
	return "exercise.txt", ".txt"
}

// WriteArchive writes an assignment as a zip, one submission at a time. After an error the zip has no index, so it can't be mistaken
// for a complete one.
func WriteArchive(w io.Writer, m Material, r Roster, read func(student string, late bool) (Submission, error)) error {
	z := zip.NewWriter(w)
	add := func(name string, at time.Time, text string) error {
		f, err := z.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Deflate, Modified: at})
		if err == nil {
			_, err = io.WriteString(f, text)
		}
		return err
	}
	manifest := Manifest{Version: archiveVersion, Work: r.Work, Title: r.Title, Created: utc(r.Created), Due: utc(r.Due), Saved: utc(r.Now),
		Secret: r.Secret, Students: []ArchivedStudent{}}
	spec, ext := fileNames(r.Work)
	if m.Spec != "" {
		manifest.Spec = spec
		if err := add(spec, manifest.Saved, m.Spec); err != nil {
			return err
		}
	}
	var gaps []string
	if r.LostStudents > 0 {
		gaps = append(gaps, fmt.Sprintf("Students whose names were lost too: %d", r.LostStudents))
	}
	taken := map[string]bool{}
	for _, s := range r.Students {
		onTime, late, err := readVersions(s, read)
		if err != nil {
			return err
		}
		name := uniqueStem(s.Name, taken) + ext
		write := func(folder string, s *Submission) (*Version, error) {
			if s == nil {
				return nil, nil
			}
			v := &Version{File: folder + "/" + name, At: utc(s.At), Attempt: s.Attempt, SHA256: s.SHA256, Bytes: s.Bytes, Damaged: s.Damaged}
			if v.Damaged {
				gaps = append(gaps, v.File)
				return v, nil
			}
			return v, add(v.File, v.At, s.Text)
		}
		student := ArchivedStudent{Name: s.Name, Joined: utc(s.Joined)}
		if student.OnTime, err = write("on-time", onTime); err != nil {
			return err
		}
		if student.Late, err = write("late", late); err != nil {
			return err
		}
		manifest.Students = append(manifest.Students, student)
	}
	if len(gaps) > 0 {
		if err := add(damagedFile, manifest.Saved, damagedNote+strings.Join(gaps, "\n")+"\n"); err != nil {
			return err
		}
	}
	text, err := json.MarshalIndent(manifest, "", "  ")
	if err != nil {
		return err
	}
	if err := add(ManifestFile, manifest.Saved, string(text)+"\n"); err != nil {
		return err
	}
	return z.Close()
}

func utc(ms int64) time.Time { return time.UnixMilli(ms).UTC() }

// readVersions reads the versions that the roster lists.
func readVersions(s Student, read func(student string, late bool) (Submission, error)) (onTime, late *Submission, err error) {
	if s.OnTime != nil {
		onTime = new(Submission)
		*onTime, err = read(s.Student, false)
	}
	if s.Late != nil && err == nil {
		late = new(Submission)
		*late, err = read(s.Student, true)
	}
	return onTime, late, err
}

// stemMax is in bytes. A file system that decomposes the name can make it three times as long, and allows 255.
const stemMax = 72

// uniqueStem turns a name in any script into a file name, without its extension, that is valid on every operating system. It differs from
// those in taken even where case and Unicode normalization are ignored.
func uniqueStem(name string, taken map[string]bool) string {
	words := strings.FieldsFunc(norm.NFC.String(name), func(r rune) bool { return !unicode.In(r, unicode.L, unicode.M, unicode.N) })
	base := strings.Join(words, "_")
	if base = strings.ToValidUTF8(base[:min(len(base), stemMax)], ""); base == "" {
		base = "student"
	} else if isDevice(base) {
		base += "_"
	}
	for stem, n := base, 2; ; stem, n = fmt.Sprintf("%s-%d", base, n), n+1 {
		if key := norm.NFKC.String(cases.Fold().String(strings.ToUpper(norm.NFKC.String(stem)))); !taken[key] {
			taken[key] = true
			return stem
		}
	}
}

// isDevice reports whether Windows reserves a name, as it does NUL and COM1.
func isDevice(name string) bool {
	switch name = strings.ToLower(norm.NFKC.String(name)); name {
	case "con", "prn", "aux", "nul":
		return true
	}
	return len(name) == 4 && (name[:3] == "com" || name[:3] == "lpt") && '0' <= name[3] && name[3] <= '9'
}

// ReadManifest parses an archive's manifest.
func ReadManifest(data []byte) (m Manifest, err error) {
	var head struct{ Version int }
	if json.Unmarshal(data, &head) == nil && head.Version > archiveVersion {
		return m, fmt.Errorf("the archive has version %d, and this program reads up to version %d; upgrade quorumlab", head.Version, archiveVersion)
	}
	if err := json.Unmarshal(data, &m); err != nil {
		return m, fmt.Errorf("%s is damaged: %w", ManifestFile, err)
	}
	if _, id, _ := strings.Cut(m.Work, "/"); m.Version < 1 || id == "" || m.Secret == "" {
		return m, fmt.Errorf("%s is damaged: it needs a version, the work and a secret", ManifestFile)
	}
	return m, nil
}
