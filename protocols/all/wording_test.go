package all

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"unicode/utf8"

	"quorumlab/protocols"
	"quorumlab/protocols/analysis/tracing"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/search/random"
	"quorumlab/protocols/sim"
)

const (
	titleMax      = 60
	runsPerEngine = 10
	nodesMax      = 16 // larger clusters are slow and show no new text
)

func TestEveryGoalHasALabelAndUnambiguousAliases(t *testing.T) {
	for _, e := range Protocols() {
		t.Run(e.Protocol.Name, func(t *testing.T) {
			goals := sim.GoalsAnd(e.Protocol, tracing.Goals()...)
			words := map[string]string{}
			for _, g := range goals {
				words[g.Name] = g.Name
			}
			for _, g := range goals {
				if n := utf8.RuneCountInString(g.Label); n == 0 || n > engine.LabelMax {
					t.Errorf("%s: the label %q must have 1 to %d characters", g.Name, g.Label, engine.LabelMax)
				}
				for _, alias := range strings.Fields(g.Alias) {
					if other, taken := words[alias]; taken {
						t.Errorf("%s: the alias %s already means %s", g.Name, alias, other)
					}
					words[alias] = g.Name
				}
			}
		})
	}
}

// internalID matches a request ID that still includes its incarnation's offset (package lives).
var internalID = regexp.MustCompile(`(^|[^\d.]|[a-z]\d+\.)[1-9]0000(0[1-9]|[1-9]\d)\b`)

func TestNoTextShowsAnInternalIDAfterARestart(t *testing.T) {
	for _, e := range Protocols() {
		t.Run(e.Protocol.Name, func(t *testing.T) {
			reported := map[string]bool{}
			sources := sourcesLikeScenarios(t, e.Protocol)
			for seed := range runsPerEngine {
				textsOfRandomRun(t, sources[seed*len(sources)/runsPerEngine], uint64(seed), func(where, text string) {
					if !reported[where] && strings.Contains(text, "0000") && internalID.MatchString(text) {
						reported[where] = true
						t.Errorf("seed %d: %s shows an internal ID: %s\nTag the field with id:\"true\", or use engine.IDText.", seed, where, text)
					}
				})
			}
		})
	}
}

// sourcesLikeScenarios returns sources of random runs, each with the cluster and the commands of one of p's scenarios.
func sourcesLikeScenarios(t *testing.T, p *engine.Protocol) []random.Source {
	t.Helper()
	files, err := filepath.Glob(filepath.Join("..", protocols.Folder(p.Name), "scenarios", "*.txt"))
	if err != nil {
		t.Fatal(err)
	}
	var sources []random.Source
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		s, err := scenario.Parse(string(text), Protocol)
		if err != nil {
			t.Fatalf("%s: %v", file, err)
		}
		counts, nodes := map[byte]int{}, 0
		for _, role := range p.Roles {
			counts[role.Letter] += role.Default
		}
		maps.Copy(counts, s.Cluster.Options.Counts)
		for _, n := range counts {
			nodes += n
		}
		if asked := commandsOf(s); s.Cluster.Protocol == p && len(asked) > 0 && nodes <= nodesMax {
			sources = append(sources, random.Source{Protocol: p, Params: []any{s.Cluster.Options.Params}, Counts: counts,
				Asked: func([]engine.NodeID) []engine.Asked { return asked }})
		}
	}
	if len(sources) == 0 {
		return []random.Source{{Protocol: p}}
	}
	return sources
}

// commandsOf returns the commands on the main branch of a scenario, up to the first added node: later ones may refer to it.
func commandsOf(s *scenario.Script) (asked []engine.Asked) {
	for _, item := range s.Branches[0].Items {
		act, _ := item.Do.(scenario.Act)
		switch a := act.Action.(type) {
		case sim.Add:
			return asked
		case sim.Command:
			asked = append(asked, engine.Asked{To: a.To, Event: a.Event})
		case sim.Load:
			for _, to := range a.To {
				asked = append(asked, engine.Asked{To: to, Event: a.Event})
			}
		}
	}
	return asked
}

// textsOfRandomRun calls show with each text of a random run in which every node has restarted, and clients crash like servers.
func textsOfRandomRun(t *testing.T, source random.Source, seed uint64, show func(where, text string)) {
	t.Helper()
	source.Events, source.Clients = 2000, true
	// A persisted counter moves to a new range only when the disk is lost. That violates many invariants, so such runs go unchecked.
	loseDisks := seed%2 == 1
	player, err := source.Begin(seed, func(o *sim.Options) { o.Explain, o.Check = true, !loseDisks })
	if err != nil {
		t.Fatal(err)
	}
	w := player.World
	if source.Protocol.Assumes.Crashes == engine.Recover {
		for _, id := range player.Members {
			var fault sim.Action = sim.Crash{Node: id}
			if loseDisks {
				fault = sim.Lose{Node: id}
			}
			if player.Do(fault) == nil {
				_ = player.Do(sim.Restart{Node: id}) // refused only if the run has ended
			}
		}
	}
	for round := 0; round < 15 && !player.Over(); round++ {
		if err := player.Rounds(3); err != nil {
			t.Fatal(err)
		}
		textsOfState(w, show)
	}
	textsOfEvents(w, show)
}

// textsOfState calls show with each text of the nodes' views and of the invariants.
func textsOfState(w *sim.World, show func(where, text string)) {
	for i := range w.Global().IDs {
		n := w.NodeAt(i)
		if n.Engine == nil {
			continue
		}
		picture := engine.Look(n.Engine, false)
		show(n.Role.Name+" tally", picture.Tally)
		for _, f := range picture.Fields {
			show(n.Role.Name+" field "+f.Name, f.Name+": "+f.Value)
		}
		for _, row := range picture.Rows {
			show("panel "+row.Panel, row.Name)
			for _, c := range row.Cells {
				show("panel "+row.Panel, c.Text)
			}
		}
	}
	for _, inv := range w.Judge() {
		show("invariant "+inv.Name, inv.Says)
	}
	if end := w.Ending(); end != nil {
		show("ending", end.Text)
	}
}

// textsOfEvents calls show with a run's narration, and with the texts of its messages, timers, results and facts.
func textsOfEvents(w *sim.World, show func(where, text string)) {
	trace := w.Trace()
	for k := sim.EventID(1); k <= w.Count(); k++ {
		e := trace.Event(k)
		for note := range strings.Lines(string(trace.Bytes(e.Notes, uint32(e.NotesLen)))) {
			if !strings.HasPrefix(note, string(engine.AsideMark)+"§§") { // what Out.Remember records is data for an answer, and is never shown
				show("narration", strings.TrimSpace(note))
			}
		}
		if e.Kind == sim.KindTimer {
			if v, _, err := w.Table().Load(trace.Bytes(e.Off, e.Len)); err == nil {
				show(fmt.Sprintf("timer %T", v), engine.TimerText(v))
				show(fmt.Sprintf("timer %T", v), engine.TextOf(v))
			}
		}
		for fx := range trace.EffectsOf(e) {
			if fx.Kind != engine.Send && fx.Kind != engine.SendUnsynced && fx.Kind != engine.Return && fx.Kind != engine.Observe {
				continue
			}
			v, _, err := w.Table().Load(trace.Bytes(fx.Off, fx.Len))
			if err != nil {
				continue // enginetest reports values that can't be decoded
			}
			show(fmt.Sprintf("%T", v), engine.TextOf(v))
			if l, ok := v.(engine.Labeler); ok {
				show(fmt.Sprintf("label of %T", v), l.Label())
			}
		}
	}
}

func TestEveryScenarioHasATitleAndADescriptionThatStandsAlone(t *testing.T) {
	for _, e := range Protocols() {
		t.Run(e.Protocol.Name, func(t *testing.T) {
			files, err := filepath.Glob(filepath.Join("..", protocols.Folder(e.Protocol.Name), "scenarios", "*.txt"))
			if err != nil || len(files) == 0 {
				t.Fatalf("found no scenarios: %v", err)
			}
			titles := map[string]string{}
			for _, file := range files {
				text, err := os.ReadFile(file)
				if err != nil {
					t.Fatal(err)
				}
				title, rest := scenario.CutTitle(string(text))
				if n := utf8.RuneCountInString(title); n == 0 || n > titleMax {
					t.Errorf("%s: the title %q must have 1 to %d characters", file, title, titleMax)
				} else if other, taken := titles[title]; taken {
					t.Errorf("%s has the same title as %s", file, other)
				}
				titles[title] = file
				if !strings.HasPrefix(rest, "# ") || strings.HasPrefix(rest, "# The same") {
					t.Errorf("%s: the title must be followed by a description that doesn't refer to another scenario", file)
				}
				if _, output, _ := strings.Cut(rest, "\n----\n"); internalID.MatchString(output) {
					t.Errorf("%s shows the internal ID %s", file, internalID.FindString(output))
				}
			}
		})
	}
}
