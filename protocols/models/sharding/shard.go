package sharding

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/station"
)

// A shard stores one partition of the keys.
type shard struct {
	engine.Config[Params]
	legend
	keys     []Entry   // in byte order; persisted
	inFlight string    // the key being migrated, or ""
	blocked  []inbound // requests waiting for a key that is in flight or locked
	read     int       // the highest snapshot read timestamp; persisted
	station  station.Station[inbound]
	served   int // requests
}

// An Entry is a key with its value.
type Entry struct {
	Key, Value string
	By         []Name // each client's last write, for deduplication
	At         int    // timestamp of Value
	Was        []Old  // older versions, newest first
	Lock       Lock
	Came       int  // the map version in which it migrated here, or 0 if it was created here
	Gone       bool // a tombstone on disk: the key has migrated away
}

// An inbound is a request and its sender.
type inbound struct {
	From engine.NodeID
	What any // a Request or a Gather
}

// onDiskKeys is the disk key of the log of entries. The last entry for each key wins.
const onDiskKeys = "keys"

func (s *shard) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.start(e, out)
	case Request, Gather:
		if s.Params.Work == 0 {
			s.serve(inbound{in.From, e}, out)
		} else if worker, _ := s.station.Offer(rules(), inbound{in.From, e}, 0, in.Now); worker > 0 {
			out.Work(station.Served{Worker: worker}, engine.Exactly(s.Params.Work))
		}
	case station.Served:
		s.serve(s.station.At(e.Worker), out)
		if next, _ := s.station.Done(rules(), e.Worker, in.Now); next {
			out.Work(e, engine.Exactly(s.Params.Work))
		}
	case SetSlot:
		s.setSlot(in.From, e, out)
	case Update:
		s.update(e.Now, out)
	case Migrate:
		s.importKey(in.From, e, out)
	case Migrated:
		s.onMigrated(e, out)
	case Half:
		s.half(in.From, e, out)
	case resend:
		s.retransmit(out)
	}
}

func (s *shard) start(e engine.Start, out *engine.Out) {
	for _, k := range engine.Records[Entry](e.Disk, onDiskKeys) {
		s.apply(k)
	}
	if !e.Disk.Get(onDiskLegend, &s.legend) && !s.Joining {
		s.Now = *initialMap(&s.Params, s.Founders('n'))
		out.Persist(onDiskLegend, s.legend)
	}
	e.Disk.Get(onDiskRead, &s.read)
	s.Now.materialize()
	s.Next.materialize()
	s.retransmit(out)
}

// serve executes, blocks or redirects a request.
func (s *shard) serve(v inbound, out *engine.Out) {
	r, single := v.What.(Request)
	switch {
	case !single:
		s.gather(v, out)
		return
	case s.version() == 0:
		out.Aside("% ignores the request because it has no shard map yet.", s.ID)
		return
	}
	k, _ := s.find(r.Key)
	to, once := s.redirect(r, k.Key != "")
	switch {
	case to != 0:
		if once {
			out.Note("% doesn't have %, so it redirects to % with ASK.", s.ID, r.Key, to)
		} else {
			out.Note("% doesn't own %, so it redirects to % with MOVED.", s.ID, r.Key, to)
		}
		out.Send(v.From, Redirect{r, to, once, s.version()})
	case r.Key == s.inFlight && !(r.Do != get && s.Params.KeepsWriting):
		out.Note("% blocks the request until % finishes migrating.", s.ID, r.Key)
		s.blocked = append(s.blocked, v)
	case k.Lock.Tx > 0:
		out.Note("% blocks the request because % is locked by a transfer.", s.ID, r.Key)
		s.blocked = append(s.blocked, v)
	default:
		s.execute(v.From, r, k, out)
	}
}

// execute runs a request and responds.
func (s *shard) execute(to engine.NodeID, r Request, k Entry, out *engine.Out) {
	s.served++
	out.Remember(memoServed, "", 0)
	reply := Reply{Name: r.Name, Hops: r.Hops, Result: Stored{}}
	switch {
	case r.Do == get:
		out.Aside("% reads % and returns %.", s.ID, r.Key, valueText(k.Value))
		reply.Result = Value{k.Value}
	case k.recordWrite(r.Name):
		value := r.Value
		if r.Do == add {
			value = k.plus(amount(r.Value))
		}
		k.Key = r.Key
		if r.At > 0 {
			r.At = max(r.At, s.read+1)
		}
		k.set(value, r.At)
		s.write(k, out)
		out.NoteOne(s.few(), "% writes %=%.", s.ID, r.Key, valueText(value))
	}
	if r.Do == add {
		reply.Part = r.Key
	}
	out.Send(to, reply)
}

// unblock retries the blocked requests.
func (s *shard) unblock(out *engine.Out) {
	waits := s.blocked
	s.blocked = nil
	for _, v := range waits {
		s.serve(v, out)
	}
}

// find returns a key's entry and its index, or the index at which it would be inserted.
func (s *shard) find(key string) (k Entry, at int) {
	end := len(s.keys)
	for at < end {
		if mid := (at + end) / 2; s.keys[mid].Key < key {
			at = mid + 1
		} else {
			end = mid
		}
	}
	if at < len(s.keys) && s.keys[at].Key == key {
		k = s.keys[at]
	}
	return k, at
}

// apply stores an entry in memory, or removes it if it is a tombstone.
func (s *shard) apply(k Entry) {
	switch was, at := s.find(k.Key); {
	case k.Gone && was.Key != "":
		s.keys = append(s.keys[:at], s.keys[at+1:]...)
	case k.Gone:
	case was.Key != "":
		s.keys[at] = k
	default:
		s.keys = order.Insert(s.keys, at, k)
	}
}

func (s *shard) write(k Entry, out *engine.Out) {
	s.apply(k)
	out.Append(onDiskKeys, k)
}

// recordWrite records a write's request ID. It returns false for a duplicate.
func (k *Entry) recordWrite(n Name) bool {
	for i, m := range k.By {
		if m.Client == n.Client {
			k.By[i].N = max(m.N, n.N)
			return m.N < n.N
		}
	}
	k.By = append(k.By, n)
	return true
}

// few reports whether the run is small enough to narrate every key.
func (s *shard) few() bool { return len(s.keys) <= 12 && len(s.Of('n')) <= 6 }

// rules configures one worker with a practically unbounded queue.
func rules() station.Rules { return station.Rules{Workers: 1, Queue: 1_000_000} }
