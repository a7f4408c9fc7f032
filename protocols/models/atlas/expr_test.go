package atlas

import (
	"testing"

	"quorumlab/protocols/engine"
)

// sampleStore returns a store with the last of the three steps of the sample data in the :count documentation.
func sampleStore() *store {
	s := &store{Step: 60_000, Now: engine.Time(2 * engine.Minute)}
	for _, x := range []struct {
		name, app, node string
		value           Number
	}{
		{"ssCpuUser", "alerttest", "i-0123", noData}, {"ssCpuSystem", "alerttest", "i-0123", 5},
		{"ssCpuUser", "nccp", "i-0abc", 6}, {"ssCpuSystem", "nccp", "i-0abc", 8},
		{"numRequests", "nccp", "i-0abc", 4}, {"ssCpuUser", "api", "i-0456", 2},
	} {
		to := s.series(Tags{tagName: x.name, tagApp: x.app, tagNode: x.node}, true).at(0)
		if x.value != noData {
			*to = int64(x.value*one) * s.Step
		}
	}
	return s
}

func TestExpressionsEvaluateAsDocumented(t *testing.T) {
	for _, c := range []struct {
		expr Expr
		want string
	}{
		{"name,ssCpuUser,:eq,:count", "2"},
		{"name,ssCpuUser,:eq,:sum", "8"},
		{"name,ssCpuUser,:eq", "8"},
		{"name,ssCpuUser,:eq,:avg", "4"},
		{"name,ssCpuUser,:eq,:min", "2"},
		{"name,ssCpuUser,:eq,name,ssCpuSystem,:eq,:or,:max,(,name,),:by", "name=ssCpuSystem: 8, name=ssCpuUser: 6"},
		{"name,ssCpuUser,:eq,(,nf.app,),:by", "nf.app=alerttest: –, nf.app=api: 2, nf.app=nccp: 6"},
		{"name,ssCpuUser,:eq,nf.app,nccp,:eq,:and,:sum,5,:gt", "1"},
		{"name,ssCpuUser,:eq,nf.app,alerttest,:eq,:and,:sum,5,:lt", "0"},
		{"name,ssCpuUser,:eq,:sum,(,nf.app,),:by,3,:gt", "nf.app=alerttest: 0, nf.app=api: 0, nf.app=nccp: 1"},
		{"name,ssCpuUser,:eq,:sum,(,nf.app,nf.node,),:by,:count,(,nf.app,),:by", "nf.app=alerttest: –, nf.app=api: 1, nf.app=nccp: 1"},
		{"name,ssCpuUser,:eq,:sum,name,numRequests,:eq,:sum,:div", "2"},
		{"name,ssCpuUser,:eq,:sum,0,:div", "no data"},
		{"0,0,:div", "0"},
		{"1,3,:div", "0.33"},
		{"-2,0.5,:mul", "-1"},
		{"1,0,:or,1,0,:and,:or", "1"},
		{"name,nobody,:eq,:sum", "no data"},
		{"name,nobody,:eq,:sum,(,nf.node,),:by", "no time series"},
	} {
		lines, err := evaluate(c.expr, sampleStore())
		if err != nil {
			t.Errorf("%s: %v", c.expr, err)
		} else if got := engine.TextOf(queryResult(lines)); got != c.want {
			t.Errorf("%s: got %s, expected %s", c.expr, got, c.want)
		}
	}
}
