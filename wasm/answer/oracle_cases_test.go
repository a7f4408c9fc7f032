package answer_test

import (
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/wasm/internal/clicktest"
)

func millis(n int) engine.Time { return engine.Time(n)*engine.Time(engine.Millisecond) + 7 }

// clicked returns a sandbox after some moves.
func clicked(t *testing.T, protocol string, moves ...clicktest.Move) *finished {
	p := all.Protocol(protocol)
	text := strings.TrimSpace(p.Sandbox.Scenario) + "\n"
	for _, m := range moves {
		for _, line := range m.Lines {
			text += "at " + m.At.String() + " " + line + "\n"
		}
	}
	return finish(t, &clicktest.Visit{Protocol: p, Text: text + "run " + p.Sandbox.Settle.String() + "\n", Moves: moves})
}

func clickAt(ms int, lines ...string) clicktest.Move {
	return clicktest.Move{At: millis(ms), Lines: lines}
}

func TestTheOracleFindsWhatWasDoneToARightCard(t *testing.T) {
	t.Parallel()
	var (
		failover = clicked(t, "raft", clicktest.Move{At: millis(2100), Ended: millis(2200), Lines: []string{"crash n5"}},
			clicktest.Move{At: millis(2200), Repair: true, Lines: []string{"restart n5"}}, clickAt(5900, "pause c2"), clickAt(6000, "crash n1"))
		outage = clicked(t, "raft", clickAt(2100, "crash n1"), clickAt(2200, "crash n2"), clickAt(2300, "crash n3"))
		deaf   = clicked(t, "multi-paxos", clickAt(2100, "hold to=n1", "hold to=n2", "hold to=n3"))
		muted  = clicked(t, "raft", clickAt(2200, "hold from=n1"))
		rival  = clicked(t, "multi-paxos", clickAt(2200, "cut n1 n3"))
		loss   = clicked(t, "kafka", clickAt(6100, "cut n1 n2 both=true", "cut n1 n3 both=true", "cut n1 k1 both=true"))
	)
	type edit func(f *finished, card *outcome, fix *string)
	green := func(_ *finished, card *outcome, fix *string) { card.Verdict, *fix = "good", "" }
	forget := func(ms int) edit {
		return func(_ *finished, card *outcome, _ *string) {
			card.Steps = slices.DeleteFunc(card.Steps, func(s step) bool { return s.T == int64(millis(ms)) })
		}
	}
	blame := func(ms int) edit {
		return func(f *finished, card *outcome, _ *string) {
			card.Steps = append(card.Steps, step{Event: int(f.run.CountAt(millis(ms)-1)) + 1, T: int64(millis(ms)), Text: "A node fails."})
		}
	}
	lasts := func(value string) edit {
		return func(_ *finished, card *outcome, _ *string) {
			card.Counters[slices.IndexFunc(card.Counters, func(c counter) bool { return c.Name == "Failover time" })].Value = value
		}
	}
	offer := func(settings string) edit { return func(_ *finished, _ *outcome, fix *string) { *fix = settings } }
	for _, c := range []struct {
		name  string
		visit *finished
		edit  edit
		want  []flawKind
	}{
		{"a failover", failover, offer(""), nil},
		{"an outage", outage, offer(""), nil},
		{"a loss with its fix", loss, offer("acks=all"), nil},
		{"a green outage", outage, green, []flawKind{falseGreen}},
		{"a green outage without a load", deaf, green, []flawKind{falseGreen}},
		{"a green loss", loss, green, []flawKind{falseGreen}},
		{"an amber failover", failover, func(_ *finished, card *outcome, _ *string) { card.Verdict, card.Label = "degraded", notServed }, []flawKind{falseAlarm}},
		{"one of three crashes left out", outage, forget(2200), []flawKind{causeOmitted}},
		{"no cause, and an admission", outage, func(f *finished, card *outcome, fix *string) {
			forget(2200)(f, card, fix)
			card.Text += " Reruns could not single out a cause."
		}, []flawKind{abstention}},
		{"an idle client blamed", failover, blame(5900), []flawKind{causeNeedless}},
		{"a repaired crash blamed", failover, blame(2100), []flawKind{causeOld, causeNeedless}},
		{"a failover too long", failover, lasts("4.2 s"), []flawKind{wrongDuration}},
		{"a failover too short", failover, lasts("40 ms"), []flawKind{wrongDuration}},
		{"a muted leader's failover too short", muted, lasts("40 ms"), []flawKind{wrongDuration}},
		{"a quick takeover from a leader with a majority", rival, lasts("40 ms"), nil},
		{"a consumer's setting for a broker's loss", loss, offer("auto-offset-reset=latest"), []flawKind{falseFix}},
		{"a faster network as a fix", loss, offer("acks=all latency=1ms"), []flawKind{falseFix}},
		{"no fix", loss, offer(""), []flawKind{missedFix}},
	} {
		for _, exact := range []bool{false, true} {
			card, fix := *c.visit.card, ""
			card.Steps, card.Counters, c.visit.oracle.exact = slices.Clone(card.Steps), slices.Clone(card.Counters), exact
			c.edit(c.visit, &card, &fix)
			want := slices.DeleteFunc(slices.Clone(c.want), func(kind flawKind) bool { return exact && kind == causeOld })
			if got := c.visit.oracle.flawsOf(&card, fix); !slices.EqualFunc(got, want, func(f flaw, kind flawKind) bool { return f.kind == kind }) {
				t.Errorf("%s (exact: %v): got %v, want %v\n%v", c.name, exact, got, want, &card)
			}
		}
	}
}

// Without the write, n1 has sent fewer messages by then, so the dropped one has another ID.
func TestTheOracleDropsTheSameKindOfMessageInAReplay(t *testing.T) {
	t.Parallel()
	before := clicked(t, "raft", clickAt(2100, "command c2 put key=y value=1"), clickAt(3000, "hold from=n1 to=n2"))
	then, err := before.run.Seek(before.run.CountAt(millis(3150)))
	if err != nil {
		t.Fatal(err)
	}
	held := then.InFlight()[len(then.InFlight())-1]
	f := clicked(t, "raft", append(before.moves, clickAt(3150, "drop "+held.ID.String()))...)
	drops := f.oracle.with(f.oracle.faults.without(0)).answer.Past.Actions().Last(engine.Is("drop"))
	if !drops.Happened() || strings.Contains(drops.Text, held.ID.String()) {
		t.Errorf("the run drops %v, and the replay has %+v", held.ID, drops)
	}
}
