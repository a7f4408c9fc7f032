package stagetest

import (
	"flag"
	"math/rand/v2"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// PlayRandom plays random sequences of one to four incidents, repairs and plain faults, at random times and with random settings. It
// calls check before each further action, and once the last one has settled. With -v it prints every end card.
//
// It plays the seeds from 1 to seeds, unless the flags of package enginetest say otherwise: -seeds N plays N of them, and -seed S only
// that one. make test-seeds runs the tests named TestRandomIncidents.
func PlayRandom(t *testing.T, p *engine.Protocol, seeds int, check func(*Run)) {
	t.Helper()
	first, last := 1, seeds
	flag.Visit(func(f *flag.Flag) {
		switch n, _ := strconv.Atoi(f.Value.String()); f.Name {
		case "seed":
			first, last = n, n
		case "seeds":
			last = n
		}
	})
	for seed, failures := first, 0; seed <= last && failures < 3; seed++ {
		if !t.Run("seed="+strconv.Itoa(seed), func(t *testing.T) { playSeed(t, p, seed, check) }) {
			failures++
		}
	}
}

func playSeed(t *testing.T, p *engine.Protocol, seed int, check func(*Run)) {
	box, random := p.Sandbox, rand.New(rand.NewPCG(uint64(seed), 0))
	settings := []string{"seed=" + strconv.Itoa(seed)}
	for _, s := range box.Settings {
		if random.IntN(2) == 0 {
			settings = append(settings, s.Param+"="+s.Choices[random.IntN(len(s.Choices))])
		}
	}
	setup := strings.Join(settings, " ")
	rec := Sandbox(t, p, setup)
	wait := func(d engine.Duration) { rec.Run(rec.Head().Now() + engine.Time(d)) }
	some := func(limit engine.Duration) engine.Duration { // in whole milliseconds, and more often short than long
		return engine.Duration(random.Int64N(1+int64(limit/engine.Millisecond)>>random.IntN(3))) * engine.Millisecond
	}
	wait(some(box.Settle / 2))
	for left := 1 + random.IntN(4); left > 0 && rec.Head().Ending() == nil; left-- {
		for range 20 {
			if Press(t, rec, randomIncident(box, random), 0) {
				break
			}
		}
		if left > 1 {
			wait(some(box.Settle))
		} else {
			wait(box.Settle)
		}
		r := &Run{Answer: Answer(rec), Recording: rec, Settled: left == 1 || rec.Head().Ending() != nil, t: t, setup: setup}
		if e := rec.Head().Ending(); e != nil && e.Reason != sim.Violation {
			r.Errorf("the run ends early: %s", e.Text)
		}
		if r.Settled && testing.Verbose() {
			t.Log(r)
		}
		check(r)
	}
}

// randomIncident draws one of a sandbox's incidents or a plain fault. It may not apply.
func randomIncident(box *engine.Sandbox, random *rand.Rand) engine.Incident {
	if random.IntN(2) == 0 {
		return box.Incidents[random.IntN(len(box.Incidents))]
	}
	verb := []string{"crash", "isolate", "restart", "restart", "heal", "heal"}[random.IntN(6)]
	return engine.Incident{Title: verb, Lines: func(s *engine.Snapshot) []string {
		ids := s.Select(func(m engine.Member) bool { return !m.Outside && m.Down == (verb == "restart") })
		switch {
		case verb == "heal" && s.Impaired:
			return []string{verb}
		case verb == "heal" || len(ids) == 0:
			return nil
		}
		return []string{verb + " " + ids[random.IntN(len(ids))].String()}
	}}
}
