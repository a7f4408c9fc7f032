package bridge

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/phrase"
	"quorumlab/wasm/internal/staged"
)

// stage writes the protocol's scene, if it has one.
func (d *doc) stage(w *sim.World, harms []sim.HarmCount) {
	s, mapped := staged.Draw(w, harms)
	if mapped && w.Protocol().System != nil {
		each(d, "boxes", s.Groups, (*doc).group)
	}
	if s == nil || mapped {
		return
	}
	d.key("stage")
	d.scene(s)
	names := phrase.Names{}
	if names.AddFrom(s); len(names) > 0 && w.Protocol().System == nil && w.Protocol().Recorded == nil { // their IDs are sent as their names
		d.key("names")
		d.object(func() {
			for _, c := range s.Cards {
				d.kopt(string(c.End), names[string(c.End)])
			}
		})
	}
}

// An Encoder is a value of a response that writes itself.
type Encoder struct{ encode func(*doc) }

// StageOf encodes a scene as the stage of a frame.
func StageOf(s *engine.Scene) Encoder { return Encoder{func(d *doc) { d.scene(s) }} }

func (d *doc) scene(s *engine.Scene) {
	d.open('{')
	d.cards("cards", s.Cards)
	each(d, "groups", s.Groups, (*doc).group)
	each(d, "links", s.Links, func(d *doc, l *engine.Link) {
		d.kstr("from", string(l.From))
		d.kstr("to", string(l.To))
		d.kstr("kind", string(l.Kind))
		d.kopt("state", string(l.State))
		d.ktext("label", l.Label)
		d.ktext("note", l.Note)
		d.ktrue("both", l.Both)
	})
	each(d, "legend", s.Legends, func(d *doc, l *engine.Legend) {
		d.kstr("sample", string(l.Sample))
		d.ktext("text", l.Text)
		d.knonzero("ink", l.Ink)
	})
	each(d, "consoles", s.Consoles, (*doc).console)
	d.ktrue("rows", s.Rows)
	texts(d, "timers", s.Timers)
	d.klist("thumbnail", func() {
		for _, e := range s.Thumbnail {
			d.str(string(e))
		}
	})
	d.close('}')
}

// each writes a list of objects, unless it is empty.
func each[T any](d *doc, key string, items []T, members func(*doc, T)) {
	if len(items) == 0 {
		return
	}
	d.key(key)
	d.open('[')
	for _, item := range items {
		d.open('{')
		members(d, item)
		d.close('}')
	}
	d.close(']')
}

// texts writes a list of strings, unless it is empty.
func texts[T ~string](d *doc, key string, items []T) {
	if len(items) > 0 {
		d.klist(key, func() {
			for _, item := range items {
				d.str(string(item))
			}
		})
	}
}

func (d *doc) ktext(key, text string) { d.kopt(key, engine.Plain(text)) }

func (d *doc) knonzero(key string, n int) {
	if n != 0 {
		d.kint(key, int64(n))
	}
}

func (d *doc) ktrue(key string, on bool) {
	if on {
		d.kbool(key, true)
	}
}

func (d *doc) cards(key string, cards []*engine.Card) {
	each(d, key, cards, func(d *doc, c *engine.Card) {
		d.kstr("id", string(c.End))
		d.kstr("title", engine.Plain(c.Title))
		d.kstr("icon", string(c.Icon))
		d.kint("tier", int64(c.Tier))
		d.ktrue("control", c.Control)
		d.kopt("group", c.Group)
		d.knonzero("ink", c.Ink)
		d.knonzero("busy", c.Busy)
		d.knonzero("queued", c.Queued)
		d.ktrue("excluded", c.Excluded)
		d.ktext("note", c.Note)
		d.kopt("style", string(c.Style))
		d.ktrue("named", c.IsNamed)
		d.knonzero("span", c.Span)
		d.ktrue("side", c.Side)
		texts(d, "sends", c.Sends)
		texts(d, "receives", c.Receives)
		if c.Badge != nil {
			d.key("badge")
			d.object(func() { d.chip(c.Badge) })
		}
		if c.HasStatus {
			d.kstr("status", c.StatusText)
			d.kopt("shape", string(c.StatusShape))
		}
		if len(c.Tokens) > 0 {
			d.klist("tokens", func() {
				for _, at := range c.Tokens {
					d.int(int64(at))
				}
			})
		}
		each(d, "widgets", c.Widgets, (*doc).widget)
		d.cards("parts", c.Parts)
	})
}

func (d *doc) group(g *engine.Group) {
	d.kstr("name", g.Name)
	d.ktext("note", g.Note)
	d.knonzero("columns", g.Columns)
	d.ktrue("tiles", g.Tiles)
	d.kopt("kind", g.Kind)
	d.kopt("mark", string(g.Mark))
	d.ktrue("ring", g.Ring)
	d.ktrue("large", g.Large)
	each(d, "keys", g.Keys, (*doc).ringKey)
	if g.Selected.Name != "" {
		d.key("selected")
		d.object(func() { d.ringKey(g.Selected) })
		d.klist("replicas", func() {
			for _, id := range g.Replicas {
				d.str(id.String())
			}
		})
	}
}

func (d *doc) ringKey(k engine.KeyAt) {
	d.ktext("name", k.Name)
	d.kint("at", int64(k.At))
}

func (d *doc) widget(w *engine.Widget) {
	d.kstr("kind", string(w.Kind))
	d.ktext("name", w.Name)
	d.ktext("text", w.Text)
	d.ksince(w.Start)
	d.ktext("label", w.Label)
	d.kopt("mark", string(w.Mark))
	d.knonzero("height", w.Height)
	d.knonzero("width", w.Width)
	d.knonzero("chars", w.Chars)
	d.knonzero("value", w.Value)
	d.knonzero("max", w.Max)
	d.knonzero("limit", w.Limit)
	d.ktrue("slots", w.Slots)
	each(d, "columns", w.Columns, func(d *doc, c engine.Column) {
		d.kstr("name", c.Name)
		d.kint("chars", int64(c.Chars))
	})
	each(d, "buckets", w.Buckets, func(d *doc, b engine.Bucket) {
		d.kint("succeeded", int64(b.Succeeded))
		d.kint("failed", int64(b.Failed))
	})
	each(d, "edges", w.Edges, func(d *doc, e engine.Edge) {
		d.kint("from", int64(e.From))
		d.kint("to", int64(e.To))
		d.kstr("label", e.Label)
	})
	if len(w.Cycle) > 0 {
		d.klist("cycle", func() {
			for _, edge := range w.Cycle {
				d.int(int64(edge))
			}
		})
	}
	d.ktrue("tall", w.Tall)
	d.knonzero("keep", w.Keep)
	texts(d, "over", w.Over)
	each(d, "totals", w.Totals, func(d *doc, c engine.Chip) { d.chip(&c) })
	each(d, "arrows", w.Arrows, func(d *doc, a engine.Arrow) {
		d.kint("fromLine", int64(a.FromLine))
		d.kint("fromColumn", int64(a.FromColumn))
		d.kint("toLine", int64(a.ToLine))
		d.kint("toColumn", int64(a.ToColumn))
		d.kopt("mark", string(a.Mark))
	})
	each(d, "steps", w.Steps, func(d *doc, s engine.Step) {
		d.kint("value", int64(s.Value))
		d.ktext("text", s.Text)
		d.ktext("label", s.Label)
		d.ktrue("expected", s.Expected)
	})
	lines := w.Lines
	if w.Kind != engine.StatesWidget && len(lines) > w.Height {
		lines = lines[:max(0, w.Height)]
		d.kint("more", int64(len(w.Lines)-len(lines)))
	}
	each(d, "lines", lines, (*doc).line)
}

func (d *doc) chip(c *engine.Chip) {
	d.kstr("text", engine.Plain(c.Text))
	d.ktext("note", c.Note)
	d.kopt("icon", string(c.Icon))
	d.kopt("style", string(c.Style))
	d.kopt("mark", string(c.Mark))
	d.knonzero("epoch", int(c.Epoch))
	d.knonzero("at", c.At)
}

func (d *doc) line(l *engine.Line) {
	d.kopt("name", l.Name)
	d.ktext("role", l.Role)
	d.kopt("shape", string(l.Shape))
	d.knonzero("epoch", int(l.Epoch))
	d.kopt("mark", string(l.Mark))
	d.ktext("note", l.Note)
	d.ktext("tag", l.Tag)
	d.knonzero("depth", l.Depth)
	d.knonzero("length", l.Length)
	if l.Bar >= 0 {
		d.kint("bar", int64(l.Bar))
	}
	each(d, "cursors", l.Cursors, func(d *doc, c engine.Cursor) {
		d.kstr("name", engine.Plain(c.Name))
		d.kint("at", int64(c.At))
	})
	d.ktrue("strong", l.Strong)
	each(d, "chips", l.Chips, (*doc).chip)
	d.klist("cells", func() { d.cells(l.Cells, true) })
	if len(l.Gone) > 0 {
		d.klist("gone", func() { d.cells(l.Gone, true) })
	}
}
