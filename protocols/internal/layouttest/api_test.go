package layouttest

import (
	"flag"
	"fmt"
	"io/fs"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

var record = flag.Bool("record", false, "write the exported names that no release has to "+nextAPI)

const (
	releasedAPI   = "protocols/internal/layouttest/testdata/api/released-*.txt"
	nextAPI       = "protocols/internal/layouttest/testdata/api/next.txt"
	recordCommand = "go test ./protocols/internal/layouttest -run ExportedAPI -record"
	nextHeader    = "# Exported since the last release. Written by: " + recordCommand + "\n"
)

func TestExportedAPIIsTheListedOne(t *testing.T) {
	for _, problem := range checkAPI(t, "../../..", *record) {
		t.Error(problem)
	}
}

// checkAPI compares the API of the module in root with its listings. Recording rewrites only the listing of unreleased names, and only if
// the released ones are intact.
func checkAPI(t *testing.T, root string, record bool) (problems []string) {
	released := readListings(t, os.DirFS(root), releasedAPI)
	current, next := map[string]bool{}, map[string]bool{}
	for _, line := range listAPI(loadPublic(t, root), released) {
		if current[line] = true; !released[line] {
			next[line] = true
		}
	}
	for _, line := range missingFrom(current, released) {
		problems = append(problems, describeBreak(line, next))
	}
	if len(problems) > 0 {
		return problems
	}
	if record {
		text := nextHeader
		for _, line := range sortedKeys(next) {
			text += line + "\n"
		}
		if err := os.WriteFile(filepath.Join(root, nextAPI), []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	recorded := readListings(t, os.DirFS(root), nextAPI)
	if added := missingFrom(recorded, next); len(added) > 0 {
		problems = append(problems, fmt.Sprintf("new exported API:\n\t%s\nOnce released, it can never change. Unexport it, or record it:\n\t%s",
			strings.Join(added, "\n\t"), recordCommand))
	}
	if gone := missingFrom(next, recorded); len(gone) > 0 {
		problems = append(problems, fmt.Sprintf("%s is out of date:\n\t%s\nRecord it again:\n\t%s", nextAPI, strings.Join(gone, "\n\t"), recordCommand))
	}
	return problems
}

// readListings returns the lines of the files that match a pattern.
func readListings(t *testing.T, root fs.FS, pattern string) map[string]bool {
	t.Helper()
	files, err := fs.Glob(root, pattern)
	if err != nil || len(files) == 0 {
		t.Fatalf("expected %s, got %v, %v", pattern, files, err)
	}
	lines := map[string]bool{}
	for _, file := range files {
		for _, line := range readLines(t, root, file) {
			if line != "" && line[0] != '#' {
				lines[line] = true
			}
		}
	}
	return lines
}

// missingFrom returns, in order, the wanted lines that have lacks.
func missingFrom(have, wanted map[string]bool) []string {
	return slices.DeleteFunc(sortedKeys(wanted), func(line string) bool { return have[line] })
}

// subject is a line's package, kind and name.
func subject(line string) string {
	words := strings.FieldsFunc(line, func(r rune) bool { return strings.ContainsRune(" ([", r) })
	return strings.Join(words[:min(3, len(words))], " ")
}

// describeBreak reports a released line that is no longer true, with the new lines about the same name.
func describeBreak(line string, next map[string]bool) string {
	text := "released API was removed or changed:\n\twas " + line
	for _, now := range sortedKeys(next) {
		if subject(now) == subject(line) {
			text += "\n\tnow " + now
		}
	}
	if strings.Contains(line, " type ") && (strings.Contains(line, " interface{") || strings.HasSuffix(line, " any")) {
		return text + "\nUsers implement this interface, so it can neither gain nor lose a method. Declare a second one."
	}
	return text + "\nRestore it, and add a new name instead. Recording does not accept this change."
}
