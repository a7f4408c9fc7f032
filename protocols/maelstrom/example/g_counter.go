package main

import "crypto/rand"

const staleRead = "stale-read"

// gCounter keeps a counter in one key of the seq-kv service (challenge 4).
//
// seq-kv is sequentially consistent: it can answer from an old state, but never from one older than the caller's own last
// write. So to read the latest value, a node first writes something new to another key.
func gCounter(n *node, bug string) {
	counters := kv[int]{node: n, service: "seq-kv"}
	barriers := kv[string]{node: n, service: "seq-kv"}

	handle(n, "add", func(r struct{ Delta int }) (fields, error) {
		for {
			value, err := counters.read("counter")
			if err != nil {
				return nil, err
			}
			if bug == noCAS {
				return nil, counters.write("counter", value+r.Delta) // this erases any addition that the read missed
			}
			// Retry only after a definite failure. After a timeout, the delta may have been added already.
			err = counters.cas("counter", value, value+r.Delta)
			if !hasCode(err, codePreconditionFailed) {
				return nil, err
			}
		}
	})

	handle(n, "read", func(struct{}) (fields, error) {
		if bug != staleRead {
			if err := barriers.write("barrier", rand.Text()); err != nil {
				return nil, err
			}
		}
		value, err := counters.read("counter")
		return fields{"value": value}, err
	})
}
