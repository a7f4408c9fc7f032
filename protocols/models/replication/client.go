package replication

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// A client has one operation in flight at a time. It retries with the same request ID until it gets a response or times out.
type client struct {
	engine.Config[Params]
	lastID  int           // ID of the latest request
	op      engine.OpID   // the operation in flight, or 0
	command any           // its command
	to      engine.NodeID // the server it was last sent to
	leader  Epoch         // the newest epoch seen
	acked   []int         // IDs of acknowledged writes

	session  string // the guarantees that the open operation began with; `set` does not change them
	switched bool   // earlier operations had other guarantees, so a failover may have lost one of them unnoticed

	unresponsive []engine.NodeID // servers that let a read time out; reads avoid them until they answer a ping

	// The latest positions that the session has written and read, overall and per key.
	wrote, read  Position
	keys         map[string]keyPositions
	nonMonotonic int // reads that were older than a previous read
	missedOwn    int // reads that missed the client's own write
}

// keyPositions holds the positions at which a client last wrote and read a key.
type keyPositions struct{ Wrote, Read Position }

type (
	retry   struct{}
	timeout struct{}
)

const retryAfter = engine.Second

// narratedRequests is how many of a client's first requests are narrated even if they go well.
const narratedRequests = 5

func (c *client) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.lastID, c.leader = lives.Begin(e, out), Epoch{1, c.Of('n')[0]}
	case Put:
		c.begin(in.Op, e, c.leader.Leader, out)
	case Get:
		if e.At != 0 && !slices.Contains(c.Of('n'), e.At) {
			out.Return(in.Op, NoServer{})
			return
		}
		c.begin(in.Op, e, c.readTarget(e.At, out), out)
	case retry:
		c.resend(out)
	case timeout:
		out.Note("% times out after %. The outcome of its request is unknown.", c.ID, c.Params.Timeout)
		c.end(TimedOut{}, out)
	case NotLeader:
		if c.awaits(e.Write) && e.LeaderEpoch.after(c.leader) {
			c.leader = e.LeaderEpoch
			if _, isWrite := c.command.(Put); isWrite && c.leader.Leader != in.From {
				c.to = c.leader.Leader
				c.send(out)
			}
		}
	case Pong:
		c.learn(e.LeaderEpoch)
		c.unresponsive = slices.DeleteFunc(c.unresponsive, func(id engine.NodeID) bool { return id == in.From })
	case DoneMsg:
		if c.awaits(e.Write) {
			out.Observe(received{e.Write, in.From})
			c.done(e, out)
		}
	case ValueMsg:
		if c.awaits(e.Write) {
			c.value(in.From, e, out)
		}
	case Lost:
		if c.awaits(e.Write) {
			c.wrote, c.read, c.keys = Position{}, Position{}, nil
			c.end(SessionLost{}, out)
		}
	}
}

func (c *client) awaits(w Write) bool { return c.op != 0 && w.N == c.lastID }

// learn switches to the leader of a later epoch.
func (c *client) learn(e Epoch) {
	if e.after(c.leader) {
		c.leader = e
	}
}

// readTarget picks the server for a read.
func (c *client) readTarget(at engine.NodeID, out *engine.Out) engine.NodeID {
	servers := c.Of('n')
	switch {
	case at != 0:
		return at
	case c.Params.Reads == atAny:
		return c.responsive(out.Choose(len(servers)), out)
	case c.Params.Reads == atNear:
		return c.responsive((c.ID.Index()-1)%len(servers), out)
	}
	return c.leader.Leader
}

// responsive returns the first server from that position on that is not known to be unresponsive, and pings those that it skips.
func (c *client) responsive(position int, out *engine.Out) engine.NodeID {
	servers := c.Of('n')
	for i := range servers {
		id := servers[(position+i)%len(servers)]
		if !slices.Contains(c.unresponsive, id) {
			return id
		}
		out.Send(id, Ping{})
	}
	return servers[position]
}

func (c *client) begin(op engine.OpID, what any, to engine.NodeID, out *engine.Out) {
	c.lastID++
	c.switched = c.switched || c.session != "" && c.session != c.Params.Session
	c.op, c.command, c.to, c.session = op, what, to, c.Params.Session
	if c.Params.Timeout > 0 {
		out.SetTimer(timeout{}, c.Params.Timeout)
	}
	c.send(out)
}

func (c *client) send(out *engine.Out) {
	w := Write{c.ID, c.lastID}
	switch e := c.command.(type) {
	case Put:
		out.Send(c.to, PutMsg{w, e.Key, e.Value, c.token()})
	case Get:
		out.Send(c.to, GetMsg{w, e.Key, c.token()})
	}
	out.SetTimer(retry{}, retryAfter)
}

// token returns the session token: the oldest position that the next response may reflect.
func (c *client) token() (p Position) {
	if s := c.session; s == ownWrites || s == bothGuarantees {
		p = c.wrote
	}
	if s := c.session; (s == monotonic || s == bothGuarantees) && c.read.after(p) {
		p = c.read
	}
	return p
}

// resend retries on the next server, or on the same one if the Get named it.
func (c *client) resend(out *engine.Out) {
	if g, reads := c.command.(Get); !reads || g.At == 0 {
		servers, silent := c.Of('n'), c.to
		c.to = servers[c.to.Index()%len(servers)]
		switch {
		case !reads:
		case c.Params.Reads == atLeader:
			out.Send(c.to, Ping{}) // any server serves reads, so only the pong can name a new leader
		case !slices.Contains(c.unresponsive, silent):
			c.unresponsive = append(c.unresponsive, silent)
		}
	}
	out.Aside("% gets no response and retries on %.", c.ID, c.to)
	c.send(out)
}

func (c *client) done(e DoneMsg, out *engine.Out) {
	k := c.keys[c.command.(Put).Key]
	k.Wrote = e.At
	c.learn(e.At.Epoch)
	c.remember(c.command.(Put).Key, k)
	if e.At.after(c.wrote) {
		c.wrote = e.At
	}
	c.acked = append(c.acked, c.lastID)
	c.end(Done{}, out)
}

func (c *client) value(from engine.NodeID, e ValueMsg, out *engine.Out) {
	key := c.command.(Get).Key
	k := c.keys[key]
	back, missed := k.Read.after(e.At), k.Wrote.after(e.At)
	if back {
		c.nonMonotonic++
		out.Note("% reads % for %, although it has already seen a newer value. The read is not monotonic.", c.ID, textOf(e.Value), key)
	}
	if missed {
		c.missedOwn++
		out.Note("% reads % for %: a stale read that misses its own write.", c.ID, textOf(e.Value), key)
	}
	if !back && !missed && lives.Count(c.lastID) <= narratedRequests {
		out.Note("% reads % from % and gets %.", c.ID, key, from, textOf(e.Value))
	}
	if c.switched {
		out.Observe(Told{noSession, back, missed})
	} else {
		out.Observe(Told{c.session, back, missed})
	}
	k.Read = e.At
	c.remember(key, k)
	if e.At.after(c.read) {
		c.read = e.At
	}
	c.end(Value{e.Value}, out)
}

func (c *client) remember(key string, k keyPositions) {
	if c.keys == nil {
		c.keys = make(map[string]keyPositions)
	}
	c.keys[key] = k
}

func (c *client) end(result any, out *engine.Out) {
	out.CancelTimer(retry{})
	if c.Params.Timeout > 0 {
		out.CancelTimer(timeout{})
	}
	out.Return(c.op, result)
	c.op, c.command = 0, nil
}
