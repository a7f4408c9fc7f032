package sharding

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A job is a scatter-gather operation at the router. It is lost in a crash, and the client retries.
type job struct {
	Name  Name
	At    int
	Parts []any    // a Request per key, or a Gather per shard, including shards that are not queried
	Left  []string // the keys or shards that have not responded
	Sum   int
}

// timestampBatch is how many timestamps are reserved on disk at a time, as in Percolator's oracle, so that none is reused after a crash.
const timestampBatch = 1000

// nextTimestamp returns a new timestamp.
func (r *router) nextTimestamp(out *engine.Out) int {
	if r.clock++; r.clock > r.Reserved {
		r.Reserved = r.clock + timestampBatch
		r.persistLedger(out)
	}
	return r.clock
}

// onQuestion starts a multi-key operation. On a retry, it resends the unanswered parts.
func (r *router) onQuestion(q Question, out *engine.Out) {
	for i := range r.jobs {
		if r.jobs[i].Name == q.Name {
			r.scatter(&r.jobs[i], out)
			return
		}
	}
	j := job{Name: q.Name}
	switch e := q.What.(type) {
	case Sum:
		if r.migrating(out) {
			out.Send(q.Name.Client, Reply{Name: q.Name, Result: TryAgain{}})
			return
		}
		j.At = r.nextTimestamp(out)
		for _, id := range r.Shards {
			j.Parts = append(j.Parts, Gather{q.Name, e.Group, j.At, r.Params.Sums == atMoment})
			if r.Now.mayHave(id, e.Group) {
				j.Left = append(j.Left, id.String())
			}
		}
		out.Note("% sends the query for % to % of %.", r.ID, e.Group, len(j.Left), say.Count(len(r.Shards), "shard", "shards"))
	case Transfer:
		switch {
		case e.From == e.To || group(e.From) == "" || group(e.From) != group(e.To):
			result := Impossible{whyNotOneGroup}
			out.Note("% rejects the transfer: %.", r.ID, result.Why)
			out.Send(q.Name.Client, Reply{Name: q.Name, Result: result})
			return
		case r.Params.Transfers == atomic:
			r.transfer(q.Name, e, out)
			return
		}
		j.Parts = []any{Request{Name: q.Name, Do: add, Key: e.From, Value: strconv.Itoa(-e.Amount)}, Request{Name: q.Name, Do: add, Key: e.To, Value: strconv.Itoa(e.Amount)}}
		j.Left = []string{e.From, e.To}
	}
	r.jobs = append(r.jobs, j)
	r.scatter(&j, out)
}

// migrating reports whether a resharding is in progress, which rules out multi-key operations.
func (r *router) migrating(out *engine.Out) bool {
	if r.Change != nil {
		out.Note("% rejects the multi-key operation because keys are migrating.", r.ID)
	}
	return r.Change != nil
}

// scatter sends the parts of a job that have no response yet.
func (r *router) scatter(j *job, out *engine.Out) {
	for i, p := range j.Parts {
		switch m := p.(type) {
		case Gather:
			if slices.Contains(j.Left, r.Shards[i].String()) {
				out.Send(r.Shards[i], m)
			}
		case Request:
			if slices.Contains(j.Left, m.Key) {
				if r.Params.Sums == atMoment {
					m.At = r.nextTimestamp(out)
				}
				send(r.place(m.Key, out), m, out)
			}
		}
	}
}

// onPartial collects one shard's response, and responds to the client once all have arrived.
func (r *router) onPartial(e Reply, out *engine.Out) {
	at := 0
	for at < len(r.jobs) && (r.jobs[at].Name != e.Name || r.jobs[at].At != e.At) {
		at++
	}
	if at == len(r.jobs) || !slices.Contains(r.jobs[at].Left, e.Part) {
		out.Aside("% ignores a late or duplicate response.", r.ID)
		return
	}
	j := &r.jobs[at]
	i := slices.Index(j.Left, e.Part)
	j.Left = append(j.Left[:i], j.Left[i+1:]...)
	result := any(Done{})
	switch t := e.Result.(type) {
	case Total:
		j.Sum += t.Sum
		result = Total{j.Sum}
	case TryAgain:
		j.Left, result = nil, t
	}
	if len(j.Left) == 0 {
		out.Send(e.Name.Client, Reply{Name: e.Name, Result: result})
		r.jobs = append(r.jobs[:at], r.jobs[at+1:]...)
	}
}

// group returns the prefix before a key's first slash, or "" if it has none.
func group(key string) string {
	name, _, found := strings.Cut(key, "/")
	if !found {
		return ""
	}
	return name
}

// gather computes the shard's partial sum for a group.
func (s *shard) gather(v inbound, out *engine.Out) {
	m := v.What.(Gather)
	reply, sum := Reply{Name: m.Name, Part: s.ID.String(), At: m.At}, 0
	for _, k := range s.keys {
		if group(k.Key) != m.Group {
			continue
		}
		value, known := k.Value, true
		if m.Moment {
			if 0 < k.Lock.Tx && k.Lock.Tx < m.At {
				out.Note("% blocks the snapshot read: % is locked by a transfer that may commit before the snapshot's timestamp.", s.ID, k.Key)
				s.blocked = append(s.blocked, v)
				return
			}
			value, known = k.valueAt(m.At)
		}
		if !known {
			reply.Result = TryAgain{}
			out.Send(v.From, reply)
			return
		}
		sum += amount(value)
	}
	if m.Moment && m.At > s.read {
		s.read = m.At
		out.Persist(onDiskRead, s.read)
	}
	out.Note("% returns a partial sum of % for %.", s.ID, sum, m.Group)
	reply.Result = Total{sum}
	out.Send(v.From, reply)
}

// onDiskRead is the disk key of the shard's highest snapshot read timestamp. Later writes must get a higher one.
const onDiskRead = "read"
