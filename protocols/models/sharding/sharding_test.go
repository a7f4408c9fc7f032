package sharding

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/sim"
)

func params(change func(*Params)) Params {
	p := defaults()
	change(&p)
	return p
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Draw(randomCommand), enginetest.Reconfigures(), recovers(viaRouter), recovers(viaClient), enginetest.Params(defaults(),
		params(func(p *Params) { p.By, p.Work = bySlots, 0 }),
		params(func(p *Params) { p.Borders, p.Transfers, p.Sums, p.Work = []string{"acc/g"}, atomic, atMoment, 0 }),
		params(func(p *Params) {
			p.Borders, p.Transfers, p.Sums, p.Via = []string{"acc/g"}, atomic, atMoment, viaClient
		}),
		params(func(p *Params) { p.By = byRing }),
		params(func(p *Params) { p.By, p.Points, p.Bound, p.Transfers, p.Sums = byRing, 1, 250_000, atomic, atMoment }),
		params(func(p *Params) { p.By = byMod }),
		params(func(p *Params) { p.By, p.Via = byJump, viaClient }),
		params(func(p *Params) { p.By, p.Slots, p.Via, p.Work = bySlots, 12, viaClient, 0 })))
}

// recovers runs a writer on n1 and a reader on n2.
func recovers(via string) enginetest.Option {
	return enginetest.Recovers(enginetest.Recovery{
		Scenario: "cluster sharding via=" + via + " seed=1\nload c1 put key=Ann value=v% every=250ms\nload c2 get key=Mia every=250ms\nrun 1s",
		Within:   4 * defaults().Retry, // one retry, and the operations that have queued up
		Window:   5 * engine.Second,
		Blocks: func(o enginetest.Outage, client string) string {
			switch {
			case o.Returned:
			case o.Role == "router" && via == viaRouter:
				return "there is only one router"
			case o.Role == "shard" && client == "c"+strconv.Itoa(o.Node.Index()):
				return "a shard has no replicas"
			}
			return ""
		},
	})
}

func TestARestartedShardRemembersTheLatestSnapshotRead(t *testing.T) {
	w := newWorld(t, "sums=moment")
	scenariotest.Do(t, w, "command c1 sum acc")
	w.Run(engine.Time(engine.Second))
	scenariotest.Do(t, w, "crash n1", "restart n1")
	w.Run(engine.Time(2 * engine.Second))
	if s, _ := engine.Find[*shard](w.Global(), engine.ID('n', 1)); s.read != 1 {
		t.Errorf("expected timestamp 1, so that later writes are ordered after the sum, got %d", s.read)
	}
}

// randomCommand returns a random command on a small set of keys, which move often.
func randomCommand(r *engine.Rand, to engine.NodeID, members []engine.NodeID) any {
	keys := []string{"Ann", "Mia", "Noah", "7", "{Ann}", "acc/ann", "acc/zoe"}
	key := keys[r.IntN(len(keys))]
	switch {
	case to.Letter() == 'c' && r.IntN(4) == 0:
		return Sum{"acc"}
	case to.Letter() == 'c' && r.IntN(3) == 0:
		return Transfer{"acc/ann", "acc/zoe", 1 + r.IntN(20)}
	case to.Letter() == 'c' && r.IntN(2) == 0:
		return Get{key}
	case to.Letter() == 'c':
		return Put{key, strconv.Itoa(r.IntN(1000))}
	case r.IntN(4) == 0:
		return Rebalance{}
	case r.IntN(4) == 0:
		return Split{key}
	}
	shards := slices.DeleteFunc(slices.Clone(members), func(id engine.NodeID) bool { return id.Letter() != 'n' })
	return Move{key, shards[r.IntN(len(shards))]}
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestKeysSortInNaturalOrder(t *testing.T) {
	keys := []string{"", "7", "64", "1000", "1001", "3000", "007", "Ann", "ben", "Mia", "mia", "Zoe"}
	for i := range keys {
		for j := range keys {
			if before(keys[i], keys[j]) != (i < j) {
				t.Errorf("%q before %q: %v", keys[i], keys[j], before(keys[i], keys[j]))
			}
		}
	}
}

func TestEachPartitioningSchemeAssignsTheExpectedOwner(t *testing.T) {
	shards := []engine.NodeID{engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3)}
	for _, c := range []struct {
		by, borders, key string
		owner            int
	}{
		{byRange, "G N", "Mia", 2}, {byRange, "G N", "Ann", 1}, {byRange, "G N", "Noah", 3}, {byRange, "G N", "frank", 1}, {byRange, "G N", "17", 1},
		{byRange, "1001 2001", "1000", 1}, {byRange, "1001 2001", "1001", 2}, {byRange, "1001 2001", "3001", 3},
		{bySlots, "", "somekey", 3}, {bySlots, "", "foo{bar}{zap}", 1},
	} {
		p := params(func(p *Params) { p.By, p.Borders = c.by, strings.Fields(c.borders) })
		if m := initialMap(&p, shards); m.owner(c.key) != shards[c.owner-1] {
			t.Errorf("by %s %s: %s belongs to %v", c.by, c.borders, c.key, m.owner(c.key))
		}
	}
}

func TestASumQueriesOnlyShardsThatMayStoreItsPrefix(t *testing.T) {
	shards := []engine.NodeID{engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3)}
	for _, c := range []struct{ by, borders, group, want string }{
		{byRange, "G N", "Mia", "n2"}, {byRange, "G N", "acc", "n1"}, {byRange, "G N", "17", "n1"}, {byRange, "acc/g acc/n", "acc", "n1 n2 n3"},
		{byRange, "acc/g acc/n", "Mia", "n3"}, {byRange, "Mia Mia/g", "Mia", "n2 n3"}, {bySlots, "", "Mia", "n1 n2 n3"}, {byMod, "", "Mia", "n1 n2 n3"},
	} {
		p := params(func(p *Params) { p.By, p.Borders = c.by, strings.Fields(c.borders) })
		m, asked := initialMap(&p, shards), []string(nil)
		for _, id := range shards {
			if m.mayHave(id, c.group) {
				asked = append(asked, id.String())
			}
		}
		if got := strings.Join(asked, " "); got != c.want {
			t.Errorf("by %s %s: for %s expected %s to be queried, got %s", c.by, c.borders, c.group, c.want, got)
		}
	}
}

func TestBothHalvesOfASplitRangeStayWithItsShard(t *testing.T) {
	p := defaults()
	shards := []engine.NodeID{engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3)}
	r := &router{atlas: atlas{Now: *initialMap(&p, shards), Shards: shards}}
	next, why := r.nextMap(Split{At: "K"})
	if next == nil {
		t.Fatal(why)
	}
	if ways := r.Now.ways(next); len(ways) > 0 {
		t.Errorf("expected no keys to move, got %v", ways)
	}
	if next.owner("Jim") != shards[1] || next.owner("Mia") != shards[1] || next.owner("Noah") != shards[2] {
		t.Errorf("expected every key to stay on its shard, got %v", next.Parts)
	}
}

func TestBadInputReportsItsPositionAndTheAllowedValues(t *testing.T) {
	for _, c := range []struct{ text, want string }{
		{"cluster sharding shard=1", "line 1, column 18: cluster: "},
		{"cluster sharding by=name", "line 1, column 18: cluster: by: expected"},
		{"cluster sharding slots=20000", "line 1, column 18: cluster: slots: expected at most 16384, not 20000"},
		{"cluster sharding\ncommand c1 transfer from=acc/a to=acc/b amount=0", "line 2"},
		{"cluster sharding\ncommand c1 move 3 to=n2", "line 2"},
		{"cluster sharding\nexpect owner Mia", "line 2"},
	} {
		if _, err := scenario.Parse(c.text, scenariotest.Only(&Protocol)); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("%q: expected %q, got %v", c.text, c.want, err)
		}
	}
}

// An invalid command returns a refusal, and no keys move.
func TestTheRouterExplainsWhyItRejectsACommand(t *testing.T) {
	for _, c := range []struct{ cluster, command, want string }{
		{"by=slots", "r1 move 20000 to=n1", "there is no slot 20000"},
		{"by=slots", "r1 move x to=n1", "there is no slot x"},
		{"by=range", "r1 move Mia to=c1", "there is no shard c1"},
		{"by=range", "r1 split at=G", "that key is already a range boundary"},
		{"by=slots", "r1 split at=G", "only ranges can be split"},
		{"by=mod", "r1 move 1 to=n2", "only ranges and slots can be moved"},
		{"by=ring bound=25%", "r1 rebalance", "keys cannot be rebalanced when loads are bounded"},
		{"by=range", "c1 transfer from=Ann to=Zoe amount=3", "it needs two different keys with the same prefix"},
	} {
		w := newWorld(t, c.cluster)
		scenariotest.Do(t, w, "command "+c.command)
		w.Run(engine.Time(engine.Second))
		if ops := w.Ops(); len(ops) != 1 || ops[0].Out == nil || !strings.Contains(engine.TextOf(ops[0].Out), c.want) {
			t.Errorf("%s: expected %q, got %+v", c.command, c.want, ops)
		}
	}
}

// newWorld returns a cluster with the parameters in words, written as on a cluster line.
func newWorld(t testing.TB, words string) *sim.World {
	t.Helper()
	ws, err := engine.Words(words)
	if err != nil {
		t.Fatal(err)
	}
	p, err := engine.ParseForm(defaults(), "cluster", ws)
	if err != nil {
		t.Fatal(err)
	}
	w, err := sim.New(&Protocol, sim.Options{Seed: 1, Params: p, Check: true})
	if err != nil {
		t.Fatal(err)
	}
	return w
}

func TestRebalancingMovesTheMinimumNumberOfPartitions(t *testing.T) {
	shards := []engine.NodeID{engine.ID('n', 1), engine.ID('n', 2), engine.ID('n', 3), engine.ID('n', 4)}
	for seed := range uint64(200) {
		r := engine.Stream(seed, 0, 0, 0)
		was, has := make([]engine.NodeID, 1+r.IntN(40)), map[engine.NodeID]int{}
		for i := range was {
			was[i] = shards[r.IntN(3)]
			has[was[i]]++
		}
		is, moved, least := slices.Clone(was), 0, 0
		balance(is, shards)
		for i := range is {
			if is[i] != was[i] {
				moved++
			}
		}
		share, more := len(was)/4, len(was)%4
		for _, n := range has {
			over := max(0, n-share)
			if over > 0 && more > 0 {
				over, more = over-1, more-1
			}
			least += over
		}
		has = map[engine.NodeID]int{}
		for _, id := range is {
			has[id]++
		}
		for _, id := range shards {
			if has[id] < share || has[id] > share+1 {
				t.Fatalf("seed %d: %v has %d of %d", seed, id, has[id], len(is))
			}
		}
		if moved != least {
			t.Fatalf("seed %d: %d of %d moved, but the minimum is %d", seed, moved, len(is), least)
		}
	}
}

func TestFaultsHaveTheExpectedOutcome(t *testing.T) {
	scenariotest.Folder(t, "testdata/*.txt", scenariotest.Only(&Protocol))
}

func TestAClientFindsAKeyThatHasMovedAwayFromACrashedShard(t *testing.T) {
	scenariotest.Says(t, &Protocol, `cluster sharding via=client seed=1
command c1 put key=Ann value=a
run 1s
command r1 move Ann to=n2
run 1s
crash n1
command c1 get key=Ann
run 2500ms
command c1 get key=Ann
run 100ms
expect acknowledged op=get = 2
`, "ok  expect acknowledged op=get = 2")
}
