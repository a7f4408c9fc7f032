package main

import (
	"strings"
	"testing"
)

// commands is one half of a plan, a command a line, without the flags that all tests share.
func commands(p *plan, rest bool) string {
	setup, jobs := p.schedule("go", rest)
	var lines []string
	for _, j := range append(setup, jobs...) {
		lines = append(lines, strings.Join(j.args, " "))
	}
	return strings.NewReplacer(" -vet=off -timeout=80m", "", " --no-print-directory", "").Replace(strings.Join(lines, "\n"))
}

func TestChangedPathsSelectTests(t *testing.T) {
	repo := load(t, newFixture(t))
	const (
		quick      = "\ngo test ./protocols/raft-small"
		both       = "\ngo test ./protocols/raft ./protocols/raft-small"
		core       = "go test -run=^(TestHome)$ ./web/pages" + quick
		raft       = "go test -run=^(TestHome)$|^TestDraw$/^(raft)$|^TestDraw$/^lesson$/^(elections|interview|q-1)$ ./web/pages"
		everything = "make tools\ngo test ./web/pages"
	)
	for _, c := range []struct{ name, changed, want string }{
		{"nothing", "", core},
		{"a path whose rule selects nothing", "README.md", core},
		{"an unknown path", "README.md new/file", everything + both},
		{"an engine's scenario", "protocols/raft/scenarios/a.txt", raft + both},
		{"a part that an engine imports", "protocols/log/log.go", raft + "\nmake staticcheck PACKAGES=./protocols/log" + both},
		{"a package that no engine imports", "protocols/tool/tool.go", everything + "\nmake staticcheck PACKAGES=./protocols/tool" + both},
		{"an engine's test", "protocols/raft/raft_test.go", "go test -run=^(TestHome)$ ./web/pages\nmake staticcheck PACKAGES=./protocols/raft" + both},
		{"a lesson", "lessons/votes/lesson.md",
			"go test -run=^(TestHome)$|^TestDraw$/^lesson$/^(votes)$ ./web/pages\ngo test -run=^TestAxe$/^(votes)$ ./web/pages -args -every" + quick},
		{"a question", "lessons/interview/q-2.md",
			"go test -run=^(TestHome)$|^TestDraw$/^lesson$/^(interview|q-2)$ ./web/pages\ngo test -run=^TestAxe$/^(interview|q-2)$ ./web/pages -args -every" + quick},
		{"the first matching rule, without the tests that have needs", "web/src/room/deleted.ts", "go test -run=^(TestHome|TestRoom)$ ./web/pages" + quick},
		{"the samples", "web/src/draw.ts", "go test -run=^(TestHome)$|^TestDraw$/^(raft-small)$|^TestDraw$/^lesson$/^(votes)$ ./web/pages" + quick},
		{"a file of tests", "web/pages/rooms_test.go",
			"make tools\ngo test -run=^(TestHome|TestRoom|TestRoomInFirefox)$ ./web/pages\nmake staticcheck PACKAGES=./web/pages" + quick},
		{"a file of test helpers", "web/pages/helper_test.go", everything + "\nmake staticcheck PACKAGES=./web/pages" + quick},
	} {
		t.Run(c.name, func(t *testing.T) {
			if got := commands(newPlan(fixtureTable(), repo, strings.Fields(c.changed)), false); got != c.want {
				t.Errorf("got\n%s\nwant\n%s", got, c.want)
			}
		})
	}
}

func TestTheRestHasTheOtherTestsTheirNeedsAndTheUnchangedPackages(t *testing.T) {
	p := newPlan(fixtureTable(), load(t, newFixture(t)), []string{"protocols/raft-small/small_test.go"})
	want := "make tools\ngo test -skip=^(TestHome)$ ./web/pages\n" +
		"make staticcheck PACKAGES=./protocols/log ./protocols/raft ./protocols/tool ./ran ./web/pages\n" +
		"go test ./protocols/raft"
	if got := commands(p, true); got != want {
		t.Errorf("got\n%s\nwant\n%s", got, want)
	}
}

func TestAStaleNameInTheTableIsAnError(t *testing.T) {
	repo := load(t, newFixture(t))
	if err := fixtureTable().validate(repo); err != nil {
		t.Fatal(err)
	}
	for want, spoil := range map[string]func(*table){
		"no package with tests in web/gone":           func(t *table) { t.suites[1].pkg = "web/gone" },
		"no package with tests in protocols/log":      func(t *table) { t.suites[1].pkg = "protocols/log" },
		"no test or file of tests named TestHo":       func(t *table) { t.suites[2].tests[0] = "TestHo" },
		"no test or file of tests named gone_test.go": func(t *table) { t.suites[2].tests[0] = "gone_test.go" },
		"named helper_test.go":                        func(t *table) { t.suites[2].tests[0] = "helper_test.go" },
		"no file matches web/gone":                    func(t *table) { t.rules[0].paths[0] = "web/gone" },
		"no file matches web/[":                       func(t *table) { t.rules[0].paths[0] = "web/[" },
		"the core: there is no suite named gone":      func(t *table) { t.core.suites[0] = "gone" },
		"protocols: there is no suite named gone":     func(t *table) { t.rules[1].narrowed[0] = "gone" },
		"no protocol named log":                       func(t *table) { t.sampleProtocols[0] = "log" },
		"no lesson named gone":                        func(t *table) { t.sampleLessons[0] = "gone" },
		"sweeps: web/pages has no test named TestHo":  func(t *table) { t.sweeps = []sweep{{pkg: "web/pages", tests: []string{"TestHo"}}} },
		"sweeps: gone has no test named TestHome":     func(t *table) { t.sweeps = []sweep{{pkg: "gone", tests: []string{"TestHome"}}} },
		"seconds: there is no package in gone":        func(t *table) { t.seconds["gone"] = 1 },
	} {
		spoiled := fixtureTable()
		spoil(&spoiled)
		if err := spoiled.validate(repo); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}

func TestAChangeAffectsThePackagesThatImportIt(t *testing.T) {
	repo, table := load(t, newFixture(t)), fixtureTable()
	table.suites, table.rules = []suite{{name: ifAffected, pkg: "protocols/raft"}}, []rule{{paths: []string{"protocols", "ran"}}}
	for changed, want := range map[string]string{
		"":                               "",
		"protocols/tool/tool.go":         "./protocols/tool",
		"protocols/log/log_test.go":      "./protocols/log",
		"protocols/log/log.go":           "./protocols/log ./protocols/raft",
		"protocols/raft/scenarios/a.txt": "./protocols/raft",
		"ran/ran.go":                     "./protocols/raft ./protocols/raft-small ./ran ./web/pages",
		"go.mod":                         "./protocols/log ./protocols/raft ./protocols/raft-small ./protocols/tool ./ran ./web/pages",
	} {
		p := newPlan(table, repo, strings.Fields(changed))
		if got := p.vetVariable(false); got != "VET="+want {
			t.Errorf("%s: got %s, want %s", changed, got, want)
		}
		if got := strings.Count(p.vetVariable(false)+p.vetVariable(true), "./"); got != len(repo.packages) {
			t.Errorf("%s: the two halves vet %d of %d packages", changed, got, len(repo.packages))
		}
		if runs := filters(p, false)["protocols/raft"] != nil; runs != strings.Contains(want, "./protocols/raft") {
			t.Errorf("%s: raft's tests are in the first half: %v", changed, runs)
		}
	}
}
