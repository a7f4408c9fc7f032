package lessontest

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/server/lesson"
)

// clientCounters are what a figure shows for a protocol that declares no counters.
var clientCounters = []string{"Acknowledged", "Failed", "Lost", "Duplicated", "Stale reads", "p99 latency"}

// trimmed checks the names in counters and hide, against a figure's state at the end of each branch.
func (c *checker) trimmed(s *shown, listed, hidden []lesson.Text) {
	p := s.script.Cluster.Protocol
	if len(listed)+len(hidden) == 0 {
		return
	}
	var counters []string
	given := map[string]string{}
	for _, name := range s.script.Names() {
		given[name.Of] = name.Text
	}
	parts := stageNames{given: given, plain: slices.Concat([]string{legendName, timersName}, cardDetails, s.messageKinds())}
	for _, r := range s.branches {
		snapshot := r.Recording().Head().Snapshot(nil)
		counters = append(counters, counterNames(p, snapshot)...)
		if p.Stage != nil {
			parts.addCards(engine.DrawScene(p, snapshot).Cards)
		}
	}
	c.among(listed, "counters", distinct(counters))
	for i, name := range hidden {
		if !slices.Contains(parts.qualified, name.Source) {
			c.among(hidden[i:i+1], "hide", distinct(parts.plain))
		}
	}
}

func counterNames(p *engine.Protocol, snapshot *engine.Snapshot) []string {
	var names []string
	if p.Answer != nil {
		for _, counter := range engine.AnswerOf(p, snapshot).Counters {
			names = append(names, counter.Name)
		}
	}
	if len(names) == 0 {
		return clientCounters
	}
	return names
}

// These hide a stage's legend and its timers. The page gets them, and namedLineKinds, from make generate.
const (
	legendName = "legend"
	timersName = "timers"
)

// cardDetails are what any card may have, besides its widgets.
var cardDetails = []string{"ids", "status", "notes", "badge", "tally", "colors"}

// namedLineKinds are the widgets whose lines can be hidden by name.
var namedLineKinds = []engine.WidgetKind{engine.FactsWidget, engine.RowsWidget}

// stageNames are the names that hide accepts. web/src/assembly/layouts/trim-stage.ts removes what they name.
type stageNames struct {
	given     map[string]string // the scenario's names for nodes, by ID
	plain     []string
	qualified []string // "CARD/NAME"
}

func (n *stageNames) addCards(cards []*engine.Card) {
	for _, card := range cards {
		id := strings.TrimPrefix(string(card.End), "@")
		title := cmp.Or(n.given[id], card.Title)
		n.plain = append(n.plain, id, title, card.Group)
		for _, name := range slices.Concat(contentNames(card), cardDetails) {
			name = cmp.Or(n.given[name], name)
			n.plain = append(n.plain, name)
			n.qualified = append(n.qualified, id+"/"+name, title+"/"+name)
		}
		n.addCards(card.Parts)
	}
}

// contentNames returns the kinds and names of a card's widgets, and the names of its facts, rows and columns, each up to any comma.
func contentNames(card *engine.Card) []string {
	var names []string
	for _, w := range card.Widgets {
		names = append(names, string(w.Kind), w.Name)
		for _, total := range w.Totals {
			names = append(names, total.Text)
		}
		if w.Kind == engine.TableWidget {
			for _, column := range w.Columns {
				names = append(names, column.Name)
			}
		}
		if slices.Contains(namedLineKinds, w.Kind) {
			for _, line := range w.Lines {
				names = append(names, line.Name)
			}
		}
	}
	for i, name := range names {
		names[i], _, _ = strings.Cut(name, ",")
	}
	return distinct(names)
}

// distinct returns the names in order, without duplicates and without the empty one.
func distinct(names []string) []string {
	sorted := slices.Compact(slices.Sorted(slices.Values(names)))
	return slices.DeleteFunc(sorted, func(name string) bool { return name == "" })
}
