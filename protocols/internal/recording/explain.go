package recording

import (
	"math"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/history"
)

// explain describes the first read that no linearization allows.
func (c *checker) explain(found *history.Finding) Verdict {
	read := c.history[found.Answer].In.(int)
	v, ok := c.staleRead(read)
	if !ok {
		text := c.describe(read) + ", but no order that respects real time explains this after the earlier operations on that key"
		ops := c.indexes(found.Least(c.model))
		if len(ops) > 1 {
			text = "no order that respects real time explains these results together: " + c.list(ops)
		}
		v = c.violation("history not linearizable", text, append(ops, read)...)
	}
	v.Step = c.Ops[read].Returned
	return v
}

// staleRead looks for proof that a read's value had been replaced before the read began: an operation with another value, which began
// after the old value was in place and completed before the read.
func (c *checker) staleRead(read int) (Verdict, bool) {
	r := &c.Ops[read]
	source, proof, inPlace := c.sourceOf(r)
	newer := Pending
	for i := range c.Ops[:read] {
		op := &c.Ops[i]
		if op.Key == r.Key && op.Result == OK && op.Value != r.Value && inPlace < op.call && op.ret < r.call &&
			(newer == Pending || op.Write || !c.Ops[newer].Write) {
			newer = i
		}
	}
	if newer == Pending {
		return Verdict{}, false
	}
	text, ops, n := c.describe(read), []int{read, newer}, &c.Ops[newer]
	if source != Pending {
		text, ops = text+", which "+c.Ops[source].Host+" wrote at "+c.time(c.Ops[source].Called), append(ops, source, proof)
	}
	if n.Write {
		text += ", but " + n.Host + "'s write of " + value(n.Value) + " was acknowledged at " + c.time(n.Returned)
	} else {
		text += ", but " + n.Host + " had already read " + value(n.Value) + " at " + c.time(n.Returned)
	}
	return c.violation("stale read", text, ops...), true
}

// sourceOf returns the last write that a read can have returned, or Pending if there is none. It also returns an operation and an
// event number by which every such write had certainly taken effect.
func (c *checker) sourceOf(r *Op) (source, proof, inPlace int) {
	source, sources := Pending, 0
	for i, op := range c.Ops {
		if !op.Write || op.Key != r.Key || op.Value != r.Value || op.Result == Reject || op.call > r.ret {
			continue
		}
		if source, sources, inPlace = i, sources+1, max(inPlace, op.ret); op.Result != OK {
			inPlace = math.MaxInt
		}
	}
	proof = source
	if sources == 1 && r.Value != "" { // then any read of the value proves that this write took effect
		for i, op := range c.Ops {
			if op.Key == r.Key && op.Value == r.Value && op.Result == OK && op.ret < inPlace {
				proof, inPlace = i, op.ret
			}
		}
	}
	return source, proof, inPlace
}

// unwrittenRead finds the first read of a value that only a rejected write, or none, had tried to store. read is nil without one.
func (c *checker) unwrittenRead() (v Verdict, read *Op) {
	written, rejected := map[[2]string]int{}, map[[2]string]int{} // the first such write of each key and value
	for i, op := range c.Ops {
		first := written
		if op.Result == Reject {
			first = rejected
		}
		if _, ok := first[[2]string{op.Key, op.Value}]; op.Write && !ok {
			first[[2]string{op.Key, op.Value}] = i
		}
	}
	for i := range c.Ops {
		op := &c.Ops[i]
		w, ok := written[[2]string{op.Key, op.Value}]
		if op.Write || op.Result != OK || op.Value == "" || ok && c.Ops[w].call < op.ret || read != nil && read.ret < op.ret {
			continue
		}
		v, read = c.violation("read of an unwritten value", c.describe(i)+", but no recorded write had that value", i), op
		if w, ok := rejected[[2]string{op.Key, op.Value}]; ok && c.Ops[w].call < op.ret {
			text := c.describe(i) + ", but " + c.Ops[w].Host + "'s write of it was rejected at " + c.time(c.Ops[w].Returned)
			v = c.violation("read of a rejected write", text, i, w)
		}
	}
	return v, read
}

// describe says what an operation did: "alice read x = 1 from kv3".
func (c *checker) describe(i int) string {
	op := &c.Ops[i]
	what := excerpt(op.Key) + " = " + value(op.Value)
	if op.Value == "" {
		what = "no value for " + excerpt(op.Key)
	}
	if op.Write {
		return op.Host + " wrote " + what
	}
	if s := &c.Steps[op.Returned]; s.Kind == Receive && op.Called != op.Returned {
		what += " from " + c.Messages[s.Message-1].From
	}
	return op.Host + " read " + what
}

func (c *checker) list(ops []int) string {
	parts := make([]string, len(ops))
	for n, i := range ops {
		until := ", outcome unknown"
		if c.Ops[i].Result == OK {
			until = " to " + c.time(c.Ops[i].Returned)
		}
		parts[n] = c.describe(i) + " (" + c.time(c.Ops[i].Called) + until + ")"
	}
	return strings.Join(parts, "; ")
}

func (c *checker) time(step int) string { return Seconds(c.Steps[step].At) }

func value(v string) string {
	if v == "" {
		return "no value"
	}
	return engine.Quote(Clip(v, 200))
}
