package exercise_test

import (
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/edit"
	"quorumlab/protocols/compose/exercise"
	"quorumlab/protocols/compose/inspect"
	"quorumlab/protocols/scenario"
)

var allBreaks = flag.Bool("all-breaks", false, "try every fault on the sound designs and on the fixed examples")

// afterGestures applies gestures. "keys N" and "rate N" are about the first load.
func afterGestures(t *testing.T, text, gestures string) string {
	t.Helper()
	for gesture := range strings.SplitSeq(gestures, "; ") {
		if verb, value, _ := strings.Cut(gesture, " "); verb == "keys" || verb == "rate" {
			v, err := edit.Describe(text)
			if err != nil {
				t.Fatal(err)
			}
			gesture = verb + " " + strconv.Itoa(v.Loads[0].Line) + " " + value
		}
		r, err := edit.Apply(text, gesture)
		if err != nil {
			t.Fatalf("%s: %v\n%s", gesture, err, text)
		}
		text = r.Text
	}
	return text
}

func verdictOf(t *testing.T, text string) *inspect.Verdict {
	t.Helper()
	script, err := scenario.Parse(text, compose.Lookup(nil))
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	trial, err := inspect.NewTrial(script)
	var v *inspect.Verdict
	for v == nil && err == nil {
		v, err = trial.Step(1 << 20)
	}
	if err != nil {
		t.Fatalf("%v\n%s", err, text)
	}
	return v
}

// harmOfRun names what a run did to data. A failed request that took effect is no harm.
func harmOfRun(t *testing.T, text string) (names []string) {
	t.Helper()
	v := verdictOf(t, text)
	if v.Stopped != "" {
		return []string{"stopped: " + v.Stopped}
	}
	for _, c := range v.Counts {
		isHarm := c.Harm && c.Name != "applied" || c.Name == "overwritten" && v.Undecided
		if isHarm && len(c.IDs) > 0 {
			names = append(names, c.Name)
		}
	}
	for _, b := range v.Breaches {
		if b.Loses && names == nil {
			names = append(names, "lost in "+b.Part)
		}
	}
	return names
}

// harmOfBreak tries a fault at each of its moments, until it does harm.
func harmOfBreak(t *testing.T, b exercise.Break) string {
	t.Helper()
	for _, moment := range b.Moments {
		broken, err := b.Text(moment)
		if err != nil {
			t.Fatal(err)
		}
		if harm := harmOfRun(t, broken); harm != nil {
			return strings.Join(harm, ", ")
		}
	}
	return ""
}

// earlyBreaks is how soon a naive design's fault must come, since the canvas reports harm as soon as it finds any.
const earlyBreaks = 3

// harmfulBreaks lists the faults that harm data, as "TITLE: HARM". Unless every is set, it tries only the early ones, at
// their first moment.
func harmfulBreaks(t *testing.T, text string, every bool) (found []string) {
	t.Helper()
	all, err := exercise.Breaks(text)
	if err != nil || len(all) == 0 {
		t.Fatalf("%d faults: %v\n%s", len(all), err, text)
	}
	if !every {
		all = all[:min(len(all), earlyBreaks)]
	}
	for _, b := range all {
		if !every {
			b.Moments = b.Moments[:1]
		}
		if harm := harmOfBreak(t, b); harm != "" {
			found = append(found, b.Title+": "+harm)
		}
	}
	return found
}

func TestBreaksHarmEachNaiveDesignAndNotItsSoundForm(t *testing.T) {
	const (
		queued  = "keys 20; add rabbitmq; connect api jobs send; add service; connect jobs worker consume; add transactions; connect worker db "
		retried = "keys 20; set api instances 2; timeout people api 1s; retry people api 3; add transactions; connect api db "
		logged  = "add kafka; connect api log send; add service; connect log worker consume; add cassandra; connect worker db write"
		keyed   = "keys 60; add transactions; connect api db "
		checked = "keys 60; set api instances 2; add replication; set db mode semi-sync; connect api db check"
		roles   = `keys 20; add replication; set db mode semi-sync; connect api db write; target 0 "double-booked >= 0"; route people check; ` +
			"connect people api ask on=check; connect api db read on=check; set db reads "
		relayed = "add kafka; set log acks all; add service; connect log worker consume; add cassandra; connect worker db2 write; "
	)
	short := strings.NewReplacer("until=25s", "until=10s", "run 35s", "run 12s", "exp(25ms)", "exp(50ms)").Replace(edit.Empty())
	served := afterGestures(t, short, "add service; connect people api ask")
	for _, c := range []struct{ name, naive, harm, sound string }{
		{"redelivered job", queued + "count", "duplicated", queued + "count-once"},
		{"retried request", retried + "count", "duplicated", retried + "count-once"},
		{"dual write", "add transactions; connect api db write; " + relayed + "connect api log send", "partial", "add transactions; " + relayed + "connect api db outbox with=log"},
		{"asynchronous failover", "add replication; connect api db write", "lost", "add replication; connect api db write; set db mode semi-sync"},
		{"lock in a cache", keyed + "write; add memcached; connect api cache lock", "dropped-writes", keyed + "claim"},
		{"lock in a cache, before an overwrite", keyed + "overwrite; add memcached; connect api cache lock", "double-booked", keyed + "claim"},
		{"check, then insert", checked, "double-booked", checked + "; add etcd; connect api locks lock"},
		{"reads from any replica", roles + "any", "stale", roles + "leader"},
		{"acks=1", logged, "lost", logged + "; set log acks all"},
	} {
		t.Run(c.name, func(t *testing.T) {
			naive, sound := afterGestures(t, served, c.naive), afterGestures(t, served, c.sound)
			if found := harmfulBreaks(t, naive, false); !slices.ContainsFunc(found, func(s string) bool { return strings.Contains(s, c.harm) }) {
				t.Errorf("the naive form has %q, want %s", found, c.harm)
			}
			if found := harmfulBreaks(t, sound, *allBreaks); found != nil {
				t.Errorf("the sound form has %q", found)
			}
		})
	}
}

func TestBreaksOfTheFixedExamples(t *testing.T) {
	if !*allBreaks {
		t.Skip("needs -all-breaks")
	}
	known := map[string][]string{
		// It fixes the order of messages, and its archiver still stores a redelivered one twice.
		"chat-fixed": {"archiver crashes after the commit call to history: duplicated"},
	}
	files, _ := filepath.Glob("../scenarios/*-fixed.txt")
	for _, name := range []string{"checkout-acks-all", "double-charge-idempotent", "failover-semi-sync", "outbox"} {
		files = append(files, "../scenarios/"+name+".txt")
	}
	for _, file := range files {
		name := strings.TrimSuffix(filepath.Base(file), ".txt")
		t.Run(name, func(t *testing.T) {
			text, err := os.ReadFile(file)
			if err != nil {
				t.Fatal(err)
			}
			if found := harmfulBreaks(t, afterGestures(t, string(text), "targets"), true); !slices.Equal(found, known[name]) {
				t.Errorf("got %q, want %q", found, known[name])
			}
		})
	}
}
