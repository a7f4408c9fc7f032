package main

import (
	"errors"
	"io"
	"slices"
	"strings"
	"testing"
)

func tableWithSweeps(sample string) table {
	t := fixtureTable()
	t.sweeps = []sweep{
		{pkg: "web/pages", tests: []string{"TestAxe"}, sample: sample},
		{pkg: "web/pages", tests: []string{"TestRoom"}},
		{pkg: "protocols/raft", tests: []string{"TestRaft"}},
	}
	return t
}

func TestTheSecondHalfRunsSamplesOfTheSweeps(t *testing.T) {
	root := newFixture(t)
	git(t, root, "init", "--quiet")
	commit(t, root, nil)
	with := func(table table, o options) []string {
		o.root, o.goCommand = root, "go"
		return ran(t, func() error { return run(o, table, io.Discard) })
	}
	table := tableWithSweeps("^votes$")
	sweeps := []string{"TestAxe/elections", "TestAxe/votes", "TestRaft", "TestRoom"}

	if got := with(table, options{sweeps: true}); !slices.Equal(got, sweeps) {
		t.Errorf("the sweeps are %q, want %q", got, sweeps)
	}
	want := slices.DeleteFunc(with(fixtureTable(), options{rest: true}), func(test string) bool {
		return slices.Contains(sweeps, test) && test != "TestAxe/votes"
	})
	if got := with(table, options{rest: true}); !slices.Equal(got, want) {
		t.Errorf("the second half ran\n%q\nwant\n%q", got, want)
	}

	// A path without a rule selects everything.
	write(t, root, map[string]string{"unknown": ""})
	first := with(table, options{})
	if slices.ContainsFunc(sweeps, func(test string) bool { return !slices.Contains(first, test) }) {
		t.Errorf("the first half ran %q, which lacks some of the sweeps that a change selected", first)
	}
	if got := with(table, options{rest: true}); len(got) > 0 {
		t.Errorf("the second half ran %q again", got)
	}
}

func TestASampleWithoutSubtestsFailsTheRun(t *testing.T) {
	var out strings.Builder
	err := run(options{root: newFixture(t), goCommand: "go", rest: true}, tableWithSweeps("^renamed$"), &out)
	if !errors.Is(err, errFailed) || !strings.Contains(out.String(), "the sample of TestAxe matches no subtest") {
		t.Errorf("got %v\n%s", err, &out)
	}
}
