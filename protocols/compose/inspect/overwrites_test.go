package inspect_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/compose/edit"
	"quorumlab/protocols/compose/exercise"
	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

var lockSeeds = flag.Int("lock-seeds", 1, "number of seeds for each design whose lock's holder pauses")

// lockedDesign writes under an etcd lock, whose holder then pauses past its lease. Its text ends with a read-back. visitor has gestures
// that set the visitors' patience.
func lockedDesign(t *testing.T, seed int, store, way, visitor string, fenced bool) *design {
	d := &design{Rand: rand.New(rand.NewPCG(uint64(seed), 5)), t: t, store: store, way: way, lock: "etcd"}
	d.text = strings.NewReplacer("seed=1", fmt.Sprint("seed=", seed), "until=25s", "until=16s", "run 35s", "run 12s").Replace(edit.Empty())
	d.keys = 4 + d.IntN(4)
	load := d.describe().Loads[0]
	d.do("rename-route %s book", load.Route)
	d.do("rate %d %d", load.Line, 4+d.IntN(3))
	d.setKeys()
	d.do("add service")
	d.mustConnect("book", "people api ask")
	d.do("set api instances 3")
	d.do("add %s", store)
	d.mustConnect("book", "api db "+way)
	d.do("add etcd")
	d.do("set locks server 1")
	d.do("set locks ttl 2s")
	d.mustConnect("book", "api locks lock")
	if fenced {
		d.mustConnect("book", "api locks fence with=db")
	}
	for gesture := range strings.SplitSeq(visitor, "; ") {
		d.do("%s", gesture)
	}
	text, reads := d.withReader() // another machine changes the run, so it must be there when the fault is aimed
	all, err := exercise.Breaks(text)
	i := slices.IndexFunc(all, func(b exercise.Break) bool { return strings.HasSuffix(b.Title, "holding a lock") })
	if i < 0 {
		t.Fatalf("no fault pauses the holder (%v)\n%s", err, d.text)
	}
	// Without its 500 ms of warm-up, the fault strikes the first request, whose key is free.
	if d.text, err = all[i].Text(all[i].Moments[0] - engine.Time(500*engine.Millisecond)); err != nil {
		t.Fatal(err)
	}
	d.text += reads
	return d
}

func TestOverwritesByAPausedHolderAgreeWithAReadBack(t *testing.T) {
	visitors := []string{"timeout people api 4s", "timeout people api 1m", "timeout people api 4s; retry people api 3"}
	for _, c := range []struct {
		name, store, way string
		fenced, sound    bool
	}{
		{"a check", "replication", "check", false, false},
		{"an update", "transactions", "overwrite", false, false},
		// A request that waited at the paused instance takes a valid token, long after its visitor has given up.
		{"a fenced update", "transactions", "overwrite", true, false},
		{"a fenced check", "transactions", "check", true, true},
		{"a claim", "transactions", "claim", false, true},
	} {
		t.Run(c.name, func(t *testing.T) {
			harmed := 0
			for run := range *lockSeeds * len(visitors) {
				d := lockedDesign(t, 1+run, c.store, c.way, visitors[run%len(visitors)], c.fenced)
				verdict, ops := verdictOf(t, d.text)
				r := readBackOf(d, ops)
				if problems := slices.Concat(r.checkWrites(verdict), r.checkKeys(verdict)); problems != nil || len(r.rows) != d.keys {
					t.Errorf("%d of %d keys were read back: %q\n%s", len(r.rows), d.keys, problems, d.text)
				}
				if slices.ContainsFunc([]string{"lost", "dropped-writes", "double-booked"}, func(name string) bool { return verdict.counts[name].IDs != nil }) {
					harmed++
				}
			}
			if t.Logf("%d runs did harm", harmed); (harmed == 0) != c.sound {
				t.Errorf("whether the design is sound should be %t", c.sound)
			}
		})
	}
}

// Two requests have one key. The first pauses before it writes, and resumes once the second is confirmed.
func TestAnOverwrittenConfirmationIsHarmUnlessAnUpdateReplacedIt(t *testing.T) {
	const (
		put   = "wait 100ms\n    call db put key=$key value=$id"
		check = "call db get key=$key\n    missing\n    else\n      fail\n    " + put
		lock  = "call cache add key=lock-$key value=$id ttl=1s\n    " + put
		text  = `system seed=1
part db replication
part cache memcached
service slow
  on book
    %s
service api
  on book
    %s
visitors first
  on book
    timeout %s
      ask slow book
visitors second
  on book
    ask api book
  on look%s
    call db get key=$key
  on audit
    call db get key=$key
at 1s command first.1 visit book
at 1050ms pause slow.1
at 4s command second.1 visit book
at 5s resume slow.1
at 6s command second.1 visit look
at 7s command second.1 audit of=book
run until=audited
`
	)
	for name, c := range map[string]struct{ first, second, timeout, want string }{
		"a booking that timed out":           {check, check, "1s", "dropped-writes stale"},
		"a booking that timed out later":     {check, check, "3500ms", "dropped-writes"},
		"a booking that failed after it":     {check + "\n    fail", check, "1m", "dropped-writes"},
		"a booking that was confirmed too":   {check, check, "1m", "dropped-writes double-booked"},
		"a booking under a lock that lapsed": {lock, lock, "3500ms", "dropped-writes"},
		"an update that was given up before": {put, put, "1s", "dropped-writes stale"},
		"an update that overlaps":            {put, put, "1m", ""},
		"an update that overlaps, and fails": {put, put, "3500ms", ""},
		"an update of what was registered":   {put, check, "1m", ""},
	} {
		for _, reads := range []string{"", " reads=book"} {
			verdict, ops := verdictOf(t, fmt.Sprintf(text, c.first, c.second, c.timeout, reads))
			var harm []string
			for _, count := range verdict.Counts {
				if count.Harm && count.IDs != nil {
					harm = append(harm, count.Name)
				}
			}
			overwrote := func(o sim.Op) bool { read, _ := o.Out.(machine.Confirmed); return o.ID == 3 && read.Value == "o1" }
			if got := strings.Join(harm, " "); got != c.want || !slices.ContainsFunc(ops, overwrote) {
				t.Errorf("%s%s: got %q, want %q, after %v", name, reads, got, c.want, ops)
			}
		}
	}
}
