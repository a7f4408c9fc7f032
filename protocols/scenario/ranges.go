package scenario

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// countsTried limits the search for the smallest cluster that a script allows.
const countsTried = 64

// explainBounds adds a setting's whole range to an error that names only one of its bounds.
func (c *Cluster) explainBounds(w engine.Word, err error) error {
	p := clusterParser{cluster: c}
	if p.describe() != nil {
		return err
	}
	f := field(p.keys(), c.declaredKey(w.Key))
	if f == nil || f.Min == "" || f.Max == "" || !strings.Contains(err.Error(), "expected at ") {
		return err
	}
	return say.Errorf("%w; the range is %s to %s", err, f.Min, f.Max)
}

// explainRange replaces the error of an override with the counts that would work, if one of its counts is outside them.
// That range can be narrower than the protocol's, because the script's regions and workload need their nodes.
func (s *Script) explainRange(words []engine.Word, err error) error {
	for i, w := range words {
		given, notNumber := strconv.Atoi(w.Value)
		least, most, isCount := s.Cluster.countRange(s.Cluster.declaredKey(w.Key))
		if notNumber != nil || !isCount {
			continue
		}
		fewest, found := s.fewestNodes(words, i, least, most)
		switch allowed := engine.HowMany(fewest, most); {
		case !found:
		case given < least || given > most:
			return errorAt(0, 0, "%s: expected %s, not %d", w.Key, allowed, given)
		case given < fewest:
			return errorAt(0, 0, "%s: expected %s, not %d; the scenario's regions or workload need that many", w.Key, allowed, given)
		}
	}
	return err
}

// fewestNodes returns the lowest value of words[i], from least to most, with which the override works.
func (s *Script) fewestNodes(words []engine.Word, i, least, most int) (n int, found bool) {
	tried := slices.Clone(words)
	for n := least; n <= min(most, least+countsTried); n++ {
		tried[i].Value = strconv.Itoa(n)
		if _, err := s.override(tried); err == nil {
			return n, true
		}
	}
	return 0, false
}

// countRange returns the protocol's limits for a key that sets a number of nodes.
func (c *Cluster) countRange(key string) (least, most int, ok bool) {
	p := clusterParser{cluster: c}
	if first, last := p.sharing('n'); key == "nodes" && last != nil {
		return first + last.Min, first + last.Max, last.Min < last.Max
	}
	for i := range c.Protocol.Roles {
		if r := &c.Protocol.Roles[i]; r.Name == key {
			return r.Min, r.Max, r == c.countedRole(r.Letter)
		}
	}
	return 0, 0, false
}
