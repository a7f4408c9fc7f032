package bridge

import (
	"cmp"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/explain/story"
	"quorumlab/wasm/internal/schema"
)

// Of more a frame says how many there are, or names those that come next.
const (
	severalMax = 20 // operations of one client, timers of one kind at a node, and messages of one kind that come in masses
	flyingMax  = 5  // those messages, while the run is told in sums
)

func (s *session) Frame(r *schema.Request) (*schema.FrameResponse, error) {
	k, err := eventOf(r.Args, 0)
	if err != nil {
		return nil, err
	}
	w, err := s.rec.Seek(k)
	if err != nil {
		return nil, err
	}
	return &schema.FrameResponse{Frame: *s.frame(w)}, nil
}

// frame returns all that is shown of a world.
func (s *session) frame(w *sim.World) *schema.Frame {
	p := w.Protocol()
	ids := w.Global().IDs
	pictures := make([]engine.Picture, len(ids))
	for i := range ids {
		pictures[i] = w.Picture(i)
	}
	f := &schema.Frame{Event: w.Count(), T: w.Now(), At: s.rec.PositionOf(w.Count()).String(), Hash: convert.Hash(w.Hash())}
	f.Nodes = make([]schema.NodeFrame, 0, len(ids))
	for i := range ids {
		if st := w.NodeAt(i); st.Flags&sim.FlagRemoved == 0 {
			f.Nodes = append(f.Nodes, s.node(w, &st, &pictures[i]))
		}
	}
	f.Links, f.Regions, f.Wire, f.Challenge = linksOf(w), s.places(w, pictures), s.wire(w), s.standing(w)
	for _, r := range w.Rules() {
		f.Rules = append(f.Rules, sim.Line(r))
	}
	for i := range p.Panels {
		if p.Panels[i].Curves == nil {
			f.Panels = append(f.Panels, s.nodePanel(&p.Panels[i], ids, pictures))
		}
	}
	harms := w.AllHarms()
	f.Invariants = append(invariantsOf(w, harms), recordedChecks(p.Recorded, w.Count())...)
	if w.Promised() {
		f.Invariants = append(f.Invariants, *s.clients(w))
	} else if p.Model != nil {
		f.Measured = s.clients(w)
	}
	f.Score, f.Counters, f.Harm = scoreOf(story.ScoreOf(w.OpsSoFar())), countersOf(story.AnswerOf(w, harms)), harmOf(w, harms)
	s.addStage(f, w, harms)
	f.Judging, f.Ops = s.verdict.judge != nil, openOps(w.Ops())
	return f
}

func (s *session) wire(w *sim.World) (wire []schema.WireMessage) {
	several, bulk, most := map[string]int{}, s.summarizer(), severalMax
	if bulk != nil && bulk.sums(w.Now()) {
		most = flyingMax
	}
	for _, m := range w.InFlight() {
		if m.State == sim.Retransmitting { // the page has shown its transmission as lost
			continue
		}
		kind := engine.KindOf(m.Body)
		if several[kind]++; m.State != sim.Waiting && (several[kind] <= most || bulk == nil || !bulk.isBulk(int16(w.Table().Index(m.Body)))) {
			wire = append(wire, s.message(&m))
		}
	}
	return wire
}

func invariantsOf(w *sim.World, harms []sim.HarmCount) []schema.Invariant {
	states := w.Judge()
	differences := w.Differences(states, harms)
	list := make([]schema.Invariant, len(states), len(states)+1) // with room for linearizability
	for i, x := range states {
		out := &list[i]
		out.Name, out.Title, out.OK, out.Says, out.Because = x.Name, x.Title, x.Err == nil, x.Says, x.Because
		if x.Err != nil {
			out.Says = x.Err.Error()
		} else if x.Unchecked != "" {
			out.Says, out.Unjudged = x.Unchecked, true
		}
		for _, difference := range differences {
			if difference.Invariant == x.Name && difference.Why != "" {
				out.Differs = difference.Why
			}
		}
		if x.Event > 0 {
			out.Event = new(x.Event)
		}
	}
	return list
}

// openOps returns operations without an answer. Of a client that has many the first stands for all.
func openOps(ops []sim.Op) (open []schema.OpenOp) {
	of := map[engine.NodeID]int{} // how many a client has
	for i := range ops {
		if ops[i].Open() {
			of[ops[i].Client]++
		}
	}
	firsts := map[engine.NodeID]bool{}
	for i := range ops {
		o := &ops[i]
		if !o.Open() || firsts[o.Client] {
			continue
		}
		text := engine.Print(o.In)
		if n := of[o.Client]; n > severalMax {
			text, firsts[o.Client] = text+say.Sprintf(", and %d more", n-1), true
		}
		open = append(open, schema.OpenOp{Op: int(o.ID), Client: o.Client.String(), Text: text, Since: o.CallAt})
	}
	return open
}

func (s *session) node(w *sim.World, st *sim.NodeState, pic *engine.Picture) schema.NodeFrame {
	flags := st.Flags
	if pic.Locked {
		flags |= sim.FlagLocked
	}
	n := schema.NodeFrame{ID: st.ID.String(), Role: st.Role.Name, Outside: st.Role.Outside, Slowable: w.Slowable(st.Role), Status: pic.Status,
		Epoch: pic.Epoch, Tally: pic.Tally, Tier: pic.Tier, Place: pic.Place, Flags: flagWords(flags), Fields: make([][2]string, len(pic.Fields))}
	if len(pic.Places) > 0 {
		n.RingShare = &schema.RingShare{Places: pic.Places}
		for _, k := range pic.Keys {
			n.Keys = append(n.Keys, schema.StoredKey{Name: k.Name, At: k.At})
		}
	}
	for i, f := range pic.Fields {
		n.Fields[i] = [2]string{f.Name, engine.Plain(f.Value)}
	}
	if st.Engine != nil {
		n.Timers = timersOf(w, st.ID, pic)
	}
	for _, r := range pic.Rows {
		if kindOfPanel(w.Protocol(), r.Panel) == engine.LogPanel {
			n.Cells = convert.Cells(r.Cells, false)
			break
		}
	}
	for _, m := range st.Inbox {
		n.Inbox = append(n.Inbox, s.message(&m))
	}
	for _, c := range st.Role.Commands {
		n.Commands = append(n.Commands, engine.Hyphens(engine.KindOf(c)))
	}
	return n
}

// timersOf returns those that the node has armed, and, in place of one that only counts, the clocks inside the engine that
// it drives.
func timersOf(w *sim.World, id engine.NodeID, pic *engine.Picture) (timers []schema.TimerState) {
	several := map[string]int{}
	for _, t := range w.Timers(id) {
		if kind := t.Scope + engine.KindOf(t.Body); several[kind] == severalMax {
			continue // a crowd has one for each call
		} else {
			several[kind]++
		}
		driven, fire := false, t.Scope+engine.Print(t.Body)
		for _, c := range pic.Clocks {
			if t.Scope != c.Scope || c.By != t.Body {
				continue
			}
			driven = true
			set := t.Set - engine.Time(c.Elapsed)
			timers = append(timers, schema.TimerState{Name: c.Scope + c.Name, Set: set, Due: set + engine.Time(c.Total), Fire: fire, Waits: t.Waits})
		}
		if !driven {
			name := t.Scope + engine.Hyphens(engine.KindOf(t.Body))
			timers = append(timers, schema.TimerState{Name: name, Set: t.Set, Due: t.Due, Fire: fire, Waits: t.Waits})
		}
	}
	return timers
}

func (s *session) message(m *sim.Message) schema.WireMessage {
	return schema.WireMessage{ID: m.ID.String(), From: m.From.String(), To: m.To.String(), MessageLabel: s.kind(m.Body),
		Text: engine.TextOf(m.Body), Leaves: m.Leaves, Lands: m.Lands, State: string(m.State), Until: max(0, m.Until)}
}

func kindOfPanel(p *engine.Protocol, name string) engine.PanelKind {
	for i := range p.Panels {
		if p.Panels[i].Name == name {
			return p.Panels[i].Kind
		}
	}
	return ""
}

// nodePanel returns a panel that nodes fill.
func (s *session) nodePanel(p *engine.Panel, ids []engine.NodeID, pictures []engine.Picture) schema.Panel {
	rows := make([]schema.PanelRow, 0, len(ids))
	for i := range pictures {
		for _, r := range pictures[i].Rows {
			if r.Panel == p.Name {
				rows = append(rows, s.row(r, ids[i].String(), pictures[i].Epoch))
			}
		}
	}
	return panelOf(p, rows)
}

func panelOf(p *engine.Panel, rows []schema.PanelRow) schema.Panel {
	return schema.Panel{Name: p.Name, Kind: p.Kind, Legend: p.Legend, ZeroBased: p.ZeroBased, MixedUnits: p.MixedUnits, Every: p.Every, Rows: rows}
}

// row returns a row of a panel. node is whose it is, "" for nobody's.
func (s *session) row(r *engine.Row, node string, epoch int64) schema.PanelRow {
	name := s.script.Cluster.Protocol.Display(cmp.Or(r.Name, node)) // Plain would escape the ID of a recorded host
	return schema.PanelRow{Name: engine.Plain(name), Node: node, Epoch: epoch, Bar: r.Bar, Unit: r.Unit, Cells: convert.Cells(r.Cells, node == "")}
}
