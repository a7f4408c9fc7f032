package check_test

import (
	"encoding/json"
	"fmt"
	"math"
	"math/rand/v2"
	"reflect"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/internal/trace"
	"quorumlab/protocols/maelstrom/internal/check"
	"quorumlab/protocols/maelstrom/internal/workload"
)

// An erratic node sends well-formed nonsense.
type erratic struct {
	*rand.Rand
	workload string
}

func (e erratic) pick(values ...any) any { return values[e.IntN(len(values))] }

func (e erratic) integer() any {
	if e.IntN(20) == 0 {
		return e.pick(-1, math.MaxInt64, math.MinInt64)
	}
	return e.IntN(6)
}

func (e erratic) anything() any {
	if e.IntN(5) == 0 {
		return e.pick(nil, "", "1", true, []any{}, trace.Object{"1": 1}, json.Number("1.0"), json.Number("1e99"))
	}
	return e.integer()
}

func (e erratic) list(element func() any) (list []any) {
	for range e.IntN(4) {
		list = append(list, element())
	}
	return list
}

func (e erratic) response(requestType string) trace.Object {
	if e.IntN(8) == 0 {
		return trace.Object{"type": "error", "code": e.pick(0, 11, 13, 20, 22, 1000)}
	}
	key := fmt.Sprint(e.IntN(3))
	switch requestType {
	case "echo":
		return trace.Object{"echo": e.anything()}
	case "generate":
		return trace.Object{"id": e.anything()}
	case "send":
		return trace.Object{"offset": e.integer()}
	case "poll":
		return trace.Object{"msgs": trace.Object{key: e.list(func() any { return []any{e.integer(), e.anything()} })}}
	case "list_committed_offsets":
		return trace.Object{"offsets": trace.Object{key: e.integer()}}
	case "txn":
		return trace.Object{"txn": e.list(func() any { return []any{e.pick("r", "w"), e.anything(), e.anything()} })}
	case "read":
		return map[string]trace.Object{
			"broadcast": {"messages": e.list(e.anything)}, "g-set": {"value": e.list(e.anything)},
			"g-counter": {"value": e.integer()}, "pn-counter": {"value": e.integer()}, "lin-kv": {"value": e.anything()},
		}[e.workload]
	}
	return trace.Object{}
}

func (e erratic) serve(n *toy, m toyMessage) {
	respond := func() { n.reply(m, e.response(m.Body.Type)) }
	switch e.IntN(12) {
	case 0:
		n.after(time.Duration(e.IntN(7))*time.Second, respond)
	case 1, 2, 3:
		n.sendAll(n.peers, trace.Object{"type": "gossip", "value": e.list(e.anything)})
		respond()
	case 4, 5:
		call := trace.Object{"type": "read", "key": e.IntN(2)}
		if e.IntN(2) == 0 {
			call["type"], call["value"] = "write", e.anything()
		}
		n.call(e.pick("lin-kv", "seq-kv", "lww-kv").(string), call, func(toyMessage) { respond() })
	default:
		respond()
	}
}

func TestAnyWellFormedResponsesGetARepeatableReport(t *testing.T) {
	types := strings.Fields("echo generate broadcast add read write cas send poll commit_offsets list_committed_offsets txn")
	for _, name := range workload.Names() {
		failures := 0
		for seed := range 2 * *toySeeds {
			e := erratic{rand.New(rand.NewPCG(seed, 0)), name}
			program := func(n *toy) {
				for _, requestType := range types {
					n.on(requestType, func(m toyMessage) { e.serve(n, m) })
				}
			}
			nemesis := []string{"partition", "kill", "pause"}[seed%3]
			run := toyBug{workload: name, program: program, nemesis: nemesis}.run(t, seed+1)
			run.Virtual = seed%2 == 0
			options := check.Options{Model: check.ReadCommitted}
			report := check.Run(run, options)
			if !reflect.DeepEqual(report, check.Run(run, options)) {
				t.Errorf("%s, seed %d: two checks differ", name, seed)
			}
			if text := fmt.Sprint(report.Findings); strings.Contains(text, "%!") {
				t.Errorf("%s, seed %d: a sentence is garbled: %s", name, seed, text)
			}
			if len(report.Findings) > 0 && report.Findings[0].Severity != trace.NotChecked {
				failures++
			}
		}
		if failures == 0 {
			t.Errorf("%s: nonsense passed every seed", name)
		}
	}
}
