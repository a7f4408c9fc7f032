package sharding

import "quorumlab/protocols/engine"

type (
	ownerForm struct {
		Key   string        `arg:"true" min:"1" max:"24"`
		Shard engine.NodeID `arg:"true"`
	}
	shardForm struct {
		Shard engine.NodeID `arg:"true"`
	}
)

func goals() []engine.Goal {
	return []engine.Goal{
		engine.When("owner", "whether a shard owns a key", func(g *engine.Global, f ownerForm) bool {
			for _, r := range engine.Each[*router](g) {
				return r.owner(f.Key) == f.Shard
			}
			return false
		}).Said("{shard} owns {key} / {shard} does not own {key}").Labeled("a shard owns a key"),
		engine.Measure("share", "the percentage of all requests that a shard has served", func(g *engine.Global, f shardForm) int64 {
			var its, all int64
			for id, s := range engine.Each[*shard](g) {
				if all += int64(s.served); id == f.Shard {
					its = int64(s.served)
				}
			}
			return percent(its, all)
		}).Said("percent of all requests served by {shard}").Labeled("requests served by a shard (%)").Now(),
		engine.Measure("skew", "load skew: the busiest shard's request count as a percentage of the average", func(g *engine.Global, _ struct{}) int64 {
			var most, all, shards int64
			for _, s := range engine.Each[*shard](g) {
				most, all, shards = max(most, int64(s.served)), all+int64(s.served), shards+1
			}
			return percent(most*shards, all)
		}).Said("percent of the average load on the busiest shard").Labeled("load skew (% of average)").Now(),
		engine.Measure("moved", "the percentage of keys that migrated in the last change to the shard map", func(g *engine.Global, _ struct{}) int64 {
			var moved, all int64
			for _, s := range engine.Each[*shard](g) {
				for _, k := range s.keys {
					if all++; k.Came == s.version() {
						moved++
					}
				}
			}
			return percent(moved, all)
		}).Said("percent of keys migrated in the last resharding").Labeled("keys migrated (%)"),
		engine.Measure("away", "the percentage of keys that overflowed to another shard because their ring owner was full", func(g *engine.Global, _ struct{}) int64 {
			for _, r := range engine.Each[*router](g) {
				return r.displaced()
			}
			return 0
		}).Said("percent of keys displaced from their ring owner").Labeled("displaced keys (%)").Aliased("displaced"),
		engine.Measure("hops", "the largest number of shards that one request has visited", func(g *engine.Global, _ struct{}) (most int64) {
			for _, c := range engine.Each[*client](g) {
				most = max(most, int64(c.hops))
			}
			return most
		}).Said("hops taken by the most redirected request").Labeled("most hops for one request").Now(),
		engine.Measure("refused", "how many client operations were rejected", func(g *engine.Global, _ struct{}) (sum int64) {
			for _, c := range engine.Each[*client](g) {
				sum += int64(c.refused)
			}
			return sum
		}).Said("rejected operations").Labeled("rejected operations").Now(),
	}
}

// oneOwner checks that each key is stored on only one shard, unless it is in flight.
func oneOwner(g *engine.Global) error {
	for id, s := range engine.Changed[*shard](g) {
		if len(s.Parts) == 0 {
			continue // not part of a migration
		}
		for _, k := range s.keys {
			for other, t := range engine.Each[*shard](g) {
				if _, at := t.find(k.Key); other != id && at < len(t.keys) && t.keys[at].Key == k.Key && s.inFlight != k.Key && t.inFlight != k.Key {
					return engine.Violated("%v and %v both store %s", id, other, engine.Plain(k.Key))
				}
			}
		}
	}
	return nil
}

func percent(part, whole int64) int64 {
	if whole == 0 {
		return 0
	}
	return (part*200 + whole) / (2 * whole)
}
