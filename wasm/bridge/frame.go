package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/story"
)

// Of more a frame says how many there are, or names those that come next.
const (
	severalMax = 20 // operations of one client, timers of one kind at a node, and messages of one kind that come in masses
	flyingMax  = 5  // those messages, while the run is told in sums
)

// frame writes all that is shown of a world.
func (s *session) frame(d *doc, w *sim.World, at sim.Position) {
	p := w.Protocol()
	ids := w.Global().IDs
	pictures := make([]engine.Picture, len(ids))
	for i := range ids {
		pictures[i] = w.Picture(i)
	}
	d.object(func() {
		d.kint("event", int64(w.Count()))
		d.kint("t", int64(w.Now()))
		d.kstr("at", at.String())
		d.kstr("hash", hex64(w.Hash()))
		d.klist("nodes", func() {
			for i := range ids {
				if st := w.NodeAt(i); st.Flags&sim.FlagRemoved == 0 {
					s.node(d, w, &st, &pictures[i])
				}
			}
		})
		d.klist("links", func() {
			for _, l := range w.Links() {
				if !w.Usual(l) {
					d.link(l.From.String(), l.To.String(), string(l.State), l.Says)
				}
			}
			s.regions(d, w)
		})
		s.places(d, w, pictures)
		d.klist("wire", func() {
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
					s.message(d, &m)
				}
			}
		})
		var rules []string
		for _, r := range w.Rules() {
			rules = append(rules, sim.Line(r))
		}
		d.kstrings("rules", rules)
		s.standing(d, w)
		d.klist("panels", func() {
			for i := range p.Panels {
				if p.Panels[i].Curves == nil {
					d.panel(&p.Panels[i], ids, pictures)
				}
			}
		})
		harms, states := w.AllHarms(), w.Judge()
		differences := w.Differences(states, harms)
		d.klist("invariants", func() {
			for _, x := range states {
				d.object(func() {
					d.kstr("name", x.Name)
					d.kstr("title", x.Title)
					d.kbool("ok", x.Err == nil)
					says := x.Says
					if x.Err != nil {
						says = x.Err.Error()
					} else if x.Unchecked != "" {
						says = x.Unchecked
						d.kbool("unjudged", true)
					}
					d.kstr("says", says)
					d.kopt("because", x.Because)
					for _, difference := range differences {
						if difference.Invariant == x.Name {
							d.kopt("differs", difference.Why)
						}
					}
					if x.Event > 0 {
						d.kint("event", int64(x.Event))
					}
				})
			}
			d.recordedChecks(p.Recorded, w.Count())
			if w.Promised() {
				s.clients(d, w)
			}
		})
		if p.Model != nil && !w.Promised() {
			d.key("measured")
			s.clients(d, w)
		}
		d.score(story.ScoreOf(w.OpsSoFar()))
		d.counters(story.AnswerOf(w, harms))
		d.harm(w, harms)
		d.stage(w, harms)
		if s.verdict.judge != nil {
			d.kbool("judging", true)
		}
		d.klist("ops", func() { d.openOps(w.Ops()) })
	})
}

// openOps writes operations without an answer. Of a client that has many the first stands for all.
func (d *doc) openOps(ops []sim.Op) {
	type waiting struct {
		first *sim.Op
		more  int
	}
	var all []waiting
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
		w := waiting{first: o}
		if n := of[o.Client]; n > severalMax {
			w.more, firsts[o.Client] = n-1, true
		}
		all = append(all, w)
	}
	for _, x := range all {
		d.object(func() {
			d.kint("op", int64(x.first.ID))
			d.kstr("client", x.first.Client.String())
			text := engine.Print(x.first.In)
			if x.more > 0 {
				text += say.Sprintf(", and %d more", x.more)
			}
			d.kstr("text", text)
			d.kint("since", int64(x.first.CallAt))
		})
	}
}

func (s *session) node(d *doc, w *sim.World, st *sim.NodeState, pic *engine.Picture) {
	flags := st.Flags
	if pic.Locked {
		flags |= sim.FlagLocked
	}
	d.object(func() {
		d.kstr("id", st.ID.String())
		d.kstr("role", st.Role.Name)
		d.kbool("outside", st.Role.Outside)
		d.kstr("status", pic.Status)
		d.kint("epoch", pic.Epoch)
		d.kstr("tally", pic.Tally)
		d.kint("tier", int64(pic.Tier))
		d.kint("place", int64(pic.Place))
		if len(pic.Places) > 0 {
			d.onRing(pic)
		}
		d.kstrings("flags", flagWords(flags))
		d.klist("fields", func() {
			for _, f := range pic.Fields {
				d.list(func() {
					d.str(f.Name)
					d.str(engine.Plain(f.Value))
				})
			}
		})
		d.klist("timers", func() {
			if st.Engine != nil {
				s.timers(d, w, st.ID, pic)
			}
		})
		d.klist("cells", func() {
			for _, r := range pic.Rows {
				if kindOfPanel(w.Protocol(), r.Panel) == engine.LogPanel {
					d.cells(r.Cells, false)
					break
				}
			}
		})
		d.klist("inbox", func() {
			for _, m := range st.Inbox {
				s.message(d, &m)
			}
		})
		var commands []string
		for _, c := range st.Role.Commands {
			commands = append(commands, engine.Hyphens(engine.KindOf(c)))
		}
		d.kstrings("commands", commands)
	})
}

// onRing writes where a node's places are on the ring of keys, and the keys that it has.
func (d *doc) onRing(pic *engine.Picture) {
	d.klist("places", func() {
		for _, at := range pic.Places {
			d.int(int64(at))
		}
	})
	d.klist("keys", func() {
		for _, k := range pic.Keys {
			d.list(func() {
				d.str(k.Name)
				d.int(int64(k.At))
			})
		}
	})
}

// timers writes those that the node has armed, and, in place of one that only counts, the clocks inside the engine that
// it drives.
func (s *session) timers(d *doc, w *sim.World, id engine.NodeID, pic *engine.Picture) {
	several := map[string]int{}
	for _, t := range w.Timers(id) {
		if kind := t.Scope + engine.KindOf(t.Body); several[kind] == severalMax {
			continue // a crowd has one for each call
		} else {
			several[kind]++
		}
		driven := false
		for _, c := range pic.Clocks {
			if t.Scope != c.Scope || c.By != t.Body {
				continue
			}
			driven = true
			d.object(func() {
				d.kstr("name", c.Scope+c.Name)
				d.kint("set", int64(t.Set)-int64(c.Elapsed))
				d.kint("due", int64(t.Set)+int64(c.Total-c.Elapsed))
				d.kstr("fire", t.Scope+engine.Print(t.Body))
				d.kbool("waits", t.Waits)
			})
		}
		if driven {
			continue
		}
		d.object(func() {
			d.kstr("name", t.Scope+engine.Hyphens(engine.KindOf(t.Body)))
			d.kint("set", int64(t.Set))
			d.kint("due", int64(t.Due))
			d.kstr("fire", t.Scope+engine.Print(t.Body))
			d.kbool("waits", t.Waits)
		})
	}
}

func (s *session) message(d *doc, m *sim.Message) {
	d.object(func() {
		d.kstr("m", m.ID.String())
		d.kstr("from", m.From.String())
		d.kstr("to", m.To.String())
		s.kind(d, m.Body)
		d.kstr("text", engine.TextOf(m.Body))
		d.kint("leaves", int64(m.Leaves))
		d.kint("lands", int64(m.Lands))
		d.kstr("state", string(m.State))
		if m.Until > 0 {
			d.kint("until", int64(m.Until))
		}
	})
}

func kindOfPanel(p *engine.Protocol, name string) engine.PanelKind {
	for i := range p.Panels {
		if p.Panels[i].Name == name {
			return p.Panels[i].Kind
		}
	}
	return ""
}

// panel writes a panel that nodes fill.
func (d *doc) panel(p *engine.Panel, ids []engine.NodeID, pictures []engine.Picture) {
	d.panelOf(p, func() {
		for i := range pictures {
			for _, r := range pictures[i].Rows {
				if r.Panel == p.Name {
					d.row(r, ids[i].String(), pictures[i].Epoch)
				}
			}
		}
	})
}

func (d *doc) panelOf(p *engine.Panel, rows func()) {
	d.object(func() {
		d.kstr("name", p.Name)
		d.kstr("kind", string(p.Kind))
		d.kstr("legend", p.Legend)
		d.ktrue("zeroBased", p.ZeroBased)
		d.ktrue("mixedUnits", p.MixedUnits)
		if p.Every > 0 {
			d.kint("every", int64(p.Every))
		}
		d.klist("rows", rows)
	})
}

// row writes a row of a panel. node is whose it is, "" for nobody's.
func (d *doc) row(r *engine.Row, node string, epoch int64) {
	d.object(func() {
		name := r.Name
		if name == "" {
			name = node
		}
		d.kstr("name", engine.Plain(d.protocol.Display(name))) // Plain would escape the ID of a recorded host
		d.kstr("node", node)
		d.kint("epoch", epoch)
		d.kint("bar", int64(r.Bar))
		d.kopt("unit", r.Unit)
		d.klist("cells", func() { d.cells(r.Cells, node == "") })
	})
}

// cells writes them, or of each no more than there is to say: a curve has hundreds, and is told anew as it grows.
func (d *doc) cells(cs []engine.Cell, short bool) {
	for _, c := range cs {
		d.object(func() {
			d.kstr("text", engine.Plain(c.Text))
			if !short || c.Epoch != 0 {
				d.kint("epoch", c.Epoch)
			}
			if !short || c.Mark != "" {
				d.kstr("mark", string(c.Mark))
			}
			d.kint("at", int64(c.At))
		})
	}
}
