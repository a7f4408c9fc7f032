package all

import (
	"os"
	"strings"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/link"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

func TestSystemsAndEmbeddedEnginesTakeNoDecisions(t *testing.T) {
	var library protocols.Library
	if err := library.AddProtocol(scenario.System); err != nil {
		t.Fatal(err)
	}
	system, _ := library.Text(library.Names()[0])
	texts := []string{system}
	for _, name := range []string{"consul", "chubby", "rabbitmq"} { // they embed raft-small
		text, err := os.ReadFile("testdata/loads/" + name + ".txt")
		if err != nil {
			t.Fatal(err)
		}
		texts = append(texts, string(text))
	}
	for _, text := range texts {
		s, err := scenario.Parse(text, Protocol)
		if err != nil {
			t.Fatal(err)
		}
		p := s.Cluster.Protocol
		r, err := s.Start(scenario.Main, nil)
		if err != nil {
			t.Fatal(err)
		}
		w := r.Recording().Head()
		if err := w.Apply(sim.Decide{Node: w.Global().IDs[0], Decision: "vote", Option: "grant"}); err == nil || !strings.Contains(err.Error(), "has no decisions") {
			t.Errorf("%s: decide: got %v", p.Name, err)
		}
		steps := 0
		w.Hook(&sim.Hooks{
			Before: func(int, engine.Input, engine.Node, engine.Rand, []byte) { steps++ },
			After:  func(int, engine.Input, engine.Node, *engine.Out) {},
			Ask: func(q *engine.Question) string {
				t.Errorf("%s asks about %s", p.Name, q.Decision.Name)
				return q.Own
			},
		})
		if _, err := r.Step(5000); err != nil || steps == 0 {
			t.Errorf("%s took %d steps: %v", p.Name, steps, err)
		}
	}
}

func TestAnUnknownDecisionOrOptionIsRefusedWithItsLineAndTheValidOnes(t *testing.T) {
	for _, e := range Protocols() {
		for _, d := range e.Protocol.Decisions {
			for line, valid := range map[string][]string{"decide n1 frobnicate yes": {d.Name}, "decide n1 " + d.Name + " frobnicate": d.OptionNames()} {
				_, err := scenario.Parse("cluster "+e.Protocol.Name+"\nrun 1ms\n"+line+"\n", Protocol)
				for _, name := range valid {
					if err == nil || !strings.HasPrefix(err.Error(), "line 3") || !strings.Contains(err.Error(), " "+name) {
						t.Errorf("%s: %s: got %v, want line 3 and %s", e.Protocol.Name, line, err, name)
					}
				}
			}
		}
	}
}

func TestADecisionSurvivesALink(t *testing.T) {
	run := func(text string) (*scenario.Script, *sim.World) {
		s, err := scenario.Parse(text, Protocol)
		if err != nil {
			t.Fatal(err)
		}
		r, err := scenario.Run(s)
		if err != nil {
			t.Fatal(err)
		}
		return s, r.Main().Recording().Head()
	}
	s, want := run("cluster saga customer=1\ndecide n1 Timeout ABANDON about=o1\ncut n2 n1\ncommand c1 buy\nrun 1s\n")
	fragment, err := (&link.Link{Build: strings.Repeat("0", link.BuildDigits), Branch: scenario.Main, Text: s.String()}).Fragment()
	if err != nil {
		t.Fatal(err)
	}
	l, err := link.Parse("https://example.org/play#" + strings.TrimPrefix(fragment, "#"))
	if err != nil {
		t.Fatal(err)
	}
	if _, got := run(l.Text); got.Hash() != want.Hash() || len(got.Overruled()) != 1 || !strings.Contains(l.Text, "\ndecide n1 timeout abandon about=o1\n") {
		t.Errorf("hash %x, want %x; overruled %v in\n%s", got.Hash(), want.Hash(), got.Overruled(), l.Text)
	}
}
