package grading

import (
	"bytes"
	"errors"
	"fmt"
	"path"
	"regexp"
	"slices"
	"strings"

	"quorumlab/server/internal/content/labs"
	"quorumlab/server/internal/program/textfile"
)

// Wanted describes the file to grade among those that a student handed in.
type Wanted struct {
	File    string // its name or the end of its path, with wildcards; "" to choose by the other fields
	ID      string // of the lab or exercise, after which the page names a downloaded file
	Starter string // "" if it is unknown
	Design  bool   // it is a system design, not a program
}

// A candidate is a file that may be the solution.
type candidate struct {
	Submission
	solution bool  // it has handlers, or services
	rank     []int // the highest wins
}

// A choice picks one of a student's files. It never looks at grades, so handing in several versions gains nothing.
type choice struct {
	Wanted
	left       budget
	mayBeClass bool // no platform says that these files are one student's
	candidates []candidate
	others     []string // the names of the files that are no candidates
	broken     []string // the archives that could not be opened, each with the reason
}

func newChoice(w Wanted) *choice {
	return &choice{Wanted: w, left: budget{studentBytesMax, studentFilesMax}}
}

var otherArchive = regexp.MustCompile(`(?i)\.(tar|gz|tgz|bz2|xz|7z|rar)$`)

// add considers a file, or the files in a zip. name is what the student called it, and depth is the number of zips around it.
func (c *choice) add(e entry, name string, depth int) {
	f := c.formatOf(name)
	switch {
	case e.folder:
	case IsZip(name):
		if problem := c.addZip(e, depth+1); problem != "" {
			c.broken = append(c.broken, short(name)+": "+problem)
		}
	case otherArchive.MatchString(name):
		c.broken = append(c.broken, short(name)+": only zip archives are opened")
	case c.File != "" && c.matches(e.path, name):
		f = max(f, plainText)
		fallthrough
	case c.File == "" && f != unknown:
		data, problem := c.left.read(e, f.sizeMax())
		c.consider(e.path, name, f, data, problem)
	default:
		c.others = append(c.others, withProblem(name, e.problem))
	}
}

func withProblem(name, problem string) string {
	if problem == "" {
		return name
	}
	return short(name) + " (" + problem + ")"
}

func (c *choice) addZip(e entry, depth int) (problem string) {
	if depth > nestingMax {
		return fmt.Sprintf("zips are nested more than %d deep", nestingMax)
	}
	data, problem := c.left.read(e, studentBytesMax)
	if problem != "" {
		return problem
	}
	entries, files, err := listZip(bytes.NewReader(data), int64(len(data)), c.left.files)
	if errors.Is(err, errTooManyFiles) {
		c.left.files = 0
		return fmt.Sprintf("the submission has more than %d files", studentFilesMax)
	} else if err != nil {
		return err.Error()
	}
	c.left.files -= files
	if c.mayBeClass {
		uploads := split(entries)
		if p := recognize(uploads, ""); p != Plain && len(uploads) > 1 {
			return "it is a whole download from " + string(p) + ", so grade it by itself"
		}
	}
	for _, inner := range entries {
		inner.path = textfile.Clip(e.path, nameMax) + "/" + inner.path
		c.add(inner, path.Base(inner.path), depth)
	}
	return ""
}

// matches reports whether a file is the one that the teacher named, or a copy of it such as echo-1.py or echo.py.txt.
func (c *choice) matches(file, name string) bool {
	pattern := strings.ToLower(c.File)
	folders := strings.Split(strings.ToLower(path.Dir(file)), "/")
	folders = folders[max(0, len(folders)-strings.Count(pattern, "/")):]
	return slices.ContainsFunc([]string{strings.ToLower(name), c.original(name), c.original(strings.TrimSuffix(strings.ToLower(name), ".txt"))}, func(name string) bool {
		ok, _ := path.Match(pattern, path.Join(path.Join(folders...), name))
		return ok
	})
}

var (
	handler    = regexp.MustCompile(`(?m)^\s*def (on|do|timer)_\w`)
	service    = regexp.MustCompile(`(?m)^\s*service \S+.*\n(?:\s*#.*\n)*\s*on \S`)
	definition = regexp.MustCompile(`\b(?:class|def) \w+`)
	testPath   = regexp.MustCompile(`(?i)/tests?/[^/]*$|/(test_[^/]*|[^/]*_test\.\w+|tests?\.\w+|conftest\.py)$`)
	spareName  = regexp.MustCompile(`(?i)(^|[^a-z])(starter|template|skeleton|examples?|old|backup|bak|copy|draft)([^a-z]|$)`)
)

// consider ranks a file that has been read, or that could not be.
func (c *choice) consider(file, name string, f format, data []byte, problem string) {
	s := Submission{Name: textfile.Clip(file, 2*nameMax), Problem: problem}
	if problem == "" {
		s.Code, s.Problem = f.code(data)
	}
	solution := !c.Design && handler.MatchString(s.Code) || c.Design && service.MatchString(s.Code)
	if !solution && f < notebook && c.File == "" {
		c.others = append(c.others, withProblem(name, problem))
		return
	}
	_, within, _ := strings.Cut(path.Dir(file), "/") // the first part has the student's name
	within = "/" + path.Join(within, name)
	definitions, shared := definition.FindAllString(c.Starter, -1), 0
	for _, d := range definitions {
		shared += count(strings.Contains(s.Code, d))
	}
	copyNumber := 0
	fmt.Sscanf(strings.TrimLeft(copySuffix.FindString(name), "- ("), "%d", &copyNumber) // it stays 0 without a suffix
	c.candidates = append(c.candidates, candidate{s, solution, []int{
		count(solution),
		count(!testPath.MatchString(within)),
		count(!c.isStarter(s.Code)),
		count(2*shared >= len(definitions)),
		count(!spareName.MatchString(within)),
		count(strings.Contains(strings.ReplaceAll(strings.ToLower(within), "_", "-"), strings.ToLower(c.ID))),
		shared,
		int(f),
		-strings.Count(file, "/"),
		copyNumber,
	}})
}

func (w Wanted) isStarter(code string) bool {
	return w.Starter != "" && strings.TrimSpace(code) == strings.TrimSpace(w.Starter)
}

func count(b bool) int {
	if b {
		return 1
	}
	return 0
}

// submission returns the best candidate, or why there is none.
func (c *choice) submission(student *Student) Submission {
	c.dropTeachersSolutions()
	slices.SortStableFunc(c.candidates, func(a, b candidate) int { return slices.Compare(b.rank, a.rank) })
	if len(c.candidates) == 0 || len(c.broken) > 0 && !c.candidates[0].solution {
		return Submission{Student: student, Problem: c.whyNone()}
	}
	best := c.candidates[0].Submission
	best.Student = student
	var rivals []string
	for _, other := range c.candidates[1:] {
		if other.Problem != "" && path.Base(other.Name) != "__init__.py" {
			rivals = append(rivals, withProblem(other.Name, other.Problem))
		} else if other.solution && other.Code != best.Code && !c.isStarter(other.Code) {
			rivals = append(rivals, other.Name)
		}
	}
	if c.isStarter(best.Code) {
		student.Notes = append(student.Notes, "This is the unchanged starter.")
	}
	if len(rivals) > 0 {
		student.Notes = append(student.Notes, "Also handed in, but not graded: "+some(rivals)+".")
	}
	if len(c.broken) > 0 {
		student.Notes = append(student.Notes, "Not opened: "+some(c.broken)+".")
	}
	return best
}

// dropTeachersSolutions leaves out the solutions of a lab's folder that was handed out whole.
func (c *choice) dropTeachersSolutions() {
	folders := map[string]bool{}
	for _, s := range c.candidates {
		if strings.HasSuffix("/"+s.Name, "/"+labs.ReferenceFile) {
			folders[path.Dir(s.Name)] = true
		}
	}
	c.candidates = slices.DeleteFunc(c.candidates, func(s candidate) bool { return folders[path.Dir(s.Name)] })
}

func (c *choice) whyNone() string {
	missing := "no Python program was found"
	switch {
	case len(c.broken) > 0:
		return some(c.broken)
	case len(c.others) == 0:
		return "the submission has no files"
	case c.File != "":
		missing = "no file is named " + printable(c.File)
	case c.Design:
		missing = "no design was found"
	}
	return missing + "; the submission has " + some(c.others)
}

// nameMax bounds a name in a message or a cell, in bytes.
const nameMax = 255

func short(name string) string { return textfile.Clip(name, nameMax) }

// some lists the first few items.
func some(items []string) string {
	const shown = 3
	var first []string
	for _, item := range items[:min(shown, len(items))] {
		first = append(first, textfile.Clip(item, 2*nameMax))
	}
	if len(items) > shown {
		first = append(first, fmt.Sprintf("and %d more", len(items)-shown))
	}
	return strings.Join(first, ", ")
}
