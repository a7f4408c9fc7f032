package sharding

import "quorumlab/protocols/engine"

// router maintains the shard map and routes each request to the shard that owns its key.
type router struct {
	engine.Config[Params]
	atlas
	ledger
	homes map[string]engine.NodeID // key placement under bounded loads; persisted
	jobs  []job                    // scatter-gather operations in progress
	clock int                      // the last timestamp issued
}

// An atlas is the router's persisted view of the cluster.
type atlas struct {
	Now    Map
	Shards []engine.NodeID // every known shard
	Change *change         // nil unless resharding
}

// onDiskAtlas is the disk key of the atlas.
const onDiskAtlas = "atlas"

func (r *router) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		e.Disk.Get(onDiskLedger, &r.ledger)
		r.clock, r.homes = r.Reserved, map[string]engine.NodeID{}
		for _, h := range engine.Records[home](e.Disk, onDiskHomes) {
			r.homes[h.Key] = h.Shard
		}
		if e.Disk.Get(onDiskAtlas, &r.atlas) {
			r.Now.materialize()
			if r.Change != nil {
				r.Change.Next.materialize()
				r.sendStep(out)
			}
			r.sendPending(out)
			return
		}
		r.Shards = r.Of('n')
		r.Now = *initialMap(&r.Params, r.Shards)
		out.Persist(onDiskAtlas, r.atlas)
	case Request:
		to := r.owner(e.Key)
		if e.Do != get {
			to = r.place(e.Key, out)
		}
		out.Aside("% routes the request for % to %.", r.ID, e.Key, to)
		if r.Params.Sums == atMoment {
			e.At = r.nextTimestamp(out)
		}
		send(to, e, out)
	case Locate:
		if to := r.owner(e.Request.Key); to != e.Silent {
			out.Note("% redirects % to %, the current owner of %.", r.ID, in.From, to, e.Request.Key)
			out.Send(in.From, Redirect{Request: e.Request, To: to, Version: r.Now.Version})
		}
	case Question:
		r.onQuestion(e, out)
	case Half:
		r.onHalf(in.From, e, out)
	case Redirect:
		e.follow(out)
	case Reply:
		if e.Part != "" {
			r.onPartial(e, out)
			return
		}
		out.Send(e.Name.Client, e)
	case Meet:
		r.meet(in.From, out)
	case Move, Split, Rebalance:
		r.command(in.Op, e, out)
	case OK:
		r.onOK(e, in.From, out)
	case resend:
		r.sendStep(out)
		r.sendPending(out)
	}
}

// owner returns the shard that stores a key, or that would if it were written now.
func (r *router) owner(key string) engine.NodeID {
	if at, settled := r.homes[key]; settled {
		return at
	}
	was := r.Now.owner(key)
	if r.Change != nil {
		if is := r.Change.Next.owner(key); r.Change.handedOver(Way{was, is}) {
			return is
		}
	}
	return was
}
