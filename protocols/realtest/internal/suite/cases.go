// Package suite selects scenarios, runs them on real servers in sandboxes, and checks or stores the results.
package suite

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/conformance"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/realtest/internal/runner"
)

// A testCase is one scenario to run.
type testCase struct {
	system *runner.System
	name   string
	folder string // of the engine
	text   string
	plans  []*conformance.Plan
	// recorded is the stored record. It has no results if the scenario is new.
	recorded *conformance.Record
}

func (c *testCase) String() string { return c.system.Protocol + "/" + c.name }

func (c *testCase) scale() int {
	if c.recorded.Scale > 0 {
		return c.recorded.Scale
	}
	return c.system.Scale
}

// servers returns the number of servers that the case starts with.
func (c *testCase) servers() (count int64) {
	for _, id := range c.plans[0].Start.Global().IDs {
		count += runner.Bool(id.Letter() == runner.Server)
	}
	return count
}

// length estimates how long the case runs, from its longest branch.
func (c *testCase) length() (longest engine.Time) {
	for _, plan := range c.plans {
		longest = max(longest, plan.Steps[len(plan.Steps)-1].After.Now())
	}
	return longest * engine.Time(c.scale())
}

// inRunningOrder groups cases by cluster size, so that a driver can reuse its servers, and starts each group with its longest case.
func inRunningOrder(a, b *testCase) int {
	return cmp.Or(cmp.Compare(a.servers(), b.servers()), cmp.Compare(b.length(), a.length()))
}

// selectCases returns the cases that some patterns name. A pattern is a system, a protocol, or PROTOCOL/NAME with optional wildcards.
// Only a name without wildcards can select a built-in scenario that has no record yet. No patterns select everything.
func selectCases(root string, systems []*runner.System, patterns []string) (cases []*testCase, err error) {
	used := map[string]bool{}
	for _, system := range systems {
		folder := filepath.Join(root, "protocols", protocols.Folder(system.Protocol))
		recorded := conformance.Names(os.DirFS(folder))
		var names []string
		if len(patterns) == 0 {
			names = recorded
		}
		for _, pattern := range patterns {
			matched := match(pattern, system, recorded)
			names, used[pattern] = append(names, matched...), used[pattern] || len(matched) > 0
		}
		slices.Sort(names)
		first := len(cases)
		for _, name := range slices.Compact(names) {
			c := &testCase{system: system, name: name, folder: folder}
			if err := c.load(); err != nil {
				return nil, fmt.Errorf("%v: %w", c, err)
			}
			cases = append(cases, c)
		}
		slices.SortStableFunc(cases[first:], inRunningOrder)
	}
	for _, pattern := range patterns {
		if !used[pattern] {
			return nil, fmt.Errorf("%q matches no scenario; give PROTOCOL/NAME or one of: %s", pattern, strings.Join(systemNames(systems), ", "))
		}
	}
	return cases, nil
}

func systemNames(systems []*runner.System) (names []string) {
	for _, system := range systems {
		names = append(names, system.Name, system.Protocol)
	}
	slices.Sort(names)
	return slices.Compact(names)
}

func match(pattern string, system *runner.System, recorded []string) []string {
	protocol, name, hasName := strings.Cut(pattern, "/")
	switch {
	case !hasName && (pattern == system.Name || pattern == system.Protocol):
		return recorded
	case !hasName || protocol != system.Protocol:
		return nil
	case !strings.ContainsAny(name, "*?["):
		return []string{name}
	}
	return slices.DeleteFunc(slices.Clone(recorded), func(candidate string) bool {
		ok, _ := path.Match(name, candidate) // a malformed pattern matches nothing
		return !ok
	})
}

func (c *testCase) load() (err error) {
	folder := os.DirFS(c.folder)
	if c.recorded, err = conformance.Read(folder, c.name); errors.Is(err, fs.ErrNotExist) {
		c.recorded = &conformance.Record{}
	} else if err != nil {
		return err
	}
	if c.text, err = c.recorded.Text(folder, c.name); err != nil {
		return errors.New("there is no such scenario or record")
	}
	if c.plans, err = conformance.Plans(c.text, all.Protocol); err != nil {
		return err
	}
	var refusal error
	for _, plan := range c.plans {
		if refusal = c.system.Check(plan); refusal == nil {
			return nil
		}
	}
	return errors.Join(errors.New("real servers cannot run this scenario"), refusal)
}
