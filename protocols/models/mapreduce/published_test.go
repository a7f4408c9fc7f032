package mapreduce

import (
	"flag"
	"math"
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

// full is set by make sweep, which uses 5 seeds. The default is 1.
var full = flag.Bool("full", false, "check the published times with 5 seeds")

// The paper's cluster, sections 5.3 to 5.5. Task durations, the start of backup tasks and the speed of the 5 stragglers are fitted.
const (
	machines = 1746
	slow     = 5
	killed   = 200
)

func sort() Params {
	p := defaults()
	p.Maps, p.Reduces, p.Near, p.Startup, p.Ping = 15000, 4000, 950_000, engine.Minute, 10*engine.Second
	p.Map, p.Reduce = engine.Between(13*engine.Second, 17*engine.Second), engine.Between(135*engine.Second, 205*engine.Second)
	return p
}

// seconds returns a job's duration on the paper's cluster when kills workers are killed and restarted 4 minutes into the job.
func seconds(t *testing.T, seed uint64, p Params, kills int) float64 {
	t.Helper()
	w, err := sim.New(&Protocol, sim.Options{Seed: seed, NoTrace: true, Counts: map[byte]int{'w': machines}, Params: p, Settings: sim.Settings{Limit: 5_000_000, Bytes: 2 << 30}})
	if err != nil {
		t.Fatal(err)
	}
	r := engine.Stream(seed, 77, 0, 0)
	some := func() string { return "w" + strconv.Itoa(1+r.IntN(machines)) }
	for range slow {
		scenariotest.Do(t, w, "slow "+some()+" speed=18.5%")
	}
	scenariotest.Do(t, w, "command m1 run")
	if kills > 0 {
		w.Run(engine.Time(4 * engine.Minute))
		for range kills {
			id := some()
			scenariotest.Do(t, w, "crash "+id, "restart "+id)
		}
	}
	for w.Ops()[0].Open() && w.Next(engine.Time(engine.Hour)) {
	}
	if w.Ops()[0].Open() {
		t.Fatalf("the job did not finish: %+v", w.Ending())
	}
	return float64(w.Ops()[0].ReturnAt) / float64(engine.Second)
}

func TestASortTakesAsLongAsPublished(t *testing.T) {
	seeds := 1
	if *full {
		seeds = 5
	}
	without := sort()
	without.Backups = false
	for seed := 1; seed <= seeds; seed++ {
		shorter := 0.0
		for _, c := range []struct {
			name      string
			params    Params
			kills     int
			published float64
		}{
			{"normal execution", sort(), 0, 891},
			{"200 workers killed", sort(), killed, 933},
			{"no backup tasks", without, 0, 1283},
		} {
			got := seconds(t, uint64(seed), c.params, c.kills)
			t.Logf("seed %d, %s: %.0f s, published %.0f s", seed, c.name, got, c.published)
			if math.Abs(got-c.published) > c.published/20 {
				t.Errorf("seed %d, %s: %.0f s is more than 5%% away from %.0f s", seed, c.name, got, c.published)
			}
			if got <= shorter {
				t.Errorf("seed %d, %s: %.0f s is not more than %.0f s", seed, c.name, got, shorter)
			}
			shorter = got
		}
	}
}
