package multileader

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
)

const (
	panelValues   = "values"
	panelVersions = "versions"
)

func panels() []engine.Panel {
	return []engine.Panel{
		{Name: panelValues, Kind: engine.TablePanel, OnStage: true, Legend: "each leader’s values; filled: acknowledged by all other leaders; in doubt: one of several siblings"},
		{Name: panelVersions, Kind: engine.TablePanel, Legend: "metadata used to merge: timestamps, version vectors, add tags or per-leader counts"},
	}
}

func statuses() []engine.Status {
	return []engine.Status{
		{Name: "leader", Shape: engine.Circle, Means: "accepts writes and replicates them asynchronously", AtOnce: true},
		{Name: "idle", Shape: engine.Pill, Means: "a client with no request in flight", AtOnce: true},
		{Name: "waiting", Shape: engine.Pill, Means: "a client waiting for a response", AtOnce: true},
	}
}

func kinds() []engine.Kind {
	return []engine.Kind{
		{Name: "Ask", Intent: engine.Ask, Means: "a client’s request", Bulk: true},
		{Name: "Answer", Intent: engine.Yes, Means: "the leader’s response", Bulk: true},
		{Name: "State", Intent: engine.Data, Means: "the full state of each changed key"},
		{Name: "Seen", Intent: engine.Ack, Means: "acknowledges that the state was merged"},
	}
}

// maxRows is how many keys are shown per leader.
const maxRows = 12

// View shows a leader and its data.
func (n *leader) View(v *engine.View) {
	v.Status("leader")
	behind := len(n.pending)
	if behind > 0 {
		v.Tally("% pending", behind)
	}
	if v.Brief() {
		return
	}
	v.Field("keys", len(n.objects))
	v.Field("keys awaiting replication", behind)
	for _, o := range n.objects[:min(maxRows, len(n.objects))] {
		o.view(v, n.ID.String()+" "+o.Key)
	}
	if more := len(n.objects) - maxRows; more > 0 {
		row := v.Row(panelValues)
		row.Cell("and "+say.Count(more, "more key", "more keys"), 0, engine.Unmarked)
	}
}

// view adds an object's rows to the panels.
func (o *entry) view(v *engine.View, name string) {
	row, mark := v.Row(panelValues), engine.Unmarked
	row.Name = engine.Plain(name)
	if o.Unacked == 0 {
		mark = engine.Committed
	}
	for _, value := range o.values() {
		if len(o.values()) > 1 {
			mark = engine.Doubtful
		}
		row.Cell(value, 0, mark)
	}
	for _, item := range o.items() {
		row.Cell(item, 0, mark)
	}
	if o.hasCounter() {
		row.Cell(strconv.Itoa(o.Counter.Value()), 0, mark)
	}
	o.viewVersions(v, name)
}

// viewVersions shows the metadata that is used to merge the object.
func (o *entry) viewVersions(v *engine.View, name string) {
	row := v.Row(panelVersions)
	row.Name = engine.Plain(name)
	cell := func(label, version string) { row.Cell(label+" "+version, 0, engine.Unmarked) }
	for _, w := range append(o.Siblings[:len(o.Siblings):len(o.Siblings)], o.Lists...) {
		cell(formatValues(w.Values), w.Seen.String())
	}
	if w := &o.Last.Write; w.Name.N > 0 {
		cell(formatValues(w.Values), o.Last.Stamp.String())
	}
	for _, c := range o.Stamped {
		if c.Removed {
			c.Item += " removed"
		}
		cell(c.Item, c.Stamp.String())
	}
	for _, t := range o.Observed.Tags {
		cell(t.Item, t.Name.String())
	}
	for _, p := range o.Counter.Up {
		cell(p.At.String(), "+"+strconv.Itoa(p.N))
	}
	for _, p := range o.Counter.Down {
		cell(p.At.String(), "−"+strconv.Itoa(p.N))
	}
}

// View shows a client.
func (c *client) View(v *engine.View) {
	v.Status("idle")
	if c.open {
		v.Status("waiting")
		v.Tally("%", key(c.command))
	}
	v.Field("leader", c.leader())
	v.Field("operations", lives.Count(c.no))
}
