package hystrix

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/kit/lives"
	"quorumlab/protocols/kit/pick"
)

// A command is one HystrixCommand: a call to a shard on behalf of a client.
type command struct {
	From  engine.NodeID // the client pool
	Call  int           // the client's request ID
	Shard engine.NodeID
	Key   int // the index of its circuit and thread pool

	Generation int   // the circuit's generation when the command started
	Run        Event // the outcome of its execution; "" while in flight
}

// A pool is a thread pool. It has no queue, so it rejects commands when all threads are busy.
type pool struct {
	busy int
	size int // the pool size when a thread was last acquired
}

// A caller is a service that calls shards through Hystrix commands.
type caller struct {
	engine.Config[Params]
	shards    []engine.NodeID
	breakers  []breaker
	pools     []pool
	commands  map[int]command // in flight
	lastID    int             // the ID of the last command
	fallbacks int             // in flight
	events    map[Event]int   // totals by event
	probes    int
}

func (c *caller) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		c.lastID = lives.Begin(e, out)
		c.start(out)
	case Request:
		c.execute(command{From: in.From, Call: e.Call}, out)
	case Response:
		c.handleResponse(e, out)
	case engine.Closed:
		c.closed(in.From, in.Reason, out)
	case timeout:
		c.narrateTimeout(e.Call, out)
		c.finishRun(e.Call, Timeout, out)
	case snapshot:
		c.breakers[e.Key].checkHealth(&c.Params, out)
	case sleep:
		c.breakers[e.Key].sleepOver = true
		out.Aside("The sleep window ends, so the circuit% will let the next call through as a probe.", c.breakers[e.Key].of)
	}
}

func (c *caller) start(out *engine.Out) {
	c.shards = c.Of('s')
	c.commands, c.events = map[int]command{}, map[Event]int{}
	keys := 1
	if c.Params.Key == byShard {
		keys = len(c.shards)
	}
	c.pools = make([]pool, keys)
	for key := range keys {
		of := ""
		if keys > 1 {
			of = " for " + c.shards[key].String()
		}
		c.breakers = append(c.breakers, newBreaker(key, of, &c.Params, out))
	}
}

// execute starts a command, which needs the circuit's permission and then a thread.
func (c *caller) execute(x command, out *engine.Out) {
	at := pick.Random(len(c.shards), out)
	x.Shard, x.Key = c.shards[at], at%len(c.breakers)
	c.lastID++
	n, b, threads := c.lastID, &c.breakers[x.Key], &c.pools[x.Key]
	was := b.state
	allowed := b.allows(&c.Params)
	x.Generation = b.generation
	c.commands[n] = x
	if allowed && was != closed {
		c.probes++
		out.Note("The circuit% is half-open and lets call % through as a probe.", b.of, lives.Count(n))
	}
	switch {
	case !allowed:
		out.Aside("The circuit% is open, so call % is short-circuited.", b.of, lives.Count(n))
		c.fallBack(n, ShortCircuited, out)
	case threads.busy >= c.Params.CoreSize:
		first := c.events[ThreadPoolRejected] == 0 && c.fallbacks == 0 // a rejection is counted when its fallback ends
		out.NoteOne(first, "The thread pool is full (% busy), so call % is rejected.", threads.busy, lives.Count(n))
		c.failed(n, ThreadPoolRejected, out)
	default:
		threads.busy++
		threads.size = c.Params.CoreSize
		out.SetTimer(timeout{n}, c.Params.Timeout)
		out.Send(x.Shard, Request{n})
	}
}

// narrateTimeout explains a command's timeout, which is news if it empties the pool of an open circuit.
func (c *caller) narrateTimeout(n int, out *engine.Out) {
	key := c.commands[n].Key
	if b := &c.breakers[key]; b.state == open && c.pools[key].busy == 1 {
		out.Note("The last call in flight times out. With the circuit% open, all of its threads are free.", b.of)
		return
	}
	out.Aside("Call % times out after %, and its thread is interrupted.", lives.Count(n), c.Params.Timeout)
}

// handleResponse handles a shard's response to a command or to its fallback.
func (c *caller) handleResponse(e Response, out *engine.Out) {
	x, inFlight := c.commands[e.Call]
	switch {
	case !inFlight:
		out.Aside("The response to call % arrives too late and is discarded.", lives.Count(e.Call))
	case x.Run != "": // the fallback made this call
		c.fallbacks--
		how := FallbackFailure
		if e.Run == Success {
			how = FallbackSuccess
		}
		c.end(e.Call, how, out)
	default:
		out.CancelTimer(timeout{e.Call})
		c.finishRun(e.Call, e.Run, out)
	}
}

// closed handles a refused or reset connection: each run or fallback that waits for the shard fails at once.
func (c *caller) closed(shard engine.NodeID, reason engine.CloseReason, out *engine.Out) {
	var failed []int
	for n, x := range c.commands { // order: sorted below
		if x.Shard == shard {
			failed = append(failed, n)
		}
	}
	order.Numbers(failed)
	for _, n := range failed {
		out.Aside("%'s connection to % %, so call % fails.", c.ID, shard, reason.Text(), lives.Count(n))
		c.handleResponse(Response{Call: n, Run: Failure}, out)
	}
}

// finishRun releases a command's thread and handles the outcome of its execution.
func (c *caller) finishRun(n int, how Event, out *engine.Out) {
	x := c.commands[n]
	c.pools[x.Key].busy--
	if how != Success {
		c.failed(n, how, out)
		return
	}
	c.markResult(&x, true, out)
	x.Run = how
	c.commands[n] = x
	c.end(n, "", out)
}

// failed handles a command that the circuit allowed but that failed, timed out or was rejected.
func (c *caller) failed(n int, how Event, out *engine.Out) {
	x := c.commands[n]
	c.markResult(&x, false, out)
	c.fallBack(n, how, out)
}

// counts reports whether a command's outcome still counts toward its circuit. With Hystrix's rules it always does.
func (c *caller) counts(x *command) bool {
	return c.Params.Rules == byHystrix || x.Generation == c.breakers[x.Key].generation
}

func (c *caller) markResult(x *command, success bool, out *engine.Out) {
	if c.counts(x) {
		c.breakers[x.Key].markResult(success, &c.Params, out)
	}
}

// fallBack runs a command's fallback. Fallbacks need no thread and have no timeout, but a semaphore limits their concurrency.
func (c *caller) fallBack(n int, why Event, out *engine.Out) {
	x := c.commands[n]
	x.Run = why
	c.commands[n] = x
	switch {
	case c.Params.Fallback == fromNowhere:
		c.end(n, FallbackMissing, out)
	case c.fallbacks >= c.Params.FallbackMax:
		c.end(n, FallbackRejection, out)
	case c.Params.Fallback == fromCache:
		c.end(n, FallbackSuccess, out)
	default: // use a new ID, so that a late response to the original call is not mistaken for the fallback's
		delete(c.commands, n)
		c.lastID++
		c.commands[c.lastID] = x
		c.fallbacks++
		out.Send(x.Shard, Request{c.lastID})
	}
}

// end responds to the client and records the command's outcome.
func (c *caller) end(n int, fallback Event, out *engine.Out) {
	x := c.commands[n]
	delete(c.commands, n)
	c.events[x.Run]++
	if fallback != "" {
		c.events[fallback]++
	}
	if x.Run != ShortCircuited && c.counts(&x) {
		kind := failed
		if x.Run == Success {
			kind = succeeded
		}
		c.breakers[x.Key].add(kind, &c.Params, out)
	}
	out.Send(x.From, Response{x.Call, x.Run, fallback})
}

// TCPOptions implements engine.Dialer. A command that times out gives up its connection to the shard.
func (c *caller) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	return engine.TCPOptions{Abandoned: func(message any) bool {
		r, is := message.(Request)
		return is && c.commands[r.Call].Shard != peer
	}}
}
