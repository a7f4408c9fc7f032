package atlas

import (
	"strings"
	"testing"

	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster atlas instance=13", "line 1, column 15: cluster: "},
		{"cluster atlas step=60", "line 1, column 15: cluster: step: expected a duration such as 50ms or 3s, not"},
		{"cluster atlas rollup=zone", "line 1, column 15: cluster: rollup: expected one of none, node or averages, not zone"},
		{"cluster atlas\ncommand a1 graph", "line 2"},
		{"cluster atlas\ncommand a1 graph name,ssCpuUser,:eq,:total", "line 2, column 18: command: graph: expr: character 20: :total: expected one of :eq, "},
		{"cluster atlas\ncommand a1 graph nf.nod,i1,:eq", "character 11: :eq: expected one of name, nf.app, "},
		{"cluster atlas\ncommand a1 graph name,:eq", "character 6: :eq: expected a string, but the stack is empty"},
		{"cluster atlas\ncommand a1 graph (,nf.node", "unclosed list: add ) after the last ("},
		{"cluster atlas\ncommand a1 graph ssCpuUser,(,nf.node,),:by", "character 23: :by: expected a time series on the stack, not a string"},
		{"cluster atlas\ncommand a1 graph name,ssCpuUser,:eq,80", "the expression must leave 1 time series on the stack, but leaves 2 items"},
		{"cluster atlas\ncommand a1 graph ssCpuUser", "expected a time series or a number, not ssCpuUser"},
		{"cluster atlas\ncommand a1 graph 1,61,:rolling-count", "expected a window of 1 to 60 steps, not 61"},
		{"cluster atlas\ncommand a1 graph name,x,:eq,(,101,),:percentiles", "expected percentiles from 0 to 100, not 101"},
		{"cluster atlas\ncommand e1 rule " + strings.Repeat("1,", 251), "an expression can have at most 500 characters, but this one has 502"},
		{"cluster atlas\nexpect value name,x,:is = 0", "line 2, column 14: "},
	} {
		if _, err := scenario.Parse(c.text, scenariotest.Only(&Protocol)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%.80q: expected %q, got %v", c.text, c.want, err)
		}
	}
}
