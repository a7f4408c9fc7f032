package sim

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// Limits on regions.
const (
	regionsMax    = 8
	regionNameMax = 16

	regionLinksMax = 250_000 // maximum links that one action may change
)

type (
	// Region declares a group of nodes in one location, such as a data center, at the start of a run. A node belongs to at most
	// one region. Actions accept the name in place of a node (see Regional).
	Region struct {
		Name  string
		Nodes []engine.NodeID
	}
	// Place moves nodes to a region. Their links take on that region's settings immediately; each node learns its new region the
	// next time it starts (engine.Birth).
	Place struct {
		Region string
		Nodes  []engine.NodeID
	}
)

// AtStart reports whether an action describes the initial state: a region or a preloaded disk.
func AtStart(a Action) bool {
	switch a.(type) {
	case Region, Preset:
		return true
	}
	return false
}

// CheckRegions validates o.Regions and returns the first error.
func CheckRegions(p *engine.Protocol, o Options) error {
	o.Settings = o.Settings.withDefaults(p)
	ms, err := members(p, o)
	if err != nil {
		return nil // New reports this error
	}
	return checkRegions(o.Regions, ms)
}

func checkRegions(rs []Region, ms []member) error {
	in := map[engine.NodeID]string{}
	for _, m := range ms {
		in[m.id] = ""
	}
	known := map[string]bool{}
	for i, r := range rs {
		if err := checkRegionName(r.Name); err != nil {
			return say.Errorf("region: %w", err)
		}
		switch {
		case known[r.Name]:
			return say.Errorf("region: %s already exists; choose another name", r.Name)
		case i == regionsMax:
			return say.Errorf("region: too many regions (limit %d)", regionsMax)
		}
		known[r.Name] = true
		for _, id := range r.Nodes {
			was, ok := in[id]
			switch {
			case !ok:
				return say.Errorf("region: unknown node %v", id)
			case was != "":
				return say.Errorf("region: %v is already in %s; a node can be in only one region", id, was)
			}
			in[id] = r.Name
		}
	}
	return nil
}

// checkRegionName validates a region name. It must not look like a node ID, and must be short enough to label a diagram.
func checkRegionName(s string) error {
	if _, err := engine.ParseID(s); err == nil {
		return say.Errorf("%s is a node ID; choose a name such as eu", s)
	}
	if s == "" || len(s) > regionNameMax || s[0] < 'a' || s[0] > 'z' || strings.Trim(s, "abcdefghijklmnopqrstuvwxyz0123456789-") != "" {
		return say.Errorf("expected a name of up to %d lowercase letters, digits and hyphens, such as eu, not %s", regionNameMax, engine.Quote(s))
	}
	return nil
}

// parseRegion parses the arguments of a region line.
func parseRegion(words []engine.Word) (Action, error) {
	if len(words) == 0 || words[0].Key != "" {
		return nil, say.Errorf("region: expected a name and nodes, such as region eu n1 n2")
	}
	a := Place{Region: words[0].Value}
	if err := checkRegionName(a.Region); err != nil {
		return nil, say.Errorf("column %d: region: %w", words[0].Column, err)
	}
	for _, w := range words[1:] {
		ids, err := engine.ParseIDs(w.Value)
		if w.Key != "" {
			err = say.Errorf("expected a node such as n1, not %s", w)
		}
		if err != nil {
			return nil, say.Errorf("column %d: region: %w", w.Column, err)
		}
		a.Nodes = append(a.Nodes, ids...)
	}
	return a, nil
}

func regionLine(name string, nodes []engine.NodeID) string {
	b := append([]byte("region "), name...)
	if len(nodes) > 0 {
		b = engine.AppendIDs(append(b, ' '), nodes, ' ')
	}
	return string(b)
}

func (a Region) do(w *World) error {
	return say.Errorf("cannot declare a region after the run has started")
}

func (a Place) do(w *World) error {
	to, err := w.region(a.Region)
	if err != nil {
		return err
	}
	if len(a.Nodes) == 0 {
		return say.Errorf("region: expected nodes to move to %s", a.Region)
	}
	for _, id := range a.Nodes {
		_, n, err := w.lookup(id)
		if err != nil {
			return err
		}
		if n.region == to {
			return say.Errorf("cannot move %v: it is already in %s", id, a.Region)
		}
	}
	for _, id := range a.Nodes {
		w.place(w.slot(id), to)
	}
	return nil
}
