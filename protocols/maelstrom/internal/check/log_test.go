package check

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
)

// A logGenerator is a correct broker with sparse and huge offsets, and its clients.
type logGenerator struct {
	run       *trace.Run
	logs      map[string][]any // pairs of an offset and a message
	positions [3]map[string]int
	sessions  [3]int
}

func (g *logGenerator) add(client int, in, out trace.Object, outcome trace.Outcome) {
	at := time.Duration(10 * len(g.run.Ops))
	g.run.Ops = append(g.run.Ops, trace.Op{
		Client: fmt.Sprint("c", client+1), Node: "n0", Session: g.sessions[client], Call: at, Return: at + 5,
		In: in, Out: out, Outcome: outcome,
	})
}

func (g *logGenerator) send(r *rand.Rand, client int, key string) {
	in := trace.Object{"type": "send", "key": key, "msg": jsonInt(len(g.run.Ops))}
	offset := jsonInt(1<<60 + 1000*len(g.run.Ops))
	switch r.IntN(10) {
	case 0:
		g.add(client, in, trace.Object{"code": jsonInt(11)}, trace.Fail)
		return
	case 1:
		g.add(client, in, nil, trace.Info)
		if r.IntN(2) == 0 {
			return
		}
	default:
		g.add(client, in, trace.Object{"offset": offset}, trace.OK)
	}
	g.logs[key] = append(g.logs[key], []any{offset, in["msg"]})
}

func (g *logGenerator) poll(client int, key string, most int) {
	from := g.positions[client][key]
	var pairs []any
	for _, pair := range g.logs[key] {
		if offset, _ := trace.Int(pair.([]any)[0]); int(offset) >= from && len(pairs) < most {
			pairs = append(pairs, pair)
			g.positions[client][key] = int(offset) + 1
		}
	}
	in := trace.Object{"type": "poll", "offsets": trace.Object{key: jsonInt(from)}}
	g.add(client, in, trace.Object{"msgs": trace.Object{key: pairs}}, trace.OK)
}

// generatedLog returns a correct history, whose last operation polls all of a key.
func generatedLog(r *rand.Rand, n int) *trace.Run {
	g := &logGenerator{run: &trace.Run{Workload: "kafka"}, logs: map[string][]any{}, positions: [3]map[string]int{{}, {}, {}}}
	for i := range n {
		client, key := r.IntN(3), fmt.Sprint(i/100*2+r.IntN(2))
		switch choice := r.IntN(20); {
		case choice == 0:
			g.sessions[client]++
			g.positions[client] = map[string]int{}
		case choice < 10:
			g.poll(client, key, r.IntN(5))
		default:
			g.send(r, client, key)
		}
	}
	g.sessions[0]++
	g.positions[0] = map[string]int{}
	for _, key := range slices.Sorted(maps.Keys(g.logs)) {
		g.poll(0, key, n)
		g.run.Ops[len(g.run.Ops)-1].Final = true
	}
	return g.run
}

func TestCorrectLogsPassAndCorruptedOnesFail(t *testing.T) {
	// Each corruption gets the history, the key of its last poll, that poll's pairs, and the key's acknowledged sends.
	type parts struct {
		run   *trace.Run
		key   string
		pairs []any
		sends []*trace.Op
	}
	respond := func(p parts, pairs []any) { p.run.Ops[len(p.run.Ops)-1].Out["msgs"] = trace.Object{p.key: pairs} }
	hideFromPolls := func(p parts, hidden func(offset int64) bool) {
		for _, poll := range succeeded(p.run, "poll") {
			byKey := poll.Out["msgs"].(trace.Object)
			pairs, _ := byKey[p.key].([]any)
			byKey[p.key] = slices.DeleteFunc(slices.Clone(pairs), func(pair any) bool {
				offset, _ := trace.Int(pair.([]any)[0])
				return hidden(offset)
			})
		}
	}
	offset := func(send *trace.Op) int64 {
		n, _ := trace.Int(send.Out["offset"])
		return n
	}
	corruptions := map[string]func(parts){
		"two messages at one offset": func(p parts) { p.sends[1].Out["offset"] = p.sends[0].Out["offset"] },
		"one message at two offsets": func(p parts) { respond(p, append(p.pairs, []any{jsonInt(1 << 62), p.sends[0].In["msg"]})) },
		"poll goes back":             func(p parts) { respond(p, append(p.pairs, p.pairs[0])) },
		"poll skips a message":       func(p parts) { respond(p, slices.Delete(p.pairs, 1, 2)) },
		"failed send was polled":     func(p parts) { p.sends[0].Outcome = trace.Fail },
		"lost message":               func(p parts) { hideFromPolls(p, func(o int64) bool { return o <= offset(p.sends[0]) }) },
		"message never polled":       func(p parts) { hideFromPolls(p, func(o int64) bool { return o >= offset(p.sends[1]) }) },
		"send offsets go back": func(p parts) {
			p.sends[1].Client = p.sends[0].Client
			*p.sends[0], *p.sends[1] = *p.sends[1], *p.sends[0]
		},
	}
	for seed := range uint64(50) {
		generate := func() *trace.Run { return generatedLog(rand.New(rand.NewPCG(seed, 0)), 200) }
		if findings := checkLog(generate(), Options{}); len(findings) > 0 {
			t.Fatalf("seed %d: a correct history has findings: %+v", seed, findings)
		}
		for kind, corrupt := range corruptions {
			p := parts{run: generate(), key: "3"}
			p.pairs = p.run.Ops[len(p.run.Ops)-1].Out["msgs"].(trace.Object)[p.key].([]any)
			p.sends = slices.DeleteFunc(succeeded(p.run, "send"), func(op *trace.Op) bool { return op.In["key"] != p.key })
			corrupt(p)
			if got := kindsAt(checkLog(p.run, Options{}), trace.Failure); len(got) == 0 || !slices.Contains(got, kind) {
				t.Errorf("seed %d: found %q, want %q", seed, got, kind)
			}
		}
	}
}

func TestMaelstromFindsASkipOnlyFromAPositionThatOutlastsItsSession(t *testing.T) {
	for from, want := range map[int][]string{0: nil, 1: {"poll skips a message"}} {
		s := newStory("kafka")
		for offset := range 3 {
			s.appended("n0", 10+offset, offset)
		}
		s.polled("n1", 0, "[0,10],[1,11],[2,12]")
		s.polled("n0", 0, "[0,10]")
		s.final(s.polled("n0", from, "[2,12]"))
		if got := kindsAt(checkLog(&s.run, Options{Maelstrom: true}), trace.Failure); !slices.Equal(got, want) {
			t.Errorf("a new session that polls from offset %d has the failures %q, want %q", from, got, want)
		}
	}
}
