package inspect

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/internal/machine"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/kafka"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// A run is a recorded system with its journal.
type run struct {
	*testing.T
	*Journal
	system *engine.System
}

func play(t *testing.T, text string) run {
	t.Helper()
	script, err := scenario.Parse(text, compose.Lookup(nil))
	if err != nil {
		t.Fatal(err)
	}
	result, err := scenario.Run(script)
	if err != nil {
		t.Fatal(err)
	}
	j, err := NewJournal(result.Branches[0].Recording())
	if err != nil {
		t.Fatal(err)
	}
	return run{t, j, script.Cluster.Protocol.System}
}

func builtIn(t *testing.T, name string) run {
	t.Helper()
	text, err := os.ReadFile("../scenarios/" + name + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	return play(t, string(text))
}

func (r run) end() sim.EventID { return r.rec.Head().Count() }

func (r run) count(name string) Count {
	r.Helper()
	results, err := ResultsOf(r.rec.Head(), nil)
	if err != nil {
		r.Fatal(err)
	}
	return results.Counts[slices.IndexFunc(results.Counts, func(c Count) bool { return c.Name == name })]
}

// path returns a path with machine names in its texts.
func (r run) path(id string, k sim.EventID) *Path {
	r.Helper()
	p, err := r.Path(id, k)
	if err != nil {
		r.Fatal(err)
	}
	for i := range p.Steps {
		p.Steps[i].Text = r.system.Display(p.Steps[i].Text)
	}
	return p
}

func textOf(p *Path) (text string) {
	for _, s := range p.Steps {
		text += s.Text + "\n"
	}
	return text
}

// expect fails unless a path has steps that match the patterns, in order.
func (r run) expect(p *Path, patterns ...string) {
	r.Helper()
	steps := p.Steps
	for _, pattern := range patterns {
		i := slices.IndexFunc(steps, func(s Step) bool { return regexp.MustCompile(pattern).MatchString(s.Text) })
		if i < 0 {
			r.Fatalf("%s has no step %q at its place:\n%s", p.ID, pattern, textOf(p))
		}
		steps = steps[i+1:]
	}
}

func TestHarmIsFollowedToItsCause(t *testing.T) {
	for _, c := range []struct {
		scenario, count string
		steps           []string
	}{
		{"checkout-acks-1", "lost", []string{"^people.1 sends it to edge.p1", `^edge.p1 forwards it to api\.`, "calls log: `send",
			"^log.n1 appends it to partition 0 at offset .*acks=1.*cut log.n1 off from log.n2 and log.n3", "confirmation. Only log.n1 has it", "^log.n1 crashes",
			"^log.n2 becomes the leader of partition 0, and doesn't have it", "^log.n1 truncates partition 0.*last copy", "doesn't find it"}},
		{"double-charge", "duplicated", []string{"consumes it from log.$", "^pay.n1 charges order", "crashes", "consumes it from log again", "^pay.n1 charges order .* again", "2 times"}},
		{"failover-async", "lost", []string{"^db.n1 appends it", "Only db.n1 has it", "^db.n. becomes the leader of the log, and doesn't have it", "doesn't find it"}},
		{"cache-stale-set", "stale", []string{"calls cache: `get", "This is a stale read"}},
	} {
		t.Run(c.scenario, func(t *testing.T) {
			r := builtIn(t, c.scenario)
			p := r.path(r.count(c.count).IDs[0], r.end())
			r.expect(p, c.steps...)
			if !p.Harmed || p.Steps[len(p.Steps)-1].Tone != Harm {
				t.Errorf("the path doesn't end in harm: %+v", p)
			}
			if c.count == "duplicated" && !slices.ContainsFunc(p.Steps, func(s Step) bool { return s.Tone == Harm && strings.HasPrefix(s.Text, "pay.n1") }) {
				t.Errorf("the second charge is not marked as harm: %+v", p)
			}
		})
	}
}

// batched sends orders fast enough that most share a Produce or a FetchResponse with others, and that o1, o10 and o100 all exist.
const batched = `system seed=3 latency=300us..700us
part log kafka broker=3 partitions=2 acks=1 linger=40ms commit=after auto-offset-reset=earliest
part db cassandra node=3 write-consistency=QUORUM read-consistency=QUORUM
service api instances=2
  on order
    call log send $id key=$id
service writer instances=2
  on log
    call db insert key=$id value=paid
visitors people
  on order
    timeout 2s
      ask api order
  on audit
    call db select key=$id consistency=ALL
at 7s load people.1 visit order every=exp(5ms) until=8500ms
at 8s partition log.n1 | log.n2 log.n3
at 8300ms crash log.n1
at 8300ms heal
at 19s restart log.n1
run 30s
command people.1 audit of=order
run until=audited
`

// The paths are compared with what the brokers find on their disks after the run.
func TestEveryPathHoldsItsOwnWritesAndNoOthers(t *testing.T) {
	r := play(t, batched)
	end, lost, applied := r.end(), r.count("lost").IDs, r.count("applied").IDs
	var paths []*Path
	for _, op := range r.rec.Head().Ops() {
		if isVisit(&op) {
			paths = append(paths, r.path(machine.RequestID(op.ID), end))
		}
	}
	onDisk := map[string][]string{} // by ID: "log.n2 partition 0 at offset 7"
	for _, m := range r.plan.Part("log").Servers {
		r.act("crash " + m.Name)
		disk := r.rec.Head().Snapshot(nil).Running.Disk(m.ID.Index() - 1)
		for _, partition := range []string{"0", "1"} {
			for offset, record := range engine.Records[kafka.Record](disk, "log "+partition) {
				onDisk[record.Value] = append(onDisk[record.Value], engine.Sprint("% partition % at offset %", m.Name, partition, offset))
			}
		}
	}
	write, anyID := regexp.MustCompile(`^(log\.n\d) (?:appends|replicates) it to (partition \d at offset \d+)`), regexp.MustCompile(`\bo\d+\b`)
	sharing := map[sim.EventID]int{}
	for _, p := range paths {
		var kept []string
		for _, s := range p.Steps {
			if m := write.FindStringSubmatch(s.Text); m != nil {
				kept = append(kept, m[1]+" "+m[2])
				sharing[s.Event]++
			} else if broker, _, ok := strings.Cut(s.Text, " truncates "); ok {
				kept = slices.DeleteFunc(kept, func(at string) bool { return strings.HasPrefix(at, broker) })
			}
		}
		text := textOf(p)
		if slices.Sort(kept); !slices.Equal(kept, onDisk[p.ID]) {
			t.Fatalf("%s is on disk at %q, but its path leaves it at %q:\n%s", p.ID, onDisk[p.ID], kept, text)
		}
		if slices.ContainsFunc(anyID.FindAllString(text, -1), func(id string) bool { return id != p.ID }) {
			t.Fatalf("the path of %s names another request:\n%s", p.ID, text)
		}
		inserts, deliveries := strings.Count(text, "commit log"), strings.Count(text, "consumes it")
		if inserts != 3*deliveries || (deliveries > 0) != (len(kept) > 0) {
			t.Fatalf("%s has %d deliveries and %d writes in db, and is kept at %q:\n%s", p.ID, deliveries, inserts, kept, text)
		}
		if isLost := slices.Contains(lost, p.ID); p.Harmed != (isLost || slices.Contains(applied, p.ID)) || isLost && !strings.Contains(text, "last copy in log") {
			t.Fatalf("%s: harmed is %v, lost is %v:\n%s", p.ID, p.Harmed, isLost, text)
		}
	}
	batches := 0
	for _, n := range sharing {
		batches += min(1, n-1)
	}
	if len(paths) < 200 || len(lost) < 10 || batches < 50 {
		t.Errorf("the run tests too little: %d orders, %d lost, %d batches", len(paths), len(lost), batches)
	}
}

// act applies an action at the head.
func (r run) act(line string) {
	r.Helper()
	words, _ := engine.Words(line)
	a, err := sim.ParseAction(r.rec.Head().Protocol(), r.system.Resolve(words))
	if err == nil {
		err = r.rec.Act(a)
	}
	if err != nil {
		r.Fatal(err)
	}
}

func TestAPathEndsAtTheGivenEventAndFollowsAChangedRun(t *testing.T) {
	r := builtIn(t, "checkout-acks-1")
	id := r.count("lost").IDs[0]
	whole := r.path(id, r.end())
	confirmed := whole.Steps[slices.IndexFunc(whole.Steps, func(s Step) bool { return strings.Contains(s.Text, "confirmation") })].Event
	if p := r.path(id, confirmed); p.Harmed || p.Steps[len(p.Steps)-1].Event != confirmed {
		t.Errorf("the path includes events after %d:\n%s", confirmed, textOf(p))
	}
	until := r.rec.Head().Now()
	if err := r.rec.Rewind(confirmed); err != nil {
		t.Fatal(err)
	}
	r.act("heal")
	r.rec.Run(until + engine.Time(30*engine.Second))
	p := r.path(id, r.end())
	if r.expect(p, "confirmation", "^log.n2 replicates it", "consumes it"); strings.Contains(textOf(p), "truncates") {
		t.Errorf("the path comes from the old run:\n%s", textOf(p))
	}
	for _, bad := range []string{"", "o0", "o017", "17", "o99999", "o99999999999999999999", machine.RequestID(1) + " "} {
		if _, err := r.Path(bad, r.end()); err == nil || !strings.Contains(err.Error(), "go from o1 to") {
			t.Errorf("Path(%q): got the error %v", bad, err)
		}
	}
}

func TestResultsAreNotMeasuredBeforeTheAudit(t *testing.T) {
	r := builtIn(t, "checkout-acks-1")
	ops := r.rec.Head().Ops()
	w, err := r.rec.Seek(r.end() - 50)
	if err != nil {
		t.Fatal(err)
	}
	before, _ := ResultsOf(w, nil)
	for _, c := range before.Counts {
		if c.Harm && (c.Unmeasured == "" || c.IDs != nil) {
			t.Errorf("while the audit runs: %+v", c)
		}
	}
	after, _ := ResultsOf(r.rec.Head(), nil)
	if audited := ops[len(ops)-1].Out.(machine.Audited); len(r.count("lost").IDs) != audited.Lost || after.Confirmed != audited.Checked || r.count("lost").Route != "order" {
		t.Errorf("the results are %+v, and the audit's are %+v", after, audited)
	}
}

func TestIDsAreFoundAsWholeWords(t *testing.T) {
	for text, want := range map[string][]engine.OpID{
		"send o17 key=o17": {17}, "('o1', 'o170')": {1, 170}, "foo17 o17x o017 o": nil,
		"\x03o177\x04o170": {17, 170}, // the byte after the first string is a digit
	} {
		if got := machine.RequestsIn(text); !slices.Equal(got, want) {
			t.Errorf("machine.RequestsIn(%q) = %v, want %v", text, got, want)
		}
	}
}
