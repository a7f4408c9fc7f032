package challenge

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// partSeparator separates the parts of a serialized attempt. Neither rules nor actions can contain this line.
const partSeparator = "\n----\n"

// Tried serializes an attempt so that another worker can check it: the rules, the actions and the starting scenario.
func (c *Challenge) Tried(acts []sim.Placed) string {
	rules := c.Rules.source
	if from := c.Rules.From; from != nil && !c.Rules.saysFrom {
		rules += "\nfrom " + from.String() // a room stores the position separately from the rules
	}
	return strings.Join([]string{rules, actionLines(acts), c.Start.String()}, partSeparator)
}

func actionLines(acts []sim.Placed) string {
	lines := make([]string, len(acts))
	for i, a := range acts {
		lines[i] = "at " + a.At.String() + " " + sim.Line(a.Action)
	}
	return strings.Join(lines, "\n")
}

// Actions returns the attempt's actions as lines that [Challenge.Actions] reads.
func (t *Trial) Actions() string {
	return t.own.Start.Cluster.Protocol.System.Display(actionLines(t.acts))
}

// JudgeAttempt is [Challenge.Judge] for an attempt written as `at T[#k] ACTION` lines, with `cluster ROLE=N…` lines if the rules allow them.
func (c *Challenge) JudgeAttempt(text string) (*Trial, error) {
	c, text, err := c.Chosen(text)
	if err != nil {
		return nil, err
	}
	acts, err := c.Actions(text)
	if err != nil {
		return nil, err
	}
	return c.Judge(acts)
}

// ParseTried parses the output of [Challenge.Tried]. protocol looks up a protocol by name and returns nil if it is unknown.
func ParseTried(text string, protocol func(name string) *engine.Protocol) (*Challenge, []sim.Placed, error) {
	parts := strings.SplitN(text, partSeparator, 3)
	if len(parts) != 3 {
		return nil, nil, say.Errorf("expected rules, actions and a starting scenario, separated by ---- lines")
	}
	start, err := scenario.Parse(parts[2], protocol)
	if err != nil {
		return nil, nil, err
	}
	rules, err := Parse(start.Cluster.Protocol, parts[0])
	if err != nil {
		return nil, nil, err
	}
	c, err := New(start, rules)
	if err != nil {
		return nil, nil, err
	}
	acts, err := c.Actions(parts[1])
	return c, acts, err
}
