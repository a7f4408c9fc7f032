package memcached

import "quorumlab/protocols/engine"

// The client's commands.
type (
	// Get reads a key.
	Get struct {
		Key string `min:"1" max:"250" required:"true" help:"the key"`
	}
	// Gets reads a key with its CAS token.
	Gets Get
	// LeaseGet reads a key. After a miss, the first client gets a lease, and the others are refused until the key is filled.
	LeaseGet Get

	// Set stores a value.
	Set struct {
		Key     string          `min:"1" max:"250" required:"true" help:"the key"`
		Value   string          `max:"250" help:"the value; empty by default"`
		TTL     engine.Duration `min:"0ms" max:"720h" help:"how long the item lives; by default it never expires"`
		Noreply bool            `help:"return at once, without learning whether the value was stored"`
	}
	// Add stores a value only if the key is missing.
	Add struct {
		Key   string          `min:"1" max:"250" required:"true" help:"the key"`
		Value string          `max:"250" help:"the value; empty by default"`
		TTL   engine.Duration `min:"0ms" max:"720h" help:"how long the item lives; by default it never expires"`
	}
	// Cas stores a value only if the item still has the token.
	Cas struct {
		Key   string          `min:"1" max:"250" required:"true" help:"the key"`
		Value string          `max:"250" help:"the value; empty by default"`
		Token int             `min:"1" max:"1000000000" required:"true" help:"the token that gets or lease-get returned"`
		TTL   engine.Duration `min:"0ms" max:"720h" help:"how long the item lives; by default it never expires"`
	}
	// LeaseSet is Cas for filling the cache: the command succeeds even if the server rejects the value.
	LeaseSet Cas

	// Delete removes a key, and so invalidates its lease.
	Delete struct {
		Key      string          `min:"1" max:"250" required:"true" help:"the key"`
		StaleFor engine.Duration `min:"0ms" max:"720h" help:"keep the value this long, marked as stale, for those who would otherwise wait for a lease holder"`
	}

	// Incr adds to a counter.
	Incr struct {
		Key       string          `min:"1" max:"250" required:"true" help:"the key"`
		By        int             `min:"1" max:"1000000000" optional:"true" help:"the amount; 1 by default"`
		TTL       engine.Duration `min:"0ms" max:"720h" help:"how long the counter lives, if this command creates it; by default it never expires"`
		MustExist bool            `help:"fail with NOT_FOUND instead of creating a missing counter"`
	}
	// Decr subtracts from a counter, and stops at 0.
	Decr Incr

	// Fetch is a cache-aside read: after a miss, the client recomputes the value and stores it.
	Fetch struct {
		Key  string          `max:"240" help:"the key, or with keys= its prefix; the default is key"`
		Keys int             `min:"1" max:"1000000" optional:"true" help:"append a random number from 1 to this"`
		TTL  engine.Duration `min:"0ms" max:"720h" help:"how long a recomputed value lives; by default it never expires"`
	}
)

// requestFor translates any command but Fetch.
func requestFor(command any, p *Params) CacheRequest {
	switch c := command.(type) {
	case Get:
		return CacheRequest{Verb: verbGet, Key: c.Key}
	case Gets:
		return CacheRequest{Verb: verbGets, Key: c.Key}
	case LeaseGet:
		return CacheRequest{Verb: verbLeaseGet, Key: c.Key, TTL: p.LeaseTTL}
	case Set:
		return CacheRequest{Verb: verbSet, Key: c.Key, Value: c.Value, TTL: c.TTL, Noreply: c.Noreply}
	case Add:
		return CacheRequest{Verb: verbAdd, Key: c.Key, Value: c.Value, TTL: c.TTL}
	case Cas:
		return CacheRequest{Verb: verbCas, Key: c.Key, Value: c.Value, TTL: c.TTL, Token: c.Token}
	case LeaseSet:
		return CacheRequest{Verb: verbLeaseSet, Key: c.Key, Value: c.Value, TTL: c.TTL, Token: c.Token}
	case Delete:
		return CacheRequest{Verb: verbDelete, Key: c.Key, TTL: c.StaleFor}
	case Incr:
		return CacheRequest{Verb: verbIncr, Key: c.Key, TTL: c.TTL, Delta: max(c.By, 1), Vivify: !c.MustExist}
	}
	c := command.(Decr)
	return CacheRequest{Verb: verbDecr, Key: c.Key, TTL: c.TTL, Delta: max(c.By, 1), Vivify: !c.MustExist}
}

// validKey reports whether the text protocol can carry a key.
func validKey(key string) bool {
	for i := range len(key) {
		if key[i] <= ' ' || key[i] == 0x7f {
			return false
		}
	}
	return key != ""
}
