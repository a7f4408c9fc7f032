package raftsmall

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/sim"
)

// library tests nested embedding. Each node has a shelf with two independent Raft servers, one per log, and neither the shelf nor the
// servers know what embeds them.
type library struct {
	engine.Config[Params]
	shelf shelf
}

type shelf struct{ left, right server }

// put appends a value to one of the logs.
type put struct {
	Log   string `arg:"true" oneof:"left right"`
	Value string `arg:"true" min:"1" max:"9"`
}

func (l *library) Step(in engine.Input, out *engine.Out) { out.In("shelf/", &l.shelf, in) }

func (s *shelf) Step(in engine.Input, out *engine.Out) {
	p, isPut := in.Event.(put)
	if isPut {
		in.Event = Propose{p.Value}
	}
	_, start := in.Event.(engine.Start)
	if start || in.For("left/") && !isPut || p.Log == "left" {
		out.In("left/", &s.left, in)
	}
	if start || in.For("right/") && !isPut || p.Log == "right" {
		out.In("right/", &s.right, in)
	}
}

// View shows the left server.
func (l *library) View(v *engine.View) { v.In("shelf/left/", &l.shelf.left) }

// lefts and rights select a node's server for one log.
func lefts(l *library) *server  { return &l.shelf.left }
func rights(l *library) *server { return &l.shelf.right }

func logOf(g *engine.Global, which func(*library) *server) *engine.Global {
	part := engine.Global{IDs: g.IDs, Nodes: make([]engine.Node, len(g.Nodes)), Stepped: g.Stepped}
	for i, n := range g.Nodes {
		if l, ok := n.(*library); ok {
			part.Nodes[i] = which(l)
		}
	}
	return &part
}

func libraries() *engine.Protocol {
	p := Protocol
	p.Name, p.Title = "library", "Two logs"
	p.Roles = []engine.Role{{Name: "node", Letter: 'n', Min: 1, Default: 3, Max: 9, Commands: []any{put{}},
		New: engine.New(func(c engine.Config[Params]) engine.Node {
			return &library{Config: c, shelf: shelf{left: server{Config: c}, right: server{Config: c}}}
		})}}
	p.Invariants = nil
	for _, inv := range invariants() {
		p.Invariants = append(p.Invariants, engine.Invariant{Name: inv.Name, Title: inv.Title, Check: func(g *engine.Global) error {
			if err := inv.Check(logOf(g, lefts)); err != nil {
				return err
			}
			return inv.Check(logOf(g, rights))
		}})
	}
	p.Goals = []engine.Goal{engine.When("agree", "whether each log is the same everywhere", func(g *engine.Global, f noForm) bool {
		return allAgree(logOf(g, lefts), f) && allAgree(logOf(g, rights), f)
	})}
	p.Spans = nil
	p.Explore = engine.Exploration{Counts: map[byte]int{'n': 3}}
	return &p
}

func TestTwoEmbeddedLogsAreIndependentClustersWithSeparateStorage(t *testing.T) {
	enginetest.Run(t, libraries(), enginetest.Goals("agree"))
}

func TestAnEmbeddedServerRecoversItsLogAfterACrash(t *testing.T) {
	w, err := sim.New(libraries(), sim.Options{Seed: 1, Check: true})
	if err != nil {
		t.Fatal(err)
	}
	do := func(line string) {
		t.Helper()
		words, err := engine.Words(line)
		if err != nil {
			t.Fatal(err)
		}
		a, err := sim.ParseAction(w.Protocol(), words)
		if err == nil {
			err = w.Apply(a)
		}
		if err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	pass := func() { w.Run(w.Now() + engine.Time(100*engine.Millisecond)) }
	do("fire n1 shelf/left/election")
	do("fire n2 shelf/right/election")
	pass()
	do("command n1 put left red")
	do("command n2 put right blue")
	pass()
	for _, id := range []string{"n1", "n2", "n3"} {
		do("crash " + id)
	}
	for _, id := range []string{"n1", "n2", "n3"} {
		do("restart " + id)
	}
	for id, l := range engine.Each[*library](w.Global()) {
		left, right := l.shelf.left, l.shelf.right
		if !left.says("red", left.last()) || !right.says("blue", right.last()) || left.says("blue", left.last()) ||
			left.Vote != engine.ID('n', 1) || right.Vote != engine.ID('n', 2) {
			t.Errorf("%v restarted with the logs %+v and %+v", id, left.log, right.log)
		}
	}
	if e := w.Ending(); e != nil {
		t.Errorf("%s: %s", e.Name, e.Text)
	}
}
