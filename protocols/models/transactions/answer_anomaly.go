package transactions

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/internal/prose"
	"quorumlab/protocols/models/transactions/internal/anomaly"
	"quorumlab/protocols/models/transactions/internal/db"
	"quorumlab/protocols/models/transactions/internal/sql"
)

func labelOf(found anomaly.Anomaly) string {
	if found.Kind&anomaly.WriteSkew != 0 {
		return "Write skew"
	}
	return "Anomaly"
}

func explainAnomaly(a *engine.Answer, s *server) {
	found, revealed := s.graph.Last, a.Past.Remembered(anomalyTopic).Last(nil)
	if found.Kind == 0 { // the server has restarted, and has kept only the count
		a.Conclude(engine.Broken, revealed.Text, "% committed before the server crashed", say.Count(s.graph.Total, "anomaly", "anomalies"))
		a.Explain("A restart doesn't undo committed transactions.")
		becauseSteps(a, a.Past.Remembered(commitTopic).Before(revealed), 1)
		a.Because(revealed, engine.AtName("graph"), "% ends, which reveals the anomaly", db.XID(revealed.N).String())
		a.Because(a.Past.Present(), engine.At(databaseID), "The server has recovered those commits from its log")
		return
	}
	var txns []db.XID
	for _, e := range found.Cycle {
		txns = append(txns, e.From, e.To)
	}
	order.Numbers(txns)
	txns = slices.Compact(txns)
	var names []string
	for _, x := range txns {
		names = append(names, x.String())
	}
	onCall := func(r db.Row) bool { return r.Value != 0 }
	if p := s.Params; found.Kind&anomaly.WriteSkew != 0 && p.Table == "doctors" && p.Tables == "" && !strings.Contains(found.Cycle[0].Key, "/") &&
		!slices.ContainsFunc(s.db.Committed(sql.Where{}), onCall) {
		a.Conclude(engine.Broken, labelOf(found), "% committed, and now no doctor is on call", prose.List(names))
		a.Explain("The rule is that one must stay on call. Each transaction alone keeps it, and they wrote different rows, so nothing conflicted.")
	} else {
		a.Conclude(engine.Broken, labelOf(found), "% caused an anomaly: %", prose.List(names), found.Title())
	}
	if found.Kind&(anomaly.G1a|anomaly.G1b) != 0 { // a dirty read needs no cycle
		a.Explain("%.", found.Witness())
	} else {
		a.Explain("Their dependencies form a cycle, so they are not conflict-serializable: %.", inWords(found))
	}
	for _, x := range txns[:min(len(txns), 2)] {
		if first := a.Past.Remembered(stepTopic).First(of(x)); len(txns) == 2 {
			a.Because(first, "", "%", first.Text)
		}
	}
	for _, x := range txns[:min(len(txns), 3)] {
		if commit := a.Past.Remembered(commitTopic).Last(of(x)); int64(x) != revealed.N {
			a.Because(commit, "", "%", commit.Text)
		}
	}
	if commit := a.Past.Remembered(commitTopic).Last(of(db.XID(revealed.N))); commit.Happened() && len(found.Cycle) > 1 {
		a.Because(revealed, engine.AtName("graph"), "%, which closes a cycle of dependencies", commit.Text)
	} else {
		a.Because(revealed, engine.AtName("graph"), "% ends, which reveals the anomaly", db.XID(revealed.N).String())
	}
}

// inWords spells out the dependencies of an anomaly, each with its label in the graph.
func inWords(found anomaly.Anomaly) string {
	var edges []string
	for _, e := range found.Cycle {
		who, verb, whose := e.To, "overwrote", e.From
		switch e.Dependency {
		case anomaly.WR:
			verb = "saw"
		case anomaly.RW:
			who, verb, whose = e.From, "missed", e.To
		}
		edges = append(edges, engine.Sprint("% % %'s write to row % (%)", who.String(), verb, whose.String(), e.Key, e.Dependency.String()))
	}
	return prose.List(edges)
}
