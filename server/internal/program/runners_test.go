package program

import (
	"io/fs"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// Links, recordings, rooms, requests and submissions are handled by other code, which can't start a user's program as long as it
// can't reach a runner. Since serve and grade are in this package too, the test follows each runner's callers up to the table of commands.
func TestOnlyTheirOwnCommandsReachTheRunnersOfUsersPrograms(t *testing.T) {
	sources := programSources(t)
	for pattern, want := range map[string][]string{
		`"quorumlab/protocols/maelstrom"`: {"test.go", "test_flags.go", "test_report.go"},
		`\bmaelstrom\.Test\b`:             {"test.go"},
		`\btestNode\b`:                    {"main.go", "test.go"},

		`"quorumlab/protocols/gotest[/"]`: {"gotest.go", "gotest_flags.go", "gotest_report.go"},
		`\bgotest\.Test\b`:                {"gotest.go"},
		`\btestCourse\b`:                  {"gotest.go", "main.go"},
	} {
		var got []string
		mention := regexp.MustCompile(pattern)
		for path, source := range sources {
			if !strings.HasPrefix(path, "protocols/gotest/") && mention.MatchString(source) {
				got = append(got, strings.TrimPrefix(path, "server/internal/program/"))
			}
		}
		if slices.Sort(got); !slices.Equal(got, want) {
			t.Errorf("%s is in %q; want only %q", pattern, got, want)
		}
	}
}

// programSources returns the Go files that mention a runner or its command, by path. It leaves out tests, and lines of comments.
func programSources(t *testing.T) map[string]string {
	root, sources := os.DirFS("../../.."), map[string]string{}
	comment := regexp.MustCompile(`(?m)^\s*//.*`)
	err := fs.WalkDir(root, ".", func(path string, entry fs.DirEntry, err error) error {
		if err != nil || entry.Name() == "node_modules" || entry.Name() == "testdata" {
			return fs.SkipDir
		}
		if !strings.HasSuffix(path, ".go") || strings.HasSuffix(path, "_test.go") {
			return nil
		}
		data, err := fs.ReadFile(root, path)
		source := string(data)
		if slices.ContainsFunc([]string{"maelstrom", "gotest", "testNode", "testCourse"}, func(word string) bool { return strings.Contains(source, word) }) {
			sources[path] = comment.ReplaceAllString(source, "")
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return sources
}
