package compose_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/compose"
	"quorumlab/protocols/compose/inspect"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

const groupOrders = 24

// groupSystem has services that each count, in their own database, how often they have handled each record. The audit reads the first.
// The poisoned one, if any, can't get past o9 until `visit cure`.
func groupSystem(g *generated, seed int, groups []string, commit, poisoned string) {
	g.line("system seed=%d latency=%s", seed, g.any("300us..700us", "1ms..20ms"))
	g.line("part log kafka broker=3 partitions=%s min-insync-replicas=2 commit=%s auto-commit-interval=1s max-poll-records=%s auto-offset-reset=earliest "+
		"session=4s heartbeat=1s initial-rebalance-delay=%s broker-session=2s broker-heartbeat=500ms request-timeout=5s",
		g.any("1", "3"), commit, g.any("1", "500"), g.any("0ms", "500ms"))
	g.line("service api\n  on order\n    call log send $id key=$id")
	for _, name := range groups {
		g.line("part %s-db postgres tables=rows:integer,poison rows=poison/o9:1\nservice %[1]s instances=%s", name, g.any("1", "2"))
		body := []string{"work " + g.any("1ms", "300ms")}
		if name == poisoned {
			body = append(body, "call "+name+"-db select key=$id table=poison", "above 0", "  fail")
		}
		g.handler("on log", append(body, "call "+name+`-db sql "INSERT INTO rows VALUES ('$id', 1) ON CONFLICT (id) DO UPDATE SET value = rows.value + 1"`)...)
	}
	g.line("visitors people\n  on order\n    ask api order\n  on audit\n    call %s-db select key=$id", groups[0])
	g.handler("on read reads=order", "work 1ms") // so that every counter is measured
	g.handler("on cure", "work 1ms", "call "+groups[0]+"-db delete key=o9 table=poison", "call "+groups[1]+"-db delete key=o9 table=poison")
}

func startTrial(t *testing.T, g *generated) *trial {
	r := &trial{T: t, system: g, script: mustCompile(t, g.text.String())}
	t.Cleanup(func() {
		if t.Failed() {
			t.Logf("the scenario:\n%s%s", &g.text, strings.Join(r.lines, "\n"))
		}
	})
	options := r.script.Cluster.Options
	options.NoTrace, options.NoFirm, options.Check = true, true, true
	var err error
	if r.world, err = sim.New(r.script.Cluster.Protocol, options); err != nil {
		t.Fatal(err)
	}
	return r
}

// handled lists the orders that a group's database has never counted, and those that it has counted more than once.
func (r *trial) handled(group string) (never, twice []engine.OpID) {
	for op := engine.OpID(1); op <= groupOrders; op++ {
		if !r.world.Ops()[op-1].Succeeded() {
			r.Fatalf("o%d has not been confirmed", op)
		}
		if n := r.measure(fmt.Sprintf("%s-db.value rows/o%d", group, op)); n <= 0 {
			never = append(never, op)
		} else if n > 1 {
			twice = append(twice, op)
		}
	}
	return never, twice
}

// Brokers and consumers suffer faults, and then one group stays down or stuck. The lag, the caption and the audit of the first group must agree
// with what each group's database has counted, both then and after all have recovered.
func TestEachConsumerGroupAgreesWithItsOwnDatabase(t *testing.T) {
	seen := map[string]bool{}
	for seed := *firstSystem; seed < *firstSystem+*systemCount/2; seed++ {
		t.Run(strconv.Itoa(seed), func(t *testing.T) {
			g := &generated{Rand: rand.New(rand.NewPCG(uint64(seed), 2)), routes: slices.Repeat([]string{"order"}, groupOrders)}
			groups, commit, troubled, poisoned := []string{"a", "b", "c"}[:2+g.IntN(2)], g.any("after", "auto", "before"), g.any("a", "b"), ""
			if g.oneIn(2) && commit != "before" {
				poisoned = troubled
			}
			groupSystem(g, seed, groups, commit, poisoned)
			r := startTrial(t, g)
			var victims, stopped []string
			for _, m := range r.script.Cluster.Protocol.System.Machines {
				if name, _, _ := strings.Cut(m, "."); name == troubled && poisoned == "" {
					stopped = append(stopped, m)
				} else if strings.HasPrefix(m, "log.n") || slices.Contains(groups, name) {
					victims = append(victims, m)
				}
			}
			events := g.timeline(victims)
			for _, m := range stopped {
				events = append(events, event{6000, "crash " + m})
			}
			slices.SortStableFunc(events, func(a, b event) int { return a.at - b.at })
			for _, e := range events {
				r.wait(engine.Duration(e.at)*engine.Millisecond - engine.Duration(r.world.Now()))
				r.do(e.line)
			}
			r.wait(40 * engine.Second)
			r.command("people.1 audit of=order wait=2s")
			counted, behind := r.counters(), r.measure("log."+troubled+".lag")
			missing, _ := r.handled("a")
			for _, name := range groups {
				// A group may have handled records that it has not committed. With commit=before, it may have skipped some.
				never, _ := r.handled(name)
				lag := r.measure("log." + name + ".lag")
				if name != troubled && lag != 0 || name == troubled && (lag == 0 || lag > groupOrders) || lag < len(never) && commit != "before" {
					t.Errorf("%s has a lag of %d, and has not handled %v", name, lag, never)
				}
			}
			caption := engine.DrawScene(r.world.Protocol(), r.world.Snapshot(nil)).Group("log").Note
			if want := fmt.Sprintf("lag %d (%s)", behind, troubled); caption != want || r.measure("log.lag") != behind {
				t.Errorf("the caption is %q and log.lag is %d, want %q", caption, r.measure("log.lag"), want)
			}

			r.command("people.1 visit cure")
			for _, m := range stopped {
				r.do("restart " + m)
			}
			r.wait(30 * engine.Second)
			lost, _ := r.handled("a")
			waiting := slices.DeleteFunc(missing, func(op engine.OpID) bool { return slices.Contains(lost, op) })
			if !slices.Equal(counted[sim.LostWrites], lost) || !slices.Equal(counted[sim.StillWaiting], waiting) {
				t.Errorf("the audit counted %v, but %v were lost and %v were waiting", counted, lost, waiting)
			}
			for _, name := range groups {
				if never, _ := r.handled(name); never != nil && commit != "before" || r.measure("log."+name+".lag") != 0 {
					t.Errorf("in the end, %s has a lag of %d, and has not handled %v", name, r.measure("log."+name+".lag"), never)
				}
			}
			r.command("people.1 audit of=order")
			if _, twice := r.handled("a"); !slices.Equal(r.counters()[sim.DuplicateWrites], twice) {
				t.Errorf("the audit counted %v, but %v were duplicated", r.counters(), twice)
			}
			seen["lost"], seen["waiting"] = seen["lost"] || lost != nil, seen["waiting"] || len(waiting) > 0
		})
	}
	if *systemCount >= 30 && !(seen["lost"] && seen["waiting"]) {
		t.Errorf("the systems don't test both lost and waiting requests: %v", seen)
	}
}

// twoGroups adds an indexer, whose work the audit reads, to the worker of queued.
func twoGroups() string {
	return with(queued, "part pay payments", "part index postgres", "initial-", "session=3s heartbeat=500ms initial-") +
		"service indexer\n  on log\n    call index sql \"INSERT INTO orders VALUES ('$id', 'x') ON CONFLICT DO NOTHING\"\n" + with(shoppers, "call db", "call index") + twentyOrders
}

func TestConsumerGroupsAreIndependent(t *testing.T) {
	for name, text := range map[string]string{
		"another group is down": twoGroups() + "at 3050ms crash worker.1\nrun 3s\n" + auditOrders +
			"expect log.worker.lag = 10\nexpect log.indexer.lag = 0\nexpect log.lag indexer.1 = 0\nexpect still-waiting = 0\nexpect lost = 0\n",
		"another group's backlog hides no loss": with(twoGroups(), "    call index sql", "    try\n      call index sql") +
			"at 2s crash worker.1\nat 3050ms crash index.n1\nat 5s restart index.n1\nrun 1s\n" + briefAudit + "expect lost = 10\nexpect still-waiting = 0\n",
		"a new coordinator loads each group": twoGroups() + "at 3050ms crash worker.1\nat 3050ms crash log.n1\nrun 9s\nexpect log.worker.lag = 10\n" +
			"restart worker.1\nrun 9s\nexpect log.worked = 40\nexpect log.lag = 0\n",
	} {
		t.Run(name, func(t *testing.T) { meetsExpectations(t, text) })
	}
}

func TestAMonitorChecksEachGroupByItself(t *testing.T) {
	// The worker has handled the records that the indexer skips.
	meetsExpectations(t, with(twoGroups(), "commit=after", "commit=before", "    call index sql", "    work 300ms\n    call index sql")+
		"at 3s crash indexer.1\nat 4s restart indexer.1\nrun 10s\nexpect violations log.every-record-is-worked-on >= 1\n")
}

func TestFollowAndTheStageTellGroupsApart(t *testing.T) {
	rec := recordingOf(t, twoGroups()+"at 3050ms crash indexer.1\nrun 3s\n"+briefAudit)
	journal, _ := inspect.NewJournal(rec)
	for id, want := range map[string]string{"o1": "o1 was confirmed after", "o11": "still waiting in indexer's backlog in partition 0 of log."} {
		path, err := journal.Path(id, rec.Head().Count())
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(path.Outcome, want) || id == "o1" && slices.ContainsFunc(path.Steps, func(s inspect.Step) bool { return s.Tone != "" }) {
			t.Errorf("the path of %s is %+v", id, path)
		}
	}
	scene, err := journal.Part("log", rec.Head().Count())
	if err != nil {
		t.Fatal(err)
	}
	for box, want := range map[string]string{"Group worker": "lag 0", "Group indexer": "lag 10"} {
		if got := scene.Group(box).Note; got != want {
			t.Errorf("%s says %q, want %q", box, got, want)
		}
	}
}

func TestAQueueRefusesAConsumerThatWouldNotGetEveryJob(t *testing.T) {
	const consumer = "  on log\n    work 1ms\n"
	for text, want := range map[string]string{
		throughRabbitMQ("") + "service other\n" + consumer: "use Kafka or a second queue",
		queued + consumer: "worker already has a handler for log",
	} {
		if _, err := scenario.Parse(text, compose.Lookup(nil)); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got %v, want %q", err, want)
		}
	}
}
