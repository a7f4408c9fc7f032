package main

import (
	"flag"
	"os"
	"slices"
	"strings"
	"testing"
)

var record = flag.Bool("record", false, "store today's requests and members as released, for a release or after renaming a Go type")

const releasedFile = "testdata/released.txt"

// listing has a line for each type and table that a stored room's module can send: its name and its members, separated by semicolons.
func listing(m *model, tables ...string) (lines []string) {
	used := &model{decls: map[string]*decl{}, fset: m.fset}
	for _, t := range m.tables {
		if !slices.Contains(tables, t.Name()) {
			continue
		}
		line := t.Name()
		for _, r := range t.requests {
			used.addType(r.response, r)
			line += "; " + r.verb + "?: " + m.tsType(r.response, nil) // optional, because a table may grow
		}
		lines = append(lines, line)
	}
	for line, d := range used.decls {
		for _, f := range d.fields {
			f.oneof = nil // it may grow, too
			line += "; " + m.tsMember(f)
		}
		if d.kind != enum {
			lines = append(lines, line)
		}
	}
	slices.Sort(lines)
	return lines
}

// breaks returns the changes with which a page would misread a released module.
func breaks(released, current []string) (problems []string) {
	now := map[string][]string{}
	for _, line := range current {
		words := strings.Split(line, "; ")
		now[words[0]] = words[1:]
	}
	for _, line := range released {
		words := strings.Split(line, "; ")
		name, before := words[0], words[1:]
		for _, member := range before {
			if !slices.Contains(now[name], member) {
				problems = append(problems, name+" no longer has the released member "+member)
			}
		}
		for _, member := range now[name] {
			if !slices.Contains(before, member) && !strings.Contains(member, "?:") && !strings.HasPrefix(member, "Partial<") {
				problems = append(problems, name+": older modules don't send "+member+`; tag it omitempty or ts:"optional"`)
			}
		}
	}
	return problems
}

func TestReleasedResponsesKeepTheirMembers(t *testing.T) {
	current := listing(repository(t), "ModuleRequests", "SessionRequests", "RoomRequests", "RoleRequests", "DesignRequests", "SystemRequests")
	if *record {
		if err := os.WriteFile(releasedFile, []byte(strings.Join(current, "\n")+"\n"), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	released, err := os.ReadFile(releasedFile)
	if err != nil {
		t.Fatal(err)
	}
	for _, problem := range breaks(strings.Split(string(released), "\n"), current) {
		t.Error(problem)
	}
}

func TestWhichChangesBreakAResponse(t *testing.T) {
	list := func(fields string) []string {
		m, err := sample(t, fields)
		if err != nil {
			t.Fatal(err)
		}
		return listing(m, "SampleRequests")
	}
	const released = `X int 'json:"x"'`
	for fields, want := range map[string]bool{
		`Renamed int64 'json:"x"'`:                    false,
		released + `; Y int 'json:"y,omitempty"'`:     false,
		released + `; Y int 'json:"y" ts:"optional"'`: false,
		released + `; *Inner`:                         false,
		released + `; Y int 'json:"y"'`:               true,
		`X int 'json:"x,omitempty"'`:                  true,
		`X int 'json:"z"'`:                            true,
		`X string 'json:"x"'`:                         true,
		``:                                            true,
	} {
		if got := breaks(list(released), list(fields)); (got != nil) != want {
			t.Errorf("%s: got %q", fields, got)
		}
	}
}
