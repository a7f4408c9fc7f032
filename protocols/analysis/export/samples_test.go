package export_test

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/export"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/script"
	"quorumlab/protocols/sim"
)

// A sample is a run and the range of it to export.
type sample struct {
	name    string
	rec     *sim.Recording
	options export.Options
}

// sampleOf runs the first branch of a scenario, for about the given number of events at most.
func sampleOf(t *testing.T, text string, events int) sample {
	t.Helper()
	s, err := scenario.Parse(text, func(name string) *engine.Protocol {
		if p := script.Language(); name == p.Name {
			return p
		}
		return all.Protocol(name)
	})
	if err != nil {
		t.Fatal(err)
	}
	r, err := s.Start(s.Branches[0].Name, nil)
	for over := false; err == nil && !over && int(r.Recording().Head().Count()) < events; {
		over, err = r.Step(100)
	}
	if err != nil {
		t.Fatal(err)
	}
	return sample{rec: r.Recording()}
}

func (s sample) export(t *testing.T, format export.Format) (string, export.Summary) {
	t.Helper()
	var b strings.Builder
	summary, err := export.Write(&b, s.rec, format, s.options)
	if err != nil {
		t.Fatal(err)
	}
	return b.String(), summary
}

// events returns the events in the sample's range, and the number of the first.
func (s sample) events() (first int, events []*sim.Event) {
	for k := s.rec.Trace().Len(); k > 0; k-- {
		if e := s.rec.Trace().Event(sim.EventID(k)); e.At >= s.options.From && (s.options.To == nil || e.At <= *s.options.To) {
			first, events = k, append(events, e)
		}
	}
	slices.Reverse(events)
	return first, events
}

// count returns how many events of the given kinds are in the range. Lost commands don't count.
func (s sample) count(kinds ...sim.Kind) (n int) {
	_, events := s.events()
	for _, e := range events {
		if slices.Contains(kinds, e.Kind) && (e.Kind != sim.KindLost || e.Msg != 0) {
			n++
		}
	}
	return n
}

// troublesome is text that means something in one of the formats.
var troublesome = []string{`=1+1`, `+1`, `-1`, `@SUM(A1)`, ` =2`, `＝3`, `a,b;c`, `say "hi" \ there`, "two\nlines", "\ttab", "\rreturn", "a\u2028b",
	`{"n1":99} forged`, "\n0ms n9 {\"n9\":1} forged", `#35; %% <b>$$x$$</b>`, `end`, `wrap: x`, `é😀`}

// troublesomeRun is a program that puts each of those texts in a command, a message, its narration and a result.
func troublesomeRun(t *testing.T) sample {
	text := `class Node:
    count = 2
    def do_say(self, text=""):
        print(text)
        send("n2", "echo", text)
    def on_echo(self, sender, text):
        send(sender, "back", text)
    def on_back(self, sender, text):
        done(text)
====
cluster script
`
	for _, s := range troublesome {
		text += "command n1 say text=" + strconv.Quote(s) + "\nrun 100ms\n"
	}
	return sampleOf(t, text, 1000)
}

var builtInSamples struct {
	sync.Once
	list []sample
}

// eachSample tests the troublesome run and one seeded choice of scenario per protocol, each from its start and over a random range.
func eachSample(t *testing.T, test func(*testing.T, sample)) {
	builtInSamples.Do(func() {
		random := rand.New(rand.NewPCG(45, 1))
		add := func(name string, s sample) {
			s.name = name
			part := s
			at := func() engine.Time { return s.rec.Trace().Event(sim.EventID(1 + random.IntN(s.rec.Trace().Len()))).At }
			a, b := at(), at()
			part.name, part.options = name+" in part", export.Options{From: min(a, b), To: new(max(a, b))}
			builtInSamples.list = append(builtInSamples.list, s, part)
		}
		add("troublesome", troublesomeRun(t))
		for _, e := range all.Playable() {
			var library protocols.Library
			if err := library.AddProtocol(e.Protocol.Name); err != nil {
				t.Fatal(err)
			}
			if names := library.Names(); len(names) > 0 {
				name := names[random.IntN(len(names))]
				text, _ := library.Text(name)
				add(name, sampleOf(t, text, 500))
			}
		}
	})
	if len(builtInSamples.list) < 80 {
		t.Fatalf("only %d samples", len(builtInSamples.list))
	}
	for _, s := range builtInSamples.list {
		t.Run(s.name, func(t *testing.T) { test(t, s) })
	}
}
