package memcached

import "quorumlab/protocols/engine"

// Params are the settings of a cluster line. Memcached has no defaults for them, so these are ours.
type Params struct {
	Capacity int             `help:"how many items a server holds; real memcached limits bytes instead (-m)" min:"1" max:"100000" fixed:"the memory is already allocated"`
	Timeout  engine.Duration `help:"how long a client waits for a response" min:"1ms" max:"1h"`
	LeaseTTL engine.Duration `help:"how long a lease lasts if its holder never stores a value" min:"1ms" max:"1h"`

	Recompute engine.Dist `help:"how long the command fetch takes to recompute a value after a miss" max:"1h"`
	Leases    bool        `help:"whether the command fetch takes a lease, so that only one client recomputes a value"`

	DeleteKeepsLease bool `mistake:"delete ignores a key that has a lease but no value yet"`
	IncrKeepsCas     bool `mistake:"incr and decr change a value in place without giving it a new CAS token"`
}

func defaults() Params {
	const ms = engine.Millisecond
	return Params{Capacity: 1000, Timeout: 100 * ms, LeaseTTL: 10 * engine.Second, Recompute: engine.Exactly(50 * ms)}
}
