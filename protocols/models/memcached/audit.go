package memcached

import (
	"cmp"
	"slices"
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/audit"
)

// staleHits finds hits that return a value which an acknowledged write or delete had replaced. A miss is never stale.
func staleHits(_ *engine.Global, ops []engine.Op) []engine.Harm {
	hitAt := map[string]string{} // by value: the key, which a fetch with keys= does not name
	for i := range ops {
		if key, value, hit := hitOf(&ops[i]); hit {
			hitAt[value] = key
		}
	}
	var accesses []audit.Access // values start with "=", because "" means absent
	unknownCount := map[string]bool{}
	for i := range ops {
		o := &ops[i]
		reply, answered := o.Out.(Reply)
		if key, value, hit := hitOf(o); hit {
			accesses = append(accesses, audit.Reading(o, key, "="+value))
			continue
		}
		if _, fetches := o.In.(Fetch); fetches {
			if key, read := hitAt[fetchedValue(o.ID)]; read { // it has stored its value, but doesn't say so
				accesses = append(accesses, audit.Writing(&engine.Op{Call: o.Call, Return: o.Return}, key, "="+fetchedValue(o.ID)))
			}
			continue
		}
		switch r := requestFor(o.In, &Params{}); {
		case r.Verb == verbGet || r.Verb == verbGets || r.Verb == verbLeaseGet:
		case r.Verb == verbDelete:
			accesses = append(accesses, audit.Writing(o, r.Key, ""))
		case (r.Verb == verbIncr || r.Verb == verbDecr) && answered:
			accesses = append(accesses, audit.Writing(o, r.Key, "="+reply.Value))
		case r.Verb == verbIncr || r.Verb == verbDecr:
			unknownCount[r.Key] = unknownCount[r.Key] || !o.Refused()
		case r.Verb != verbLeaseSet || !answered || reply.Status == Stored:
			accesses = append(accesses, audit.Writing(o, r.Key, "="+r.Value))
		}
	}
	// An incr without a result may have produced any number.
	return audit.StaleReads(slices.DeleteFunc(accesses, func(a audit.Access) bool {
		if a.Writes || !unknownCount[a.Key] {
			return false
		}
		_, err := strconv.ParseUint(a.Values[0][1:], 10, 64)
		return err == nil
	}))
}

// hitOf returns the key and value of a read that was served from the cache.
func hitOf(o *engine.Op) (key, value string, hit bool) {
	reply, _ := o.Out.(Reply)
	switch c := o.In.(type) {
	case Get:
		key = c.Key
	case Gets:
		key = c.Key
	case LeaseGet:
		key = c.Key
	case Fetch:
		if c.Keys == 0 && reply.Value != fetchedValue(o.ID) {
			key = cmp.Or(c.Key, defaultKey)
		}
	}
	return key, reply.Value, key != "" && reply.Status == Hit
}
