package scenario

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// Override returns the whole script with some settings of its cluster line replaced, however either side spells them.
// settings is as for [Cluster.ParseSettings]. Of two values for one setting, the later one counts.
//
// If the script is its protocol's sandbox, its lines leave out the nodes that a smaller cluster lacks. The error, if
// any, is an *Error.
func (s *Script) Override(settings string) (*Script, error) {
	if s.Cluster.Protocol.Recorded != nil {
		return nil, placed(0, sim.ErrReadOnly)
	}
	words, err := s.Cluster.ParseSettings(settings)
	if err != nil {
		return nil, unplaced(err)
	}
	changed, err := s.override(words)
	if err != nil {
		return nil, s.explainRange(words, err)
	}
	return changed, nil
}

func (s *Script) override(words []engine.Word) (*Script, error) {
	other := *s
	// Resets come first, so that "nodes=5 broker=" keeps the new count.
	for _, w := range words {
		if isReset(w) {
			other.Cluster.reset(w.Key)
		}
	}
	for _, w := range slices.DeleteFunc(slices.Clone(words), isReset) {
		if err := other.Cluster.merge([]engine.Word{w}); err != nil {
			return nil, unplaced(s.Cluster.explainBounds(w, s.Cluster.explainCount(w, err)))
		}
	}
	changed, err := Parse(other.String(), s.Cluster.lookup)
	if err != nil {
		return nil, other.Cluster.explainRegions(err)
	}
	return changed.fitSandbox()
}

// unplaced returns an error without a line or a column, for one that is not about the scenario's text.
func unplaced(err error) *Error { return &Error{Text: placed(0, err).Text} }

func isReset(w engine.Word) bool { return w.Key != "" && w.Value == "" && !w.Quoted }

// reset removes a setting from Given, if it is there.
func (c *Cluster) reset(key string) {
	key = countKey(c.Protocol, c.declaredKey(key))
	c.Given = slices.DeleteFunc(slices.Clone(c.Given), func(g Given) bool { return countKey(c.Protocol, g.Name) == key })
}

// declaredKey returns the declared spelling of a key of the cluster line, or "" if there is no such key.
func (c *Cluster) declaredKey(key string) string {
	p := clusterParser{cluster: c}
	if p.describe() != nil {
		return "" // parsing the cluster line reports that
	}
	keys := p.keys()
	if i := engine.FieldIndex(keys, key); i >= 0 {
		return keys[i].Name
	}
	return ""
}

// explainCount adds what can be changed instead to the error for nodes=N, if the protocol has no such count to change.
func (c *Cluster) explainCount(w engine.Word, err error) error {
	if w.Key != "nodes" || c.countedRole('n') != nil {
		return err
	}
	var others []string
	for i := range c.Protocol.Roles {
		if r := &c.Protocol.Roles[i]; r == c.countedRole(r.Letter) {
			others = append(others, r.Name+"=")
		}
	}
	for _, control := range c.controls() {
		if !slices.Contains(others, control.Param+"=") {
			others = append(others, control.Param+"=")
		}
	}
	if len(others) == 0 {
		return err
	}
	return say.Errorf("nodes: %s has a fixed number of servers; its settings include %s", c.Protocol.Name, strings.Join(others, ", "))
}

// countedRole returns the role whose count sets the number of nodes with a letter, or nil if that number is fixed.
func (c *Cluster) countedRole(letter byte) *engine.Role {
	p := clusterParser{cluster: c}
	if _, last := p.sharing(letter); last != nil && last.Min < last.Max {
		return last
	}
	return nil
}
