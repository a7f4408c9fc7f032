package enginetest

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
)

func TestAPanelNeedsASuitableWidgetOnTheStage(t *testing.T) {
	const missing = `panel data: the stage has no log widget whose Panel is "data"`
	log := func(c *engine.Card) { c.Part("disk", "Disk", "", 0).Log(1, "index").Panel = "data" }
	for _, c := range []struct {
		kind   engine.PanelKind
		widget engine.WidgetKind
		draw   func(*engine.Card)
		want   string
	}{
		{engine.LogPanel, engine.LogWidget, log, ""},
		{engine.LogPanel, engine.LogWidget, nil, ""},
		{engine.LogPanel, engine.LogWidget, func(c *engine.Card) { c.Log(1, "index") }, ""},
		{engine.LogPanel, engine.LogWidget, func(c *engine.Card) { c.Log(1, "index").Panel = "date" }, missing},
		{engine.LogPanel, engine.GridWidget, log, "panel data: it names a grid widget, but the stage draws a log widget"},
		{engine.LogPanel, engine.GridWidget, func(c *engine.Card) { c.Grid(1).Panel = "data" },
			"panel data: its grid is not numbered; draw it with Card.NumberedGrid"},
		{engine.QueuePanel, engine.LogWidget, log, `panel data: a log widget cannot fill a queue panel: expected one of ["queue"]`},
		{engine.LedgerPanel, engine.LogWidget, log, "panel data: no widget can fill a ledger panel; remove Widget and use View.Row"},
	} {
		p := votes("")
		p.Panels = []engine.Panel{{Name: "data", Kind: c.kind, Widget: c.widget}}
		if c.draw != nil {
			p.Stage = func(s *engine.Scene) { c.draw(s.Card(s.IDs[0], "Server", engine.ServerIcon, 0)) }
		}
		if got := strings.Join(examine(p, "declaration", 1), "\n"); got != c.want {
			t.Errorf("a %s panel with a %s widget: got %q, want %q", c.kind, c.widget, got, c.want)
		}
	}
}
