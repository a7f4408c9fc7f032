package enginetest

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// panelsHaveTheirWidgets checks that the panels and the stage's widgets agree. One scene is enough, because every scene
// of a run has the same widgets.
func (s *suite) panelsHaveTheirWidgets(f *findings, w *sim.World) {
	if !slices.ContainsFunc(s.p.Panels, func(p engine.Panel) bool { return p.Widget != "" }) {
		return
	}
	var cards []*engine.Card
	if scene := engine.DrawScene(s.p, w.Snapshot(nil)); scene != nil {
		cards = scene.Cards
	}
	widgets := map[string][]*engine.Widget{}
	if addWidgets(widgets, cards); len(widgets) == 0 {
		return // it reuses another protocol's nodes and panels without its stage, and the nodes still fill the rows
	}
	for _, p := range s.p.Panels {
		if p.Widget != "" {
			checkPanel(f, p, widgets[p.Name])
		}
	}
}

func checkPanel(f *findings, p engine.Panel, widgets []*engine.Widget) {
	suitable := suitableWidgets(p.Kind)
	other := slices.IndexFunc(widgets, func(w *engine.Widget) bool { return w.Kind != p.Widget })
	switch {
	case len(suitable) == 0:
		f.add("panel %s: no widget can fill a %s panel; remove Widget and use View.Row", p.Name, p.Kind)
	case !slices.Contains(suitable, p.Widget):
		f.add("panel %s: a %s widget cannot fill a %s panel: expected one of %q", p.Name, p.Widget, p.Kind, suitable)
	case len(widgets) == 0:
		f.add("panel %s: the stage has no %s widget whose Panel is %q", p.Name, p.Widget, p.Name)
	case other >= 0:
		f.add("panel %s: it names a %s widget, but the stage draws a %s widget", p.Name, p.Widget, widgets[other].Kind)
	case p.Widget == engine.GridWidget && slices.ContainsFunc(widgets, func(w *engine.Widget) bool { return w.Width == 0 }):
		f.add("panel %s: its grid is not numbered; draw it with Card.NumberedGrid", p.Name)
	}
}

// suitableWidgets returns the kinds of widgets that can fill a kind of panel.
func suitableWidgets(kind engine.PanelKind) []engine.WidgetKind {
	switch kind {
	case engine.LogPanel:
		return []engine.WidgetKind{engine.LogWidget, engine.GridWidget}
	case engine.TablePanel:
		return []engine.WidgetKind{engine.FactsWidget, engine.TableWidget, engine.BlocksWidget}
	case engine.QueuePanel:
		return []engine.WidgetKind{engine.QueueWidget}
	}
	return nil
}

// addWidgets collects the widgets that name a panel, on some cards and their parts.
func addWidgets(byPanel map[string][]*engine.Widget, cards []*engine.Card) {
	for _, c := range cards {
		addWidgets(byPanel, c.Parts)
		for _, w := range c.Widgets {
			if w.Panel != "" {
				byPanel[w.Panel] = append(byPanel[w.Panel], w)
			}
		}
	}
}
