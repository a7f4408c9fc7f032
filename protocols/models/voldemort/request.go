package voldemort

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
)

// A request is a client's state for one round of messages to a key's replicas. A write outlives its result, because a replica that has not
// responded may still need a slop.
type request struct {
	No       int
	Does     int
	Key      string
	What     Slop // put: the version, whose clock is incremented once a master accepts it; delete: the clock
	Slots    []slot
	Begun    bool
	Master   engine.NodeID // put: the first server to accept it, whose clock entry is incremented
	Parallel int           // number of servers contacted in parallel after the master
	Serial   bool          // read: too few responded, so the rest are tried one at a time
	Late     bool          // the routing timeout has expired
	Told     bool
	OK       bool

	Unanswered bool // put: a server that was asked to be the master did not respond
}

// Values of request.Does. A hints request looks for a server to store a slop.
const (
	reads = iota
	puts
	deletes
	hints
)

// A slot is the state of one server in a request.
type slot struct {
	At       engine.NodeID
	State    int
	Connects bool // there was no connection yet when the request was sent
	Hinted   bool
	Answer   answer
}

const (
	idle = iota
	asked
	replied
	failed
)

type answer struct {
	Found    []Version
	Obsolete bool
	Any      bool
}

// timeout is the timer for one server's response to a request.
type timeout struct {
	No int `id:"true"`
	At engine.NodeID
}

func (r *request) count(state int) (count int) {
	for i := range r.Slots {
		if r.Slots[i].State == state {
			count++
		}
	}
	return count
}

// find returns the index of the slot with the given server and state, or -1. If at is 0, any server matches.
func (r *request) find(at engine.NodeID, state int) int {
	for i := range r.Slots {
		if r.Slots[i].State == state && (at == 0 || r.Slots[i].At == at) {
			return i
		}
	}
	return -1
}

func (r *request) next() int { return r.find(0, idle) }

func (c *client) find(no int) int {
	for i := range c.requests {
		if c.requests[i].No == no {
			return i
		}
	}
	return -1
}

func (c *client) drop(i int, out *engine.Out) {
	for _, s := range c.requests[i].Slots {
		if s.State == asked {
			out.CancelTimer(timeout{c.requests[i].No, s.At})
		}
	}
	c.requests = slices.Delete(c.requests, i, i+1)
}

// required and preferred return the required and preferred number of responses for a request.
func (c *client) required(r *request) int {
	if r.Does == reads {
		return max(1, min(c.Params.RequiredReads, len(r.Slots)))
	}
	return max(1, min(c.Params.RequiredWrites, len(r.Slots)))
}

func (c *client) preferred(r *request) int {
	if r.Does == reads {
		return max(min(c.Params.PreferredReads, len(r.Slots)), c.required(r))
	}
	return max(min(c.Params.PreferredWrites, len(r.Slots)), c.required(r))
}

// begin starts a request to a key's replicas, skipping those marked unavailable.
func (c *client) begin(r request, out *engine.Out) {
	c.no++
	r.No = c.no
	for _, home := range c.ring.preferenceList(r.Key, c.Params.ReplicationFactor) {
		s := slot{At: home}
		if c.isDown(home) {
			s.State = failed
		}
		r.Slots = append(r.Slots, s)
	}
	c.requests = append(c.requests, r)
	if r.count(idle) < c.required(&r) {
		out.Note("% fails the request: too few replicas of % are available.", c.ID, r.Key)
		c.failInsufficient(len(c.requests)-1, 0, out)
		return
	}
	c.advance(r.No, out)
}

// failInsufficient fails the operation with InsufficientOperationalNodes.
func (c *client) failInsufficient(i, got int, out *engine.Out) {
	required := c.required(&c.requests[i])
	c.drop(i, out)
	c.end(InsufficientOperationalNodes{required, got}, out)
}

// ask sends a request to the server in slot i.
func (c *client) ask(r *request, i int, out *engine.Out) {
	s := &r.Slots[i]
	s.State, s.Connects = asked, !c.of(s.At).Connected
	switch r.Does {
	case reads:
		out.Send(s.At, GetMsg{r.No, r.Key})
	case puts:
		v := r.What.Version
		if r.Master == 0 {
			v = v.incremented(s.At)
		}
		out.Send(s.At, PutMsg{r.No, r.Key, v})
	case deletes:
		out.Send(s.At, DeleteMsg{r.No, r.Key, r.What.Version.Clock})
	case hints:
		out.Send(s.At, Keep{r.No, r.Key, r.What})
	}
	wait := c.Params.RoutingTimeout
	if s.Connects {
		wait = min(wait, c.Params.ConnectionTimeout)
	}
	out.SetTimer(timeout{r.No, s.At}, wait)
}

func (c *client) handleResponse(from engine.NodeID, no int, a answer, out *engine.Out) {
	c.recordSuccess(from)
	i := c.find(no)
	at := -1
	if i >= 0 {
		at = c.requests[i].find(from, asked)
	}
	if at < 0 {
		out.Aside("% ignores a response that it is not waiting for.", c.ID)
		return
	}
	r := &c.requests[i]
	r.Slots[at].State, r.Slots[at].Answer = replied, a
	out.CancelTimer(timeout{no, from})
	if r.Does == puts && r.Master == 0 {
		if a.Obsolete {
			c.unsure = c.unsure || r.Unanswered
			c.drop(i, out)
			c.handleObsolete(from, out)
			return
		}
		r.Master, r.What.Version = from, r.What.Version.incremented(from)
		out.NoteOne(few(no), "% accepts % = % as the master replica, with vector clock %.", from, r.Key, r.What.Version.Value, r.What.Version.Clock.String())
	}
	c.advance(no, out)
}

// handleTimeout handles a connection or routing timeout.
func (c *client) handleTimeout(e timeout, out *engine.Out) {
	i := c.find(e.No)
	if i < 0 {
		return
	}
	r := &c.requests[i]
	at := r.find(e.At, asked)
	if at < 0 {
		return
	}
	if r.Slots[at].State = failed; r.Slots[at].Connects {
		out.Note("% marks % unavailable: the connection attempt timed out.", c.ID, e.At)
		c.markDown(e.At, out)
	} else {
		out.Note("%'s request to % times out.", c.ID, e.At)
		r.Late = true
		c.recordTimeout(e.At, out)
	}
	c.advance(e.No, out)
}

// handleClosed fails every request that is outstanding on a closed connection.
func (c *client) handleClosed(id engine.NodeID, out *engine.Out) {
	c.markDown(id, out)
	var hit []int
	for i := range c.requests {
		r := &c.requests[i]
		if at := r.find(id, asked); at >= 0 {
			r.Slots[at].State = failed
			out.CancelTimer(timeout{r.No, id})
			hit = append(hit, r.No)
		}
	}
	for _, no := range hit {
		c.advance(no, out)
	}
}

// advance moves a request forward until it needs another response.
func (c *client) advance(no int, out *engine.Out) {
	i := c.find(no)
	if i < 0 {
		return
	}
	switch c.requests[i].Does {
	case reads:
		c.advanceRead(i, out)
	case hints:
		c.advanceHint(i, out)
	default:
		c.advanceWrite(i, out)
	}
}

// advanceRead queries the preferred number of replicas in parallel and waits for all of them. If fewer than the required number respond, it
// tries the rest one at a time (PerformParallelRequests, PerformSerialRequests).
func (c *client) advanceRead(i int, out *engine.Out) {
	r := &c.requests[i]
	if !r.Begun {
		r.Begun = true
		for left := c.preferred(r); left > 0 && r.next() >= 0; left-- {
			c.ask(r, r.next(), out)
		}
	}
	if r.count(asked) > 0 {
		return
	}
	got := r.count(replied)
	r.Serial = r.Serial || got < c.required(r)
	if next := r.next(); r.Serial && got < c.preferred(r) && next >= 0 {
		c.ask(r, next, out)
		return
	}
	if got < c.required(r) {
		c.failInsufficient(i, got, out)
		return
	}
	var found []Version
	for _, s := range r.Slots {
		found = merge(found, s.Answer.Found)
	}
	if _, gets := c.command.(Get); gets && out.Explains() {
		var who []string
		for _, s := range r.Slots {
			if s.State == replied {
				who = append(who, s.At.String())
			}
		}
		r.rememberReplicas(c.ID, out)
		out.NoteOne(few(r.No), "% reads % from % and gets %.", c.ID, r.Key, listed(who), listed(values(found)))
	}
	c.repair(r, found, out)
	c.drop(i, out)
	c.read(found, out)
}

// repair sends each responding replica the versions that it lacks, asynchronously (ReadRepairer).
func (c *client) repair(r *request, found []Version, out *engine.Out) {
	if !c.Params.ReadRepair {
		return
	}
	for _, s := range r.Slots {
		behind := false
		for i := range found {
			if s.State == replied && !hasClock(s.Answer.Found, &found[i]) {
				out.Send(s.At, PutMsg{0, r.Key, found[i]})
				behind = true
			}
		}
		if behind {
			out.Note("% sends a read repair to %, which is missing a version of %.", c.ID, s.At, r.Key)
		}
	}
}

// hasClock reports whether any version in had has the same clock as v.
func hasClock(had []Version, v *Version) bool {
	for i := range had {
		if had[i].Clock.Equal(v.Clock) {
			return true
		}
	}
	return false
}

// advanceWrite tries replicas one at a time until one accepts the put as its master, then sends the version to the rest in parallel
// (PerformSerialPutRequests, PerformParallelPutRequests). A delete goes to all replicas in parallel. An obsolete response from a replica
// other than the master counts as a success.
func (c *client) advanceWrite(i int, out *engine.Out) {
	r := &c.requests[i]
	if r.Does == puts && r.Master == 0 {
		if r.count(asked) > 0 {
			return
		}
		r.Unanswered, r.Begun = r.Begun, true
		if next := r.next(); next >= 0 {
			c.ask(r, next, out)
		} else {
			c.failInsufficient(i, 0, out)
		}
		return
	}
	for next := r.next(); next >= 0; next = r.next() {
		c.ask(r, next, out)
		r.Parallel++
	}
	open, got, preferred := r.count(asked), r.count(replied), c.preferred(r)
	if r.Does == puts {
		preferred--
	}
	if c.Params.CountsHints && c.Params.HintedHandoff {
		got += r.count(failed)
	}
	tells := !r.Told && (open == 0 || r.Late || got >= c.required(r) && r.Parallel-open >= min(preferred, r.Parallel))
	r.Told = r.Told || tells
	r.OK = r.OK || tells && got >= c.required(r)
	done := *r
	var slops []Slop
	for j := range r.Slots {
		if s := &r.Slots[j]; r.OK && s.State == failed && !s.Hinted {
			s.Hinted = true
			slop := r.What
			slop.For = s.At
			slops = append(slops, slop)
		}
	}
	if open == 0 {
		c.drop(i, out)
	}
	for _, slop := range slops {
		c.hint(done.Key, slop, out)
	}
	switch {
	case tells && done.OK:
		done.rememberReplicas(c.ID, out)
		c.wrote(&done, got, out)
	case tells:
		out.Note("% has only % of %, so it reports a failure. The write may still take effect.", c.ID, got, say.Count(c.required(&done), "required ack", "required acks"))
		c.end(InsufficientOperationalNodes{c.required(&done), got}, out)
	}
}

// hint picks any other available server to store a slop (HandoffToAnyStrategy).
func (c *client) hint(key string, slop Slop, out *engine.Out) {
	if !c.Params.HintedHandoff {
		return
	}
	c.no++
	c.requests = append(c.requests, request{No: c.no, Does: hints, Key: key, What: slop})
	c.advanceHint(len(c.requests)-1, out)
}

func (c *client) advanceHint(i int, out *engine.Out) {
	r := &c.requests[i]
	if r.count(replied) > 0 {
		c.drop(i, out)
		return
	}
	var left []engine.NodeID
	for _, id := range c.servers {
		if id != r.What.For && !c.isDown(id) && r.find(id, failed) < 0 {
			left = append(left, id)
		}
	}
	if len(left) == 0 {
		out.Note("% finds no available server to store a slop for % (%).", c.ID, r.What.For, r.What.text(r.Key))
		c.drop(i, out)
		return
	}
	r.Slots = append(r.Slots, slot{At: left[out.Choose(len(left))]})
	c.ask(r, len(r.Slots)-1, out)
}

// few reports whether a request is among the client's first 12, which are narrated individually.
func few(no int) bool { return lives.Count(no) <= 12 }
