package readback

import (
	"fmt"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// A KeyValue is the workload and the read-back of a key-value store. Commands are templates with $key and $value.
//
// Every value is written once. Runs alternate between a new key for each write, where every loss shows in the end, and three keys that
// are overwritten. A store without $key is a single register.
type KeyValue struct {
	Put, Get string
	Delete   string // may be empty

	// Final are the reads of the read-back, which may name a replica or a consistency level. A value survives if any of them returns it.
	// Nil means Get, once from each client.
	Final []string

	// Before runs before the final read with this index, and may pick the replicas that it reaches. It may be nil.
	Before func(r *Run, read int)

	// Values returns what a successful read has found: nothing, one value, or siblings.
	Values func(out any) []string

	run      *Run
	accesses []access
}

// An access is a read or write that the workload has issued. A delete writes "".
type access struct {
	op         engine.OpID
	key, value string
	writes     bool
}

func fill(template, key, value string) string {
	return strings.NewReplacer("$key", key, "$value", value).Replace(template)
}

// Work is a [Suite.Work]: one write and one read.
func (kv *KeyValue) Work(r *Run, round int) {
	if kv.run != r {
		kv.run, kv.accesses = r, nil
	}
	written, read := round, max(1, round-r.Rand.IntN(4))
	if !strings.Contains(kv.Put, "$key") {
		written, read = 1, 1
	} else if r.Variant%2 == 1 {
		written, read = 1+r.Rand.IntN(3), 1+r.Rand.IntN(3)
	}
	issue := func(template string, a access) {
		clients := r.Nodes("client")
		if a.op = r.Command("%v %s", clients[r.Rand.IntN(len(clients))], fill(template, a.key, a.value)); a.op != 0 {
			kv.accesses = append(kv.accesses, a)
		}
	}
	issue(kv.Get, access{key: fmt.Sprint("k", read)})
	switch {
	case round > rounds-r.Seed%7: // the last faults strike data that nothing overwrites
	case kv.Delete != "" && r.Rand.IntN(8) == 0:
		issue(kv.Delete, access{key: fmt.Sprint("k", read), writes: true})
	default:
		issue(kv.Put, access{key: fmt.Sprint("k", written), value: fmt.Sprint("v", round), writes: true})
	}
}

// ReadBack is a [Suite.ReadBack]. It answers for lost writes, stale reads and failed writes that took effect, and for the duplicates
// that a client can see: those that a read returned as several siblings.
func (kv *KeyValue) ReadBack(r *Run) Answer {
	final := map[string][]string{}
	for _, a := range slices.Clone(kv.accesses) {
		if _, done := final[a.key]; !done {
			final[a.key] = kv.readFinally(r, a.key)
		}
	}
	lost, stale, failed := &Finding{}, &Finding{}, &Finding{}
	for _, a := range kv.accesses {
		switch o := r.Op(a.op); {
		case o.Open():
		case a.writes && o.Succeeded():
			kv.judgeAcknowledged(a, final[a.key], lost)
		case a.writes:
			kv.judgeFailed(a, final[a.key], failed)
		case o.Succeeded() && !slices.ContainsFunc(kv.values(o.Out), func(v string) bool { return kv.fresh(a, v) }):
			stale.Harmed = append(stale.Harmed, a.op)
		}
	}
	return Answer{sim.LostWrites: lost, sim.StaleReads: stale, sim.FailedButApplied: failed, sim.DuplicateWrites: kv.readTwice()}
}

func (kv *KeyValue) readTwice() *Finding {
	f := &Finding{}
	for _, a := range kv.accesses {
		if o := kv.run.Op(a.op); !a.writes && o.Succeeded() {
			values := kv.values(o.Out)
			for i, value := range values {
				for _, w := range kv.writesOf(a.key, value) {
					if slices.Contains(values[:i], value) && !slices.Contains(f.Harmed, w.op) {
						f.Harmed = append(f.Harmed, w.op)
					}
				}
			}
		}
	}
	return f
}

// Writes calls a function with each write of the current run, for a read-back that adds its own findings.
func (kv *KeyValue) Writes(each func(op engine.OpID, key, value string)) {
	for _, a := range kv.accesses {
		if a.writes {
			each(a.op, a.key, a.value)
		}
	}
}

func (kv *KeyValue) values(out any) []string {
	if values := kv.Values(out); len(values) > 0 {
		return values
	}
	return []string{""}
}

// readFinally returns all values that the final reads find, or nil if none of them succeeds.
func (kv *KeyValue) readFinally(r *Run, key string) (values []string) {
	clients := r.Nodes("client")
	reads := kv.Final
	if reads == nil {
		reads = slices.Repeat([]string{kv.Get}, len(clients))
	}
	for i, template := range reads {
		if kv.Before != nil {
			kv.Before(r, i)
		}
		op := engine.OpID(len(r.World.Ops()) + 1)
		if out := r.Ask("%v %s", clients[i%len(clients)], fill(template, key, "")); out != nil {
			kv.accesses, values = append(kv.accesses, access{op: op, key: key}), append(values, kv.values(out)...)
		}
	}
	return values
}

// before reports whether a had succeeded when b began.
func (kv *KeyValue) before(a, b access) bool {
	first, second := kv.run.Op(a.op), kv.run.Op(b.op)
	return first.Succeeded() && first.Return <= second.Call
}

// writesOf returns the writes that may have stored a value under a key.
func (kv *KeyValue) writesOf(key, value string) (all []access) {
	for _, w := range kv.accesses {
		if w.writes && w.key == key && w.value == value && !kv.run.Op(w.op).Refused() {
			all = append(all, w)
		}
	}
	return all
}

func (kv *KeyValue) judgeAcknowledged(w access, final []string, lost *Finding) {
	replaced := func(value string) bool {
		return slices.ContainsFunc(kv.writesOf(w.key, value), func(other access) bool { return other != w && !kv.before(other, w) })
	}
	if w.value == "" { // a lost delete is back in effect once the value is lost too
		lost.Restorable = append(lost.Restorable, w.op)
	}
	switch {
	case w.value != "" && slices.Contains(final, w.value):
	case final == nil || slices.ContainsFunc(final, replaced) || slices.Contains(final, w.value): // it may have been lost first
		lost.Unknown = append(lost.Unknown, w.op)
	default:
		lost.Harmed = append(lost.Harmed, w.op)
	}
}

func (kv *KeyValue) judgeFailed(w access, final []string, failed *Finding) {
	read := slices.ContainsFunc(kv.accesses, func(a access) bool {
		o := kv.run.Op(a.op)
		return !a.writes && a.key == w.key && o.Succeeded() && slices.Contains(kv.values(o.Out), w.value)
	})
	switch {
	case w.value == "" || final == nil && !read: // an absent key doesn't say who deleted it
		failed.Unknown = append(failed.Unknown, w.op)
	case read:
		failed.Harmed = append(failed.Harmed, w.op)
	}
}

// fresh reports whether a read may return a value: some write of it began before the read ended, and was not followed by another write
// that was acknowledged before the read began. An absent key is also fresh until the first write is acknowledged.
func (kv *KeyValue) fresh(read access, value string) bool {
	overwritten := func(after func(access) bool) bool {
		return slices.ContainsFunc(kv.accesses, func(w access) bool { return w.writes && w.key == read.key && after(w) && kv.before(w, read) })
	}
	return !overwritten(func(access) bool { return true }) || slices.ContainsFunc(kv.writesOf(read.key, value), func(w access) bool {
		return !kv.before(read, w) && !overwritten(func(later access) bool { return kv.before(w, later) })
	})
}
