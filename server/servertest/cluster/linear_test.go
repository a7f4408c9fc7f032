package cluster_test

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"math"
	"sync"
	"testing"
	"time"

	"github.com/anishathalye/porcupine"
)

// A view is a log as somebody has seen it: its length, and a hash over its entries.
type view struct {
	n    int
	hash [8]byte
}

func (v view) with(entry json.RawMessage) view {
	sum := sha256.Sum256(append(v.hash[:], entry...))
	v.n++
	copy(v.hash[:], sum[:])
	return v
}

func seen(v view, more []json.RawMessage) view {
	for _, e := range more {
		v = v.with(e)
	}
	return v
}

// linearizable is a log that is one thing at each moment: who appends finds his entry at its end, with all before it; who reads
// finds all of it. An entry that is appended is the input, nothing is a reader's.
var linearizable = porcupine.Model{
	Init: func() any { return view{} },
	Step: func(state, input, output any) (bool, any) {
		was := state.(view)
		if entry := input.(json.RawMessage); entry != nil {
			was = was.with(entry)
		}
		return was == output.(view), was
	},
	DescribeOperation: func(input, output any) string {
		if entry := input.(json.RawMessage); entry != nil {
			return fmt.Sprintf("append %s: %d", entry, output.(view).n)
		}
		return fmt.Sprintf("read %d", output.(view).n)
	},
}

// A history is what clients have done to a log, and when.
type history struct {
	began time.Time
	mu    sync.Mutex
	ops   []porcupine.Operation
	whose map[int]bool // entries that are in ops
}

func newHistory() *history { return &history{began: time.Now(), whose: map[int]bool{}} }

func (h *history) now() int64 { return int64(time.Since(h.began)) }

func (h *history) note(client int, call int64, entry json.RawMessage, out view) {
	end := h.now()
	h.mu.Lock()
	defer h.mu.Unlock()
	h.ops = append(h.ops, porcupine.Operation{ClientId: client, Input: entry, Call: call, Output: out, Return: end})
	if entry != nil {
		h.whose[out.n] = true
	}
}

// check judges the history.
func (h *history) check(t *testing.T, log []json.RawMessage) {
	t.Helper()
	if got := h.judge(log); got != porcupine.Ok {
		t.Errorf("the log of %d entries is not linearizable for the %d things done to it: %v", len(log), len(h.ops), got)
	}
}

// judge takes the log as it was at the end. Entries whose authors were never told, and those of the servers, may have come at any time.
func (h *history) judge(log []json.RawMessage) porcupine.CheckResult {
	all, v := h.ops, view{}
	for _, e := range log {
		if v = v.with(e); !h.whose[v.n] {
			all = append(all, porcupine.Operation{ClientId: 1000 + v.n, Input: e, Call: 0, Output: v, Return: math.MaxInt64})
		}
	}
	return porcupine.CheckOperationsTimeout(linearizable, all, time.Minute)
}

func TestAStaleReadAndAnotherOrderAreNoticed(t *testing.T) {
	log := []json.RawMessage{json.RawMessage(`"a"`), json.RawMessage(`"b"`), json.RawMessage(`"c"`)}
	two, three := seen(view{}, log[:2]), seen(view{}, log)
	swapped := seen(view{}, []json.RawMessage{log[1], log[0]})
	for _, c := range []struct {
		what string
		read view
		want porcupine.CheckResult
	}{
		{"all", three, porcupine.Ok}, {"all but an entry of unknown time", two, porcupine.Ok},
		{"nothing of what was acknowledged", view{}, porcupine.Illegal}, {"another order", swapped, porcupine.Illegal},
	} {
		h := newHistory()
		h.note(1, h.now(), log[1], two) // the others are nobody's
		h.note(2, h.now(), nil, c.read)
		if got := h.judge(log); got != c.want {
			t.Errorf("who reads %s: %v, expected %v", c.what, got, c.want)
		}
	}
}
