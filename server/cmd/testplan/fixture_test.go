package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
)

func write(t *testing.T, root string, files map[string]string) {
	t.Helper()
	for name, text := range files {
		file := filepath.Join(root, filepath.FromSlash(name))
		if err := os.MkdirAll(filepath.Dir(file), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
}

// testFile is the source of tests that append their names to the file $RAN. A test is NAME, or NAME:SUBTEST,SUBTEST.
func testFile(tests ...string) string {
	source := "package p\nimport (\"testing\"; \"scratch/ran\")\n"
	for _, test := range tests {
		name, subtests, _ := strings.Cut(test, ":")
		source += "func " + name + "(t *testing.T) { ran.Run(t, \"" + subtests + "\") }\n"
	}
	return source
}

// newFixture writes a small repository with the layout of the real one: two engines, one of which uses a shared part.
func newFixture(t *testing.T) (root string) {
	t.Helper()
	root = t.TempDir()
	t.Setenv("GOWORK", "off")
	write(t, root, map[string]string{
		"go.mod":    "module scratch\n\ngo 1.27\n",
		"Makefile":  "staticcheck tools:\n\t@echo make $@ $(PACKAGES)\n",
		"README.md": "",
		"ran/ran.go": `package ran
import ("os"; "strings"; "testing")
func Run(t *testing.T, subtests string) {
	for _, name := range strings.FieldsFunc(subtests, func(r rune) bool { return r == ',' }) {
		t.Run(name, func(t *testing.T) { Run(t, "") })
	}
	if t.Name() == os.Getenv("FAIL") { t.Error("failed on purpose") } else { t.Log("only for -v") }
	if t.Name() == os.Getenv("CRASH") { go panic("crashed on purpose"); select {} }
	if strings.HasPrefix(t.Name(), "TestNeedsTool") { t.Skip("missing prerequisite: no tool") }
	if t.Name() == "TestSlow" { t.Skip("too slow") }
	if subtests != "" { return }
	f, _ := os.OpenFile(os.Getenv("RAN"), os.O_APPEND|os.O_CREATE|os.O_WRONLY, 0o644)
	f.WriteString(t.Name() + "\n")
	f.Close()
}`,
		"protocols/log/log.go":                 "package log",
		"protocols/tool/tool.go":               "package tool",
		"protocols/raft/raft.go":               "package p\nimport _ \"scratch/protocols/log\"",
		"protocols/raft/raft_test.go":          testFile("TestRaft"),
		"protocols/raft/scenarios/a.txt":       "",
		"protocols/raft-small/small.go":        "package p",
		"protocols/raft-small/scenarios/a.txt": "",
		"protocols/raft-small/small_test.go":   testFile("TestSmall"),
		"lessons/elections/a.txt":              "# about\ncluster raft nodes=3\n",
		"lessons/votes/a.txt":                  "cluster raft-small\n",
		"lessons/interview/split.txt":          "cluster raft\n",
		"lessons/interview/q-1.md":             "figure: split",
		"lessons/interview/q-2.md":             "figure: other",
		"web/src/room/room.ts":                 "",
		"web/pages/helper_test.go":             "package p",
		"web/pages/draw_test.go":               testFile("TestDraw:raft/a,raft/b c,raft-small/a,lesson/elections/a,lesson/votes/a,lesson/interview/split,other"),
		"web/pages/home_test.go":               testFile("TestHome", "TestHomeAgain:x,x", "TestAxe:elections,votes"),
		"web/pages/rooms_test.go":              testFile("TestRoom", "TestRoomInFirefox"),
	})
	return root
}

func fixtureTable() table {
	return table{
		suites: []suite{
			{name: "engines", pkg: eachEngine},
			{name: "pages", pkg: "web/pages"},
			{name: "smoke", pkg: "web/pages", tests: []string{"TestHome"}},
			{name: "rooms", pkg: "web/pages", tests: []string{"rooms_test.go"}},
			{name: "firefox", pkg: "web/pages", tests: []string{"TestRoomInFirefox"}, needs: []string{"tools"}},
			{name: "draw", pkg: "web/pages", tests: []string{"TestDraw"}, subtests: []string{"{protocol}", "^lesson$/{lesson}"}},
			{name: "axe", pkg: "web/pages", tests: []string{"TestAxe"}, subtests: []string{"{lesson}"}, every: true},
		},
		core: rule{suites: []string{"smoke"}, narrowed: []string{"engines"}},
		rules: []rule{
			{paths: []string{"*.md"}},
			{paths: []string{"protocols"}, scope: engines, narrowed: []string{"engines", "draw"}},
			{paths: []string{"lessons/*/*"}, scope: lesson, narrowed: []string{"draw", "axe"}},
			{paths: []string{"web/src/room"}, suites: []string{"rooms"}},
			{paths: []string{"web/src"}, narrowed: []string{"draw"}},
		},
		sampleProtocols: []string{"raft-small"},
		sampleLessons:   []string{"votes"},
		seconds:         map[string]float64{"web/pages": 600},
	}
}

func load(t *testing.T, root string) *repository {
	t.Helper()
	repo, err := loadRepository(root, "go")
	if err != nil {
		t.Fatal(err)
	}
	return repo
}

// git runs git in a scratch repository, without the user's configuration.
func git(t *testing.T, root string, args ...string) {
	t.Helper()
	prereq.Require(t, prereq.Program("git", "git"))
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	t.Setenv("GIT_CONFIG_NOSYSTEM", "1")
	if _, err := output(root, "git", append([]string{"-c", "user.name=Test", "-c", "user.email=test@example.invalid"}, args...)...); err != nil {
		t.Fatal(err)
	}
}

func commit(t *testing.T, root string, files map[string]string) {
	t.Helper()
	write(t, root, files)
	git(t, root, "add", "--all")
	git(t, root, "commit", "--quiet", "--message=change")
}
