package stagetest

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// maxEvents is how much of each scenario CheckStage looks at.
const maxEvents = 3000

// rolePairs is a set of unordered pairs of roles, with a scenario in which each occurs.
type rolePairs map[[2]string]string

func (r rolePairs) add(a, b, where string) { r[[2]string{min(a, b), max(a, b)}] = where }

// CheckStage samples the scenes of some scenarios, by name. It checks that their shape is stable, that their links and groups refer to
// things that exist, that graphs and consoles are well formed, and that the links connect exactly the roles that exchange messages.
func CheckStage(t *testing.T, p *engine.Protocol, scenarios map[string]string) {
	t.Helper()
	linked, talking := rolePairs{}, rolePairs{}
	for _, name := range slices.Sorted(maps.Keys(scenarios)) {
		r, first := start(t, p, scenarios[name]), ""
		w := r.Recording().Head()
		for step := 1; len(w.Regions()) == 0; step += step/2 + 1 {
			s := draw(w)
			where := fmt.Sprintf("%s at %v", name, w.Now())
			if err := errors.Join(checkScene(s, linked, where), checkNames(s), checkGraphs(s), checkConsoles(s, w.ParseAction)); err != nil {
				t.Errorf("%s: %v", where, err)
				break
			}
			if shape := shapeOf(s); first == "" {
				first = shape
			} else if shape != first && !reshaped(r.Recording()) {
				t.Errorf("%s: the cards would move. The shape was\n%s\nand is\n%s", where, first, shape)
				break
			}
			if r.Done() || w.Count() > maxEvents {
				break
			}
			if _, err := r.Step(step); err != nil {
				t.Fatal(err)
			}
			w = r.Recording().Head()
		}
		if len(w.Regions()) == 0 {
			addTalking(talking, w, name)
		}
	}
	for pair, where := range talking {
		if _, ok := linked[pair]; !ok {
			t.Errorf("%s and %s exchange messages in %s, but have no link", pair[0], pair[1], where)
		}
	}
	for pair, where := range linked {
		if _, ok := talking[pair]; !ok && where != "" {
			t.Errorf("%s and %s are linked in %s, but never exchange messages", pair[0], pair[1], where)
		}
	}
}

// checkNames checks that no card gives its node a second name, such as "Broker 2" for n2.
func checkNames(s *engine.Scene) error {
	for _, c := range s.Cards {
		if id, err := engine.ParseID(string(c.End)); err == nil && !c.IsNamed && strings.HasSuffix(c.Title, fmt.Sprint(" ", id.Index())) {
			return fmt.Errorf("the card of %s is titled %q; leave out the number, or call Named", id, c.Title)
		}
	}
	return nil
}

func addTalking(talking rolePairs, w *sim.World, where string) {
	for k := range w.Count() {
		if e := w.Trace().Event(k + 1); e.Kind == sim.KindRecv && e.From != w.Global().IDs[e.Node] {
			from, _ := w.Node(e.From)
			talking.add(from.Role.Name, w.NodeAt(int(e.Node)).Role.Name, where)
		}
	}
}

// reshaped reports whether the run has had an action that may change the cluster: its members, its settings, its tables, or a command to a
// server.
func reshaped(rec *sim.Recording) bool {
	return slices.ContainsFunc(rec.Actions(), func(a sim.Placed) bool {
		words := strings.Fields(sim.Line(a.Action))
		if words[0] != "command" {
			return slices.Contains([]string{"add", "remove", "set", "region"}, words[0])
		}
		id, _ := engine.ParseID(words[1])
		n, ok := rec.Head().Node(id)
		return ok && !n.Role.Outside || strings.Contains(sim.Line(a.Action), "CREATE TABLE")
	})
}

// shapeOf prints everything that a scene's layout depends on.
func shapeOf(s *engine.Scene) string {
	var b strings.Builder
	for _, c := range cards(s) {
		fmt.Fprintf(&b, "%s tier=%d control=%t group=%q status=%t", c.End, c.Tier, c.Control, c.Group, c.HasStatus)
		fmt.Fprintf(&b, " style=%q span=%d side=%t titled=%t", c.Style, c.Span, c.Side, c.Title != "")
		for _, w := range c.Widgets {
			if w.Kind == engine.RowsWidget && w.Label == "tally" {
				continue // it is drawn in the free room beside a disc
			}
			labeled := w.Label != "" && w.Kind != engine.FooterWidget || w.Name != "" && w.Kind == engine.RowsWidget
			fmt.Fprintf(&b, " %s(%d %d %d %v %t %t)", w.Kind, w.Height, w.Width, w.Chars, w.Columns, labeled, w.Tall)
		}
		b.WriteByte('\n')
	}
	for _, c := range s.Consoles {
		fmt.Fprintf(&b, "console %s\n", c.Node)
	}
	fmt.Fprintf(&b, "%d legend entries", len(s.Legends))
	return b.String()
}

// checkScene checks a scene's references, and adds the roles that it links. Quiet links and links to groups may go unused.
func checkScene(s *engine.Scene, linked rolePairs, where string) error {
	roles := map[engine.End][]string{}
	for _, g := range s.Groups {
		roles[g.End()] = nil
	}
	for _, c := range cards(s) {
		if _, twice := roles[c.End]; twice {
			return fmt.Errorf("two things are called %s", c.End)
		}
		roles[c.End] = nil
		if id, err := engine.ParseID(nodeOf(c.End)); err == nil {
			role := s.Member(id).Role
			if roles[c.End] = []string{role}; c.Group != "" && !slices.Contains(roles[engine.AtName(c.Group)], role) {
				roles[engine.AtName(c.Group)] = append(roles[engine.AtName(c.Group)], role)
			}
		}
	}
	for _, l := range s.Links {
		from, to := cardOf(l.From), cardOf(l.To)
		for _, a := range roles[from] {
			for _, b := range roles[to] {
				if l.State == engine.QuietLink || len(roles[from])+len(roles[to]) > 2 {
					if _, ok := linked[[2]string{min(a, b), max(a, b)}]; !ok {
						linked.add(a, b, "")
					}
				} else if from[0] == '@' || nodeOf(from) != nodeOf(to) {
					linked.add(a, b, where)
				}
			}
		}
	}
	for _, end := range s.Thumbnail {
		if _, ok := roles[end]; !ok {
			return fmt.Errorf("the thumbnail names %s, which is not on the stage", end)
		}
	}
	return nil
}

func cardOf(e engine.End) engine.End {
	card, _, _ := strings.Cut(string(e), "#")
	return engine.End(card)
}

func nodeOf(e engine.End) string {
	node, _, _ := strings.Cut(string(cardOf(e)), "/")
	return node
}
