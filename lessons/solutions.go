package lessons

import (
	"cmp"
	"fmt"
	"io/fs"
	"path"
	"slices"
	"strconv"
	"strings"
)

// wrongFile holds a built-in lab's wrong solutions, in its solutions folder. Each is an edit of a correct one:
//
//	=== forgets-vote of reference-2      "of …" may be left out for reference.py
//	# The vote is lost in a crash.
//	# Breaks: rule 3                     the numbered rule of lab.md, if it breaks one and no other
//	# Fails: crashes
//	 class Server:                       a line that stays, as in a diff
//	-    durable = ["term", "voted_for"]
//	+    durable = ["term"]
//	@@                                   starts another change
//
// The old lines of each change must occur exactly once.
const wrongFile = "wrong.diff"

// A Solution is a program for a built-in lab.
type Solution struct {
	Name, Code string
	Of         string // the correct solution that it is an edit of; "" if it is correct itself
	Fails      string // the first check that it fails
	Breaks     int    // the only numbered rule of the task that it breaks, or 0
	Changed    []int  // the lines of Code that were added, or that follow removed ones
}

// Solutions returns a built-in lab's correct solutions, starting with reference.py, and then its wrong ones.
func Solutions(lab string) ([]Solution, error) {
	dir := "labs/" + lab + "/solutions/"
	files, err := fs.Glob(Files, dir+"reference-*.py")
	if err != nil {
		return nil, err
	}
	var all []Solution
	for _, file := range append([]string{dir + "reference.py"}, files...) {
		code, err := fs.ReadFile(Files, file)
		if err != nil {
			return nil, err
		}
		all = append(all, Solution{Name: strings.TrimSuffix(path.Base(file), ".py"), Code: string(code)})
	}
	edits, err := fs.ReadFile(Files, dir+wrongFile)
	if err != nil {
		return nil, err
	}
	for _, edit := range strings.Split("\n"+string(edits), "\n=== ")[1:] {
		s, err := applyEdit(edit, all)
		if err != nil {
			return nil, fmt.Errorf("%s%s: %s: %w", dir, wrongFile, s.Name, err)
		}
		all = append(all, s)
	}
	return all, nil
}

// FindSolution returns one solution of a built-in lab.
func FindSolution(lab, name string) (Solution, error) {
	all, err := Solutions(lab)
	if i := slices.IndexFunc(all, func(s Solution) bool { return s.Name == name }); i >= 0 {
		return all[i], nil
	}
	return Solution{}, cmp.Or(err, fmt.Errorf("the lab %s has no solution %s", lab, name))
}

func applyEdit(edit string, earlier []Solution) (Solution, error) {
	lines := strings.Split(strings.TrimRight(edit, "\n"), "\n")
	s := Solution{Name: lines[0], Of: "reference"}
	if name, of, ok := strings.Cut(lines[0], " of "); ok {
		s.Name, s.Of = name, of
	}
	base := slices.IndexFunc(earlier, func(e Solution) bool { return e.Name == s.Of && e.Of == "" })
	if base < 0 {
		return s, fmt.Errorf("there is no correct solution %s", s.Of)
	}
	var code []codeLine
	for lines = lines[1:]; len(lines) > 0 && strings.HasPrefix(lines[0], "#"); lines = lines[1:] {
		if check, ok := strings.CutPrefix(lines[0], "# Fails: "); ok {
			s.Fails = check
		}
		if rule, ok := strings.CutPrefix(lines[0], "# Breaks: "); ok {
			if s.Breaks, _ = strconv.Atoi(strings.TrimPrefix(rule, "rule ")); s.Breaks < 1 {
				return s, fmt.Errorf("expected a line such as \"# Breaks: rule 3\", not %q", lines[0])
			}
		}
		code = append(code, codeLine{text: lines[0]})
	}
	for _, text := range strings.Split(earlier[base].Code, "\n") {
		code = append(code, codeLine{text: text})
	}
	for _, change := range strings.Split(strings.Join(lines, "\n"), "\n@@\n") {
		var err error
		if code, err = applyChange(code, strings.Split(change, "\n")); err != nil {
			return s, err
		}
	}
	texts := make([]string, len(code))
	for i, line := range code {
		if texts[i] = line.text; line.changed {
			s.Changed = append(s.Changed, i+1)
		}
	}
	s.Code = strings.Join(texts, "\n")
	return s, nil
}

type codeLine struct {
	text    string
	changed bool
}

func applyChange(code []codeLine, change []string) ([]codeLine, error) {
	var old []string
	var replacement []codeLine
	removed := false
	for _, line := range change {
		sign, text := line[:min(1, len(line))], line[min(1, len(line)):]
		switch sign {
		case "-":
			old, removed = append(old, text), true
		case "+":
			replacement, removed = append(replacement, codeLine{text, true}), false
		case " ", "":
			old, replacement, removed = append(old, text), append(replacement, codeLine{text, removed}), false
		default:
			return nil, fmt.Errorf("expected a line that starts with a space, - or +, not %q", line)
		}
	}
	var places []int
	for i := 0; i+len(old) <= len(code); i++ {
		if slices.EqualFunc(code[i:i+len(old)], old, func(l codeLine, text string) bool { return l.text == text }) {
			places = append(places, i)
		}
	}
	if len(places) != 1 {
		return nil, fmt.Errorf("the lines %q occur %d times, want once", old, len(places))
	}
	code = slices.Replace(code, places[0], places[0]+len(old), replacement...)
	if next := places[0] + len(replacement); removed && next < len(code) {
		code[next].changed = true
	}
	return code, nil
}
