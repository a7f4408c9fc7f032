package stack

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/station"
)

// Params are the settings of a cluster line. Prices are our own, in dollars per machine per month.
type Params struct {
	Copies   string          `help:"the replication mode: the leader confirms an order before a replica has it (async) or after (sync)" oneof:"async sync" alias:"replication"`
	Lag      engine.Duration `help:"the replication lag: how long the leader batches orders before replicating them asynchronously (our default)" min:"0ms" max:"1h"`
	Failover string          `help:"whether a replica takes over automatically when the leader stops sending heartbeats" oneof:"none by-itself" values:"automatic=by-itself"`
	Takeover engine.Duration `help:"how long a replica waits without a heartbeat before it takes over" alias:"failover-timeout" min:"1s" max:"1h"`
	CacheTTL engine.Duration `help:"how long a page stays in the cache (our default)" min:"1ms" max:"24h"`

	Timeout      engine.Duration `help:"how long an app server waits for a cache, queue or store (our default)" min:"1ms" max:"1h"`
	ProxyTimeout engine.Duration `help:"how long a load balancer waits for an app server (our default)" min:"1ms" max:"1h"`
	Patience     engine.Duration `help:"how long a client waits before trying the shop’s next address (our default)" alias:"client-timeout" min:"1ms" max:"1h"`

	AppWork      engine.Dist `help:"an app server’s processing time per request, excluding calls to other tiers (our default)" max:"1h"`
	StoreWork    engine.Dist `help:"a store’s processing time per request (our default)" max:"1h"`
	AppWorkers   int         `help:"how many requests an app server handles concurrently (our default)" min:"1" max:"1000"`
	StoreWorkers int         `help:"how many requests a store handles concurrently (our default)" min:"1" max:"1000"`
	Backlog      int         `help:"how many requests can queue at an app server or store (our default)" min:"0" max:"1000000"`

	BalancerPrice int `help:"the cost of a load balancer, in dollars per month" min:"0" max:"1000000"`
	AppPrice      int `help:"the cost of an app server, in dollars per month" min:"0" max:"1000000"`
	CachePrice    int `help:"the cost of a cache, in dollars per month" min:"0" max:"1000000"`
	QueuePrice    int `help:"the cost of a queue, in dollars per month" min:"0" max:"1000000"`
	StorePrice    int `help:"the cost of a store, in dollars per month" min:"0" max:"1000000"`

	AcksEarly bool `mistake:"an app server confirms an order 1 s before it forwards the order for storage"`
}

// The values of Params.Copies and Failover.
const (
	async    = "async"
	sync     = "sync"
	none     = "none"
	byItself = "by-itself"
)

func defaults() Params {
	const ms, s = engine.Millisecond, engine.Second
	return Params{Copies: async, Lag: 100 * ms, Failover: none, Takeover: 30 * s, CacheTTL: engine.Minute,
		Timeout: s, ProxyTimeout: 5 * s, Patience: 10 * s,
		AppWork: engine.LongTail(20*ms, 60*ms), StoreWork: engine.LongTail(5*ms, 100*ms), AppWorkers: 20, StoreWorkers: 4, Backlog: 100,
		BalancerPrice: 20, AppPrice: 30, CachePrice: 25, QueuePrice: 20, StorePrice: 60}
}

func (p *Params) app() station.Rules {
	return station.Rules{Workers: p.AppWorkers, Queue: p.Backlog}
}

func (p *Params) store() station.Rules {
	return station.Rules{Workers: p.StoreWorkers, Queue: p.Backlog}
}

// price returns the monthly cost of a machine with that role letter.
func (p *Params) price(letter byte) int {
	switch letter {
	case balancers:
		return p.BalancerPrice
	case apps:
		return p.AppPrice
	case caches:
		return p.CachePrice
	case queues:
		return p.QueuePrice
	case stores:
		return p.StorePrice
	}
	return 0
}
