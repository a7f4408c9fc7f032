package main

import (
	"maps"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/enginetest/testinput"
)

func loadProject(t *testing.T) *repository {
	t.Helper()
	const root = "../../.."
	testinput.Files(t, root)
	repo := load(t, root)
	if err := projectTable().validate(repo); err != nil {
		t.Fatal(err)
	}
	return repo
}

func TestProjectTable(t *testing.T) {
	repo := loadProject(t)

	t.Run("but for the sweeps, every test is in one half, or is split between them", func(t *testing.T) {
		withoutSweeps := projectTable()
		withoutSweeps.sweeps = nil
		changes := []string{"README.md", "unknown", "protocols/raft/raft.go", "protocols/kit/lives/lives.go"}
		for _, r := range projectTable().rules {
			first := repo.glob(r.paths[0])[0]
			changes = append(changes, first, first+"/file")
		}
		for _, changed := range changes {
			p := newPlan(withoutSweeps, repo, []string{changed})
			first, rest := filters(p, false), filters(p, true)
			for dir, pkg := range repo.packages {
				if len(pkg.testFiles) > 0 && !complementary(first[dir], rest[dir]) {
					t.Errorf("after a change to %s, %s runs with %q and then with %q", changed, dir, first[dir], rest[dir])
				}
			}
		}
	})

	t.Run("the smoke suite runs in a full browser", func(t *testing.T) {
		var sources []byte
		for _, file := range repo.glob(browser + "/*_test.go") {
			source, err := os.ReadFile("../../../" + file)
			if err != nil {
				t.Fatal(err)
			}
			sources = append(sources, source...)
		}
		for _, s := range projectTable().suites {
			if s.name != "smoke" || s.pkg != browser {
				continue
			}
			for _, test := range s.tests {
				if !regexp.MustCompile(`func ` + test + `\(.*\n(\t.*\n)*\tuseFullBrowser\(t\)`).Match(sources) {
					t.Errorf("%s does not call useFullBrowser", test)
				}
			}
		}
	})

	t.Run("the core has every kind of test and builds no release", func(t *testing.T) {
		p := newPlan(projectTable(), repo, nil)
		first := filters(p, false)
		for _, dir := range []string{"protocols/models/paxos", "protocols/sim", "lessons", "wasm", "server/routes", "server/rooms", "server/rooms/journal", "web/tests/drawtest", browser} {
			if first[dir] == nil {
				t.Errorf("the core has no test of %s", dir)
			}
		}
		if needs := p.needs(false); len(needs) > 0 {
			t.Errorf("the core needs %q", needs)
		}
	})

	t.Run("editing an engine, a lesson or a page builds no release", func(t *testing.T) {
		for _, changed := range []string{"protocols/raft/raft.go", "lessons/elections/lesson.md", "server/internal/pages/home.templ"} {
			if needs := newPlan(projectTable(), repo, []string{changed}).needs(false); len(needs) > 0 {
				t.Errorf("a change to %s needs %q", changed, needs)
			}
		}
	})

	t.Run("an engine's folder has the name of its protocol", func(t *testing.T) {
		engines := slices.DeleteFunc(slices.Collect(maps.Values(repo.packages)), func(p *goPackage) bool { return p.protocol == "" })
		if len(engines) == 0 {
			t.Fatal("found no engines")
		}
		for _, p := range engines {
			if folder := protocols.Folder(p.protocol); "protocols/"+folder != p.dir {
				t.Errorf("%s is taken for protocol %s, whose folder is %q", p.dir, p.protocol, folder)
			}
		}
	})
}

var filterFlag = regexp.MustCompile(`^-(run|skip)=`)

// filters returns, by folder, the -run or -skip flag of each go test command of one half; "" for a command without one.
func filters(p *plan, rest bool) map[string][]string {
	flags := map[string][]string{}
	_, jobs := p.schedule("go", rest)
	for _, j := range jobs {
		if j.args[0] != "go" || slices.Contains(j.args, "-every") {
			continue
		}
		filter := ""
		for _, arg := range j.args {
			if filterFlag.MatchString(arg) {
				filter = arg
			} else if dir, ok := strings.CutPrefix(arg, "./"); ok {
				flags[dir] = append(flags[dir], filter)
			}
		}
	}
	return flags
}

// complementary reports whether a package runs whole in one half, or with the same pattern for -run and then for -skip.
func complementary(first, rest []string) bool {
	if len(first) == 1 && len(rest) == 1 {
		pattern, ok := strings.CutPrefix(first[0], "-run=")
		return ok && rest[0] == "-skip="+pattern
	}
	return slices.Equal(slices.Concat(first, rest), []string{""})
}
