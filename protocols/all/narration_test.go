package all

import (
	"regexp"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A narratedClaim is a sentence about a node, and what the stage must show after that event. Both are regular
// expressions. In shows, $1 is the node, and each card starts with its ID in angle brackets.
type narratedClaim struct{ says, shows string }

var (
	raftClaims = []narratedClaim{
		{`(n\d)\b.* becomes a candidate in term (\d+)\.\n$`, `<$1> Server term $2 candidate\n`},
		{`(n\d) becomes leader of term (\d+)`, `<$1> Server term $2 leader`},
		{`(n\d) gives (n\d) its term (\d+) vote`, `<$1> Server (voted for $2|term $3) `},
		{`(n\d) gets (n\d)'s vote and has (\d) of \d votes. It needs (\d)`, `<$1>.*\n.*$2.* $3 votes, needs $4`},
		{`(n\d) appends .*no-op.* to its empty log`, `\n$1 \S+ no-op`},
	}
	commitClaims   = []narratedClaim{{`(n\d) .*votes yes`, `<$1>[^<]*( prepared|Said yes)`}}
	narratedClaims = map[string][]narratedClaim{
		"raft": raftClaims, "raft-small": raftClaims, "twophase": commitClaims, "threephase": commitClaims,
		"multi-paxos": {
			{`(n\d)\b.* starts ballot (\d+) and sends Prepare\.\n$`, `<$1> Server ballot $2 preparing`},
			{`(n\d) promises ballot (\d+) to (n\d)`, `<$1> Server (promised $3|ballot $2) `},
			{`(n\d) has (\d) promises for ballot \d+. It needs (\d)`, `<$1>.*\n.* $2 promises, needs $3`},
		},
		"replication": {{`(c\d) reads \w+ from n\d and gets (\w+)`, `<$1>[^<]*got (stale: )?$2`}},
		"sharding":    {{`(c\d) gets the total, (\d+)`, `<$1>[^<]*value $2\n`}},
		"paxos":       {{`(n\d) promises ballot (\d+)`, `<$1>[^<]*promised\D*$2\b`}},
	}
)

// Slow disks keep a node's durable state behind the step that is narrated.
func TestTheStageShowsWhatTheNarrationSays(t *testing.T) {
	for name, claims := range narratedClaims {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			runs := withSlowDisks(t, name)
			for _, claim := range claims {
				checked := 0
				for file, rec := range runs {
					checked += claim.check(t, file, rec)
				}
				if checked == 0 {
					t.Errorf("no scenario says %q", claim.says)
				}
			}
		})
	}
}

// withSlowDisks runs the start of each of a protocol's scenarios, as far as its lines apply with the new timing.
func withSlowDisks(t *testing.T, protocol string) map[string]*sim.Recording {
	runs := map[string]*sim.Recording{}
	for name, text := range scenarioTexts(t, protocol) {
		script, err := scenario.Parse(text, Protocol)
		if err != nil {
			t.Fatal(err)
		}
		script.Cluster.Options.Settings.Fsync = engine.Exactly(5 * engine.Millisecond)
		r, err := script.Start(scenario.Main, nil)
		if err != nil {
			t.Fatal(err)
		}
		for err == nil && !r.Done() && r.Recording().Head().Count() < 500 {
			_, err = r.Step(100)
		}
		runs[name] = r.Recording()
	}
	return runs
}

// check returns the number of events at which the claim is made.
func (c narratedClaim) check(t *testing.T, file string, rec *sim.Recording) (made int) {
	says := regexp.MustCompile(c.says)
	for k := range rec.Head().Count() {
		e := rec.Trace().Event(k + 1)
		notes := string(rec.Trace().Bytes(e.Notes, uint32(e.NotesLen)))
		match := says.FindStringSubmatchIndex(notes)
		if match == nil {
			continue
		}
		made++
		w, err := rec.Seek(k + 1)
		if err != nil {
			t.Fatal(err)
		}
		var stage strings.Builder
		for _, card := range engine.DrawScene(w.Protocol(), w.StageSnapshot(nil)).Cards {
			stage.WriteString("<" + string(card.End) + "> " + stagetest.Print(card) + "\n")
		}
		if want := string(says.ExpandString(nil, c.shows, notes, match)); !regexp.MustCompile(want).MatchString(stage.String()) {
			t.Errorf("%s at %v says %q, but the stage lacks %q:\n%s", file, e.At, notes, want, &stage)
			break
		}
	}
	return made
}
