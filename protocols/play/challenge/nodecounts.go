package challenge

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
)

// cluster is the keyword with which an attempt chooses its node counts, as in a scenario's first line.
const cluster = "cluster"

// checkRoleRange validates ROLE=MIN..MAX against the protocol's roles.
func checkRoleRange(p *engine.Protocol, w engine.Word) error {
	i := slices.IndexFunc(p.Roles, func(r engine.Role) bool { return r.Name == w.Key })
	if i < 0 {
		return say.Errorf("%s has no role %s", p.Name, engine.Quote(w.Key))
	}
	r := &p.Roles[i]
	least, most, _ := engine.CutRange(w.Value)
	from, err := number(least, r.Min, r.Max)
	if err == nil {
		_, err = number(most, from, r.Max)
	}
	if err != nil {
		return say.Errorf("%s: expected a range between %d and %d, such as %d..%d, not %s", w.Key, r.Min, r.Max, r.Min, r.Max, engine.Quote(w.Value))
	}
	return nil
}

// Chosen applies an attempt's `cluster ROLE=N…` lines. It returns the challenge with those node counts and the attempt's remaining
// lines. Errors are of type *scenario.Error.
func (c *Challenge) Chosen(attempt string) (with *Challenge, actions string, err error) {
	lines := strings.Split(attempt, "\n")
	var given []scenario.Given
	for i, line := range lines {
		words, err := engine.Words(strings.TrimRight(line, "\r"))
		if err != nil || len(words) == 0 || words[0].Key != "" || words[0].Value != cluster {
			continue
		}
		for _, w := range words[1:] {
			if err := c.Rules.checkNodeCount(w); err != nil {
				return nil, "", scenario.OnLine(i+1, err)
			}
			given = append(given, scenario.Given{Name: w.Key, Value: w.Value})
		}
		lines[i] = ""
	}
	if given == nil {
		return c, attempt, nil
	}
	with, err = begin(c.Start, c.Rules, given)
	return with, strings.Join(lines, "\n"), err
}

// checkNodeCount rejects a node count that the rules don't allow.
func (r *Rules) checkNodeCount(w engine.Word) error {
	for _, x := range r.With {
		for _, f := range x.Fields {
			if x.Command != cluster || f.Name != w.Key {
				continue
			}
			least, most, _ := engine.CutRange(f.Value)
			from, _ := number(least, 0, amountMax) // validated by Parse
			to, _ := number(most, 0, amountMax)
			if _, err := number(w.Value, from, to); err != nil {
				return say.Errorf("column %d: cluster: %s: %w", w.Column, w.Key, err)
			}
			return nil
		}
	}
	return say.Errorf("column %d: cluster: the rules do not allow choosing %s", w.Column, w)
}
