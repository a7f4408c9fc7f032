package parts

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/models/memcached"
)

func memcachedKind() *Kind {
	return &Kind{Protocol: &memcached.Protocol, Title: "Memcached", Icon: engine.CacheIcon, Client: "client", Headline: "hit-rate", Caption: "hit rate %%",
		Volatile: true,
		declines: func(result any) bool {
			refused, _ := result.(memcached.Refused)
			return refused.Status == memcached.NotStored
		},
		Instead: func(measure func(string) int64) string {
			if measure("hits")+measure("misses") > 0 {
				return ""
			}
			return say.Count(int(measure("items")), "item", "items")
		},
		Use: func(_, command any) Use {
			_, increments := command.(memcached.Incr)
			return Use{Increments: increments}
		},
		Read: func(result any) (o Output) {
			r, _ := result.(memcached.Reply)
			// A lease holder sees a miss even if there is a stale value, so that its handler refills the key.
			if r.Value != "" && r.Status != memcached.Won {
				o.Values = []string{r.Value}
			}
			if r.Token != 0 {
				o.Token = strconv.Itoa(r.Token)
			}
			return o
		}}
}
