package scenario

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// fitSandbox adapts a sandbox's lines to a cluster that is too small for them. A missing node is left out of lists, and
// a line that can't do without it is dropped. Other scripts are returned as they are: their lines tell a story, which
// would change.
func (s *Script) fitSandbox() (*Script, error) {
	if !s.isSandbox() {
		return s, nil
	}
	var items []Item
	changed, needed := false, ""
	for _, it := range s.Branches[0].Items {
		words, err := engine.Words(it.String())
		if err != nil {
			return nil, placed(it.Line, err)
		}
		fitted, missing := s.Cluster.withoutMissing(words)
		if slices.Equal(fitted, words) {
			items = append(items, it)
			continue
		}
		changed = true
		if fitted == nil {
			needed = missing
			continue
		}
		p := parser{script: s}
		item, err := p.item(fitted[0].Value, fitted)
		if err != nil {
			return nil, placed(it.Line, err)
		}
		items = append(items, item)
	}
	if !changed || s.runs() { // a command may name a node that is added later
		return s, nil
	}
	if !slices.ContainsFunc(items, givesWork) {
		return nil, errorAt(0, 0, "cluster: expected enough nodes to include %s, which the sandbox's workload uses", needed)
	}
	other := *s
	other.Branches = []Branch{{Name: Main, Items: items}}
	return Parse(other.String(), s.Cluster.lookup)
}

func givesWork(it Item) bool {
	verb, _, _ := strings.Cut(it.String(), " ")
	return verb == "load" || verb == "command"
}

// isSandbox reports whether a script has the statements of its protocol's sandbox, and no others.
func (s *Script) isSandbox() bool {
	box := s.Cluster.Protocol.Sandbox
	if box == nil || len(s.Branches) > 1 {
		return false
	}
	statements := func(of *Script) (lines []string) {
		for _, it := range of.Branches[0].Items {
			if it.Do != nil {
				lines = append(lines, it.String())
			}
		}
		return lines
	}
	own, err := Parse(box.Scenario, s.Cluster.lookup)
	return err == nil && slices.Equal(statements(s), statements(own))
}

// runs reports whether all lines of a sandbox apply. That is quick, because they let no time pass.
func (s *Script) runs() bool {
	r, err := s.Start(Main, nil)
	for err == nil && !r.Done() {
		_, err = r.Step(LinesMax)
	}
	return err == nil
}

// withoutMissing removes the nodes that the cluster lacks from a line's lists. If that empties one, it returns only
// that list's first node.
func (c *Cluster) withoutMissing(words []engine.Word) (fitted []engine.Word, needed string) {
	words = slices.Clone(words)
	for i, w := range words {
		kept := slices.DeleteFunc(strings.Split(w.Value, ","), c.lacks)
		if len(kept) == 0 {
			return nil, firstName(w.Value)
		}
		words[i].Value = strings.Join(kept, ",")
	}
	return words, ""
}

// firstName returns n3 for n3.bob,n4.carol.
func firstName(value string) string { return value[:strings.IndexAny(value+",", ".,")] }

// lacks reports whether a value such as n4 or n4.carol names a node beyond the count on the cluster line.
func (c *Cluster) lacks(value string) bool {
	id, err := engine.ParseID(firstName(value))
	if err != nil {
		return false
	}
	count, given := c.Options.Counts[id.Letter()]
	return given && id.Index() > count
}
