package check

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
)

// txnBodies returns the request and the response for steps such as "r1=5 w1=6 r2=null".
func txnBodies(steps string) (request, response string) {
	var asked, answered []string
	for step := range strings.FieldsSeq(steps) {
		key, value, _ := strings.Cut(step[1:], "=")
		answered = append(answered, fmt.Sprintf(`[%q,%s,%s]`, step[:1], key, value))
		if step[0] == 'r' {
			value = "null"
		}
		asked = append(asked, fmt.Sprintf(`[%q,%s,%s]`, step[:1], key, value))
	}
	return `{"type":"txn","txn":[` + strings.Join(asked, ",") + `]}`, `{"type":"txn_ok","txn":[` + strings.Join(answered, ",") + `]}`
}

// begin returns a transaction's request, and a function that commits it and returns the response.
func (s *story) begin(node, steps string) (int, func() int) {
	request, response := txnBodies(steps)
	id := s.call(node, request)
	return id, func() int { return s.reply(id, response) }
}

func (s *story) commit(node, steps string) (request, response int) {
	request, commit := s.begin(node, steps)
	return request, commit()
}

func TestMaelstromsIsolationLevelsForbidTheirAnomalies(t *testing.T) {
	const g0, g1a, g1b, g1c = "write cycle (G0)", "aborted read (G1a)", "intermediate read (G1b)", "circular reads (G1c)"
	for _, c := range []struct{ name, txns, uncommitted, committed string }{
		{"writes in opposite orders", "w1=1 r2=1 w2=2; w2=1 r1=1 w1=2", g0, g0},
		{"three writers", "w1=1 r3=1 w3=2; r1=1 w1=2 w2=1; r2=1 w2=2 w3=1", g0, g0},
		{"cyclic versions", "r1=2 w1=1; r1=1 w1=2", g0, g0},
		{"mutual reads", "w1=1 r2=1; w2=1 r1=1", "", g1c},
		{"a read and an overwrite", "w1=1 r2=1; w2=1 r1=1 w1=2", "", g1c},
		{"a cycle through a second read, which Elle ignores", "w1=1 r2=null r2=1; w2=1 r1=1", "", ""},
		{"a cycle through an unknown outcome", "info w1=1 r2=1; w2=1 r1=1", "", ""},
		{"a cycle through an intermediate write", "w1=1 w1=3 r2=1 w2=2; w2=1 r1=1 w1=2", "", g1b},
		{"write skew", "r1=null w2=1; r2=null w1=1", "", ""},
		{"lost update", "w1=1; r1=1 w1=2; r1=1 w1=3", "", ""},
		{"aborted read", "fail w1=1; r1=1", "", g1a},
		{"read of an unknown outcome", "info w1=1; r1=1", "", ""},
		{"intermediate read", "w1=1 w1=2; r1=1", "", g1b},
		{"intermediate read after an own write", "w1=1 w1=2; w1=3 r1=1", "", g1b},
		{"own intermediate write", "w1=1 r1=1 w1=2", "", ""},
	} {
		s := newStory("txn-rw-register")
		var ends []func() int
		for steps := range strings.SplitSeq(c.txns, "; ") {
			steps, unknown := strings.CutPrefix(steps, "info")
			steps, fails := strings.CutPrefix(steps, "fail")
			request, commit := s.begin("n0", steps)
			if fails {
				s.reply(request, kvError(30))
			} else if !unknown {
				ends = append(ends, commit)
			}
		}
		for _, commit := range ends {
			commit()
		}
		for model, want := range map[string]string{ReadUncommitted: c.uncommitted, ReadCommitted: c.committed} {
			if got := strings.Join(kindsAt(checkTransactions(&s.run, Options{Model: model, Maelstrom: true}), trace.Failure), ", "); got != want {
				t.Errorf("%s under %s: found %q, want %q", c.name, model, got, want)
			}
		}
	}
}

func TestACycleThroughASecondReadFailsAlthoughElleIgnoresIt(t *testing.T) {
	s := newStory("txn-rw-register")
	_, commit := s.begin("n0", "w1=1 r2=null r2=1")
	s.commit("n1", "w2=1 r1=1")
	commit()
	got := kindsAt(checkTransactions(&s.run, Options{Model: ReadCommitted}), trace.Failure)
	if !slices.Equal(got, []string{"circular reads (G1c)"}) {
		t.Errorf("found %q", got)
	}
}

// generatedTransactions returns a history in which each transaction reads any committed version, or its own write.
func generatedTransactions(r *rand.Rand, n int) *trace.Run {
	run := &trace.Run{Workload: "txn-rw-register"}
	versions := map[int][]any{}
	for i := range n {
		var asked, answered []any
		own := map[int]any{}
		for j := range 1 + r.IntN(4) {
			key := i/50*3 + r.IntN(3)
			if r.IntN(2) == 0 {
				own[key] = jsonInt(4*i + j)
				asked = append(asked, []any{"w", jsonInt(key), own[key]})
				answered = append(answered, []any{"w", jsonInt(key), own[key]})
				continue
			}
			value := own[key]
			if value == nil && len(versions[key]) > 0 {
				value = versions[key][r.IntN(len(versions[key]))]
			}
			asked = append(asked, []any{"r", jsonInt(key), nil})
			answered = append(answered, []any{"r", jsonInt(key), value})
		}
		op := trace.Op{Client: "c1", Node: fmt.Sprint("n", i%2), Call: time.Duration(i), Return: time.Duration(i + 1000), Outcome: trace.OK}
		op.In, op.Out = trace.Object{"type": "txn", "txn": asked}, trace.Object{"txn": answered}
		if r.IntN(8) == 0 {
			op.Outcome, op.Out = []trace.Outcome{trace.Fail, trace.Info}[r.IntN(2)], nil
		}
		for key, value := range own {
			if op.Outcome != trace.Fail {
				versions[key] = append(versions[key], value)
			}
		}
		run.Ops = append(run.Ops, op)
	}
	return run
}

func TestCorrectTransactionsPassAndCorruptedOnesFail(t *testing.T) {
	// Each corruption adds steps on unused keys to two committed transactions.
	corruptions := map[string][2]string{
		"write cycle (G0)":        {"w-1=1 r-2=1 w-2=2", "w-2=1 r-1=1 w-1=2"},
		"aborted read (G1a)":      {"w-1=1", "r-1=1"},
		"intermediate read (G1b)": {"w-1=1 w-1=2", "r-1=1"},
		"circular reads (G1c)":    {"w-1=1 r-2=1", "w-2=1 r-1=1"},
	}
	for seed := range uint64(50) {
		r := rand.New(rand.NewPCG(seed, 0))
		if findings := checkTransactions(generatedTransactions(r, 200), Options{Model: ReadCommitted}); len(findings) > 0 {
			t.Fatalf("seed %d: a correct history has findings: %+v", seed, findings)
		}
		for kind, added := range corruptions {
			r := rand.New(rand.NewPCG(seed, 0))
			run := generatedTransactions(r, 200)
			committed := succeeded(run, "txn")
			// They are far apart, so they share no key, and are in no other cycle together.
			pair := []*trace.Op{committed[r.IntN(20)], committed[len(committed)-1-r.IntN(20)]}
			for i, op := range pair {
				request, response := txnBodies(added[i])
				op.In["txn"] = append(op.In["txn"].([]any), trace.Decode([]byte(request))["txn"].([]any)...)
				op.Out["txn"] = append(op.Out["txn"].([]any), trace.Decode([]byte(response))["txn"].([]any)...)
			}
			if kind == "aborted read (G1a)" {
				pair[0].Outcome = trace.Fail
			}
			if got := kindsAt(checkTransactions(run, Options{Model: ReadCommitted}), trace.Failure); !slices.Equal(got, []string{kind}) {
				t.Errorf("seed %d: found %q, want %q", seed, got, kind)
			}
		}
	}
}

func TestShortestCycleAgreesWithFloydWarshall(t *testing.T) {
	const vertices, far = 9, 100
	for seed := range uint64(500) {
		r := rand.New(rand.NewPCG(seed, 0))
		var edges []graphEdge
		distance := slices.Repeat([]int{far}, vertices*vertices)
		for range 11 {
			if e := (graphEdge{r.IntN(vertices), r.IntN(vertices)}); e.from != e.to {
				edges = append(edges, e)
				distance[e.from*vertices+e.to] = 1
			}
		}
		for via := range vertices {
			for i := range distance {
				distance[i] = min(distance[i], distance[i/vertices*vertices+via]+distance[via*vertices+i%vertices])
			}
		}
		want := far
		for v := range vertices {
			want = min(want, distance[v*vertices+v])
		}
		cycle := shortestCycle(vertices, edges)
		if len(cycle) != want%far {
			t.Fatalf("seed %d: the cycle has %d edges, want %d", seed, len(cycle), want%far)
		}
		for i, e := range cycle {
			if edges[e].to != edges[cycle[(i+1)%len(cycle)]].from {
				t.Fatalf("seed %d: the edges %v of %v are not a cycle", seed, cycle, edges)
			}
		}
	}
}

func TestCycleThroughAWholeLongRunIsFound(t *testing.T) {
	edges := make([]graphEdge, 60_000)
	for i := range edges {
		edges[i] = graphEdge{i, (i + 1) % len(edges)}
	}
	if got := len(shortestCycle(len(edges), edges)); got != len(edges) {
		t.Errorf("the cycle has %d edges, want %d", got, len(edges))
	}
}
