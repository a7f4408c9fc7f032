package convert

import (
	"quorumlab/protocols/engine"
	"quorumlab/wasm/internal/schema"
)

// Stage converts a scene. The result shares memory with it.
func Stage(s *engine.Scene) *schema.Stage {
	out := &schema.Stage{Cards: cards(s.Cards), Groups: Groups(s.Groups), Links: make([]schema.StageLink, len(s.Links)),
		Rows: s.Rows, Timers: s.Timers, Thumbnail: s.Thumbnail}
	for i, l := range s.Links {
		out.Links[i] = schema.StageLink{From: l.From, To: l.To, Kind: l.Kind, State: l.State, Label: engine.Plain(l.Label), Note: engine.Plain(l.Note), Both: l.Both}
	}
	for _, l := range s.Legends {
		out.Legend = append(out.Legend, schema.StageLegend{Sample: string(l.Sample), Text: engine.Plain(l.Text), Ink: l.Ink})
	}
	for _, w := range s.Phrases {
		out.Phrases = append(out.Phrases, schema.StagePhrase{Kind: w.Kind, Text: engine.Plain(w.Text), Refusal: engine.Plain(w.Refusal)})
	}
	for _, c := range s.Consoles {
		out.Consoles = append(out.Consoles, console(c))
	}
	return out
}

func cards(all []*engine.Card) []schema.Card {
	list := make([]schema.Card, len(all))
	for i, c := range all {
		out := &list[i]
		*out = schema.Card{ID: c.End, Title: engine.Plain(c.Title), Icon: string(c.Icon), Tier: c.Tier, Control: c.Control, Group: c.Group,
			Ink: c.Ink, Busy: c.Busy, Queued: c.Queued, Excluded: c.Excluded, Note: engine.Plain(c.Note), Style: c.Style, Named: c.IsNamed,
			Span: c.Span, Side: c.Side, Sends: c.Sends, Receives: c.Receives, Tokens: c.Tokens,
			Widgets: make([]schema.Widget, 0, len(c.Widgets)), Parts: cards(c.Parts)}
		for _, w := range c.Widgets {
			if w.Kind == engine.RowsWidget && w.Label == "tally" {
				out.Tally = schema.Map(w.Lines, line)
			} else {
				out.Widgets = append(out.Widgets, widget(w))
			}
		}
		if c.Badge != nil {
			out.Badge = new(chip(c.Badge))
		}
		if c.HasStatus {
			out.Status, out.Shape = &c.StatusText, c.StatusShape
		}
	}
	return list
}

// Groups converts a scene's groups.
func Groups(all []*engine.Group) []schema.Group {
	list := make([]schema.Group, len(all))
	for i, g := range all {
		list[i] = schema.Group{Name: g.Name, Note: engine.Plain(g.Note), Columns: g.Columns, Tiles: g.Tiles, Kind: g.Kind, Mark: g.Mark,
			Ring: g.Ring, Large: g.Large, Keys: schema.Map(g.Keys, ringKey)}
		if g.Selected.Name != "" {
			list[i].Selected, list[i].Replicas = new(ringKey(g.Selected)), IDs(g.Replicas)
		}
	}
	return list
}

func ringKey(k engine.KeyAt) schema.RingKey {
	return schema.RingKey{Name: engine.Plain(k.Name), At: k.At}
}

func widget(w *engine.Widget) schema.Widget {
	out := schema.Widget{Kind: w.Kind, Name: engine.Plain(w.Name), Text: engine.Plain(w.Text), Since: Since(w.Start), Label: engine.Plain(w.Label),
		Mark: w.Mark, Height: w.Height, Width: w.Width, Chars: w.Chars, Value: w.Value, Max: w.Max, Limit: w.Limit, Slots: w.Slots,
		Cycle: w.Cycle, Tall: w.Tall, Keep: w.Keep, Over: w.Over}
	for _, c := range w.Columns {
		out.Columns = append(out.Columns, schema.WidgetColumn(c))
	}
	for _, b := range w.Buckets {
		out.Buckets = append(out.Buckets, schema.WidgetBucket(b))
	}
	for _, e := range w.Edges {
		out.Edges = append(out.Edges, schema.WidgetEdge(e))
	}
	for i := range w.Totals {
		out.Totals = append(out.Totals, chip(&w.Totals[i]))
	}
	for _, a := range w.Arrows {
		out.Arrows = append(out.Arrows, schema.WidgetArrow(a))
	}
	for _, s := range w.Steps {
		out.Steps = append(out.Steps, schema.WidgetStep{Value: s.Value, Text: engine.Plain(s.Text), Label: engine.Plain(s.Label), Expected: s.Expected})
	}
	lines := w.Lines
	if w.Kind != engine.StatesWidget && len(lines) > w.Height {
		lines = lines[:max(0, w.Height)]
	}
	out.More, out.Lines = len(w.Lines)-len(lines), schema.Map(lines, line)
	return out
}

func chip(c *engine.Chip) schema.Chip {
	return schema.Chip{Text: engine.Plain(c.Text), Note: engine.Plain(c.Note), Icon: string(c.Icon), Style: c.Style, Mark: c.Mark, Epoch: c.Epoch, At: c.At}
}

func line(l *engine.Line) schema.StageLine {
	out := schema.StageLine{Name: l.Name, Role: engine.Plain(l.Role), Shape: l.Shape, Epoch: l.Epoch, Mark: l.Mark, Note: engine.Plain(l.Note),
		Tag: engine.Plain(l.Tag), Depth: l.Depth, Length: l.Length, Bar: UnlessNegative(l.Bar), Strong: l.Strong,
		Chips: schema.Map(l.Chips, chip), Cells: Cells(l.Cells, true), Gone: Cells(l.Gone, true)}
	for _, c := range l.Cursors {
		out.Cursors = append(out.Cursors, schema.LineCursor{Name: engine.Plain(c.Name), At: c.At})
	}
	return out
}

// Cells converts the cells of a row or a line. With short, it omits zero epochs and marks, because a curve has hundreds of cells.
func Cells(all []engine.Cell, short bool) []schema.Cell {
	list := make([]schema.Cell, len(all))
	for i := range all {
		c, out := &all[i], &list[i]
		out.Text, out.At = engine.Plain(c.Text), c.At
		if !short || c.Epoch != 0 {
			out.Epoch = &c.Epoch
		}
		if !short || c.Mark != "" {
			out.Mark = &c.Mark
		}
	}
	return list
}
