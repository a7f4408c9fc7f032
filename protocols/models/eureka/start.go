package eureka

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// begin handles startup. A restarted or added server tries to copy a peer's registry before it serves.
func (s *server) begin(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		if e.Restart || s.Joining {
			s.phase = syncing
			s.syncUp(out)
		} else {
			s.startSteady(out)
		}
	case Applications:
		if s.phase == syncing && len(e.Instances) > 0 {
			out.CancelTimer(sync{})
			out.Note("% copies the registry from %: %.", s.ID, in.From, say.Count(len(e.Instances), "instance", "instances"))
			for _, id := range e.Instances {
				s.registry.register(id)
				s.scheduleExpiry(id, false, out)
			}
			s.openForTraffic(open, out)
		}
	case sync:
		if s.syncs < syncRetries {
			s.syncUp(out)
			return
		}
		out.Note("% found no peer registry to copy. It rejects fetches for % while instances register.", s.ID, s.Params.WaitWhenSyncEmpty)
		s.openForTraffic(waiting, out)
		out.SetTimer(ready{}, s.Params.WaitWhenSyncEmpty)
	}
}

// syncUp requests the peers' registries.
func (s *server) syncUp(out *engine.Out) {
	s.syncs++
	out.Broadcast(s.Peers(), Fetch{})
	out.SetTimer(sync{}, syncRetryWait)
}

// openForTraffic starts the periodic tasks. The renewal count is 0 until the first full minute has passed.
func (s *server) openForTraffic(phase string, out *engine.Out) {
	s.phase, s.expected = phase, len(s.leases)
	out.SetTimer(minute{}, sample)
	out.SetTimer(evict{}, s.Params.EvictionInterval)
	out.SetTimer(cache{}, s.Params.ResponseCacheUpdate)
	out.SetTimer(threshold{}, updateInterval)
}

// startSteady initializes a server as if it had been running for a long time.
func (s *server) startSteady(out *engine.Out) {
	if s.Params.Known {
		for _, id := range s.Of('i') {
			s.registry.register(id)
			s.scheduleExpiry(id, true, out)
		}
	}
	s.openForTraffic(open, out)
	s.last = s.Params.renewals(s.expected)
	out.SetTimerIn(evict{}, engine.Between(0, s.Params.EvictionInterval))
}
