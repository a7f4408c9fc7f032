package envoy

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/order"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/lives"
)

// A call is a request that a proxy has forwarded. Each attempt has an ID of its own.
type call struct {
	From  engine.NodeID
	Call  int   // the client's request ID
	Host  int   // of this attempt, or backingOff
	First int   // the ID of the first attempt
	Tried []int // the hosts of earlier attempts
	Timed bool  // this attempt has a per-try timeout

	Stranded bool // this attempt is on a pooled connection that has gone silent, so only a timeout ends it
}

const backingOff = -1

// A proxy is one Envoy instance in front of the cluster.
type proxy struct {
	engine.Config[Params]
	cluster
	retryState
	hosts       []engine.NodeID
	calls       map[int]call // in flight, by request ID
	lastRequest int          // the ID of the last forwarded request
	checks      int          // the ID of the last health check
	refreshing  bool         // the load refresh timer is running
}

func (p *proxy) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		p.lastRequest = lives.Begin(e, out)
		p.checks = p.lastRequest
		p.start(out)
	case Request:
		p.startChecks(out)
		p.forward(call{From: in.From, Call: e.Call}, out)
	case Response:
		p.respond(e.Call, e.Status, outcomeOf(e.Status), out)
	case routeTimeout:
		p.timeOut(e.Call, out)
	case perTryTimeout:
		p.respond(e.Call, gatewayTimeout, noAnswer, out)
	case retry:
		p.retry(e.Call, out)
	case engine.Closed:
		p.closed(in.From, in.Reason, out)
	case Register:
		p.register(in.From, out)
	case check:
		p.check(e.Host, out)
		if p.members[e.Host].Checked {
			out.Stays()
		}
	case checkTimeout:
		if m := &p.members[e.Host]; m.Check != 0 && !p.finishCheck(e.Host, noResponse, out) {
			out.Stays()
		}
	case Health:
		for i := range p.members {
			if p.members[i].Check == e.Check {
				out.CancelTimer(checkTimeout{i})
				if !p.finishCheck(i, e.Status, out) {
					out.Stays()
				}
			}
		}
	case ejectionOver:
		p.members[e.Host].Served = true
		out.Stays()
	case sweep:
		out.SetTimer(sweep{}, p.Params.Sweep)
		for _, i := range p.sweep() {
			out.Note("% returns % to service: its ejection time has expired.", p.ID, p.hosts[i])
			out.Chapter("% readmits %", p.ID, p.hosts[i])
		}
		p.startChecks(out)
	case news:
		p.refreshLoads(out)
		out.Stays()
	}
}

func (p *proxy) start(out *engine.Out) {
	p.hosts, p.calls, p.latest = p.Of('n'), map[int]call{}, map[int]int{}
	p.members = make([]hostState, len(p.hosts))
	out.SetTimer(sweep{}, p.Params.Sweep)
	for i := range p.members {
		p.members[i].Failing = p.Params.Check != unchecked // until it passes a check
	}
	p.startChecks(out)
}

// register adds a host to the cluster. It gets requests once it has passed a health check.
func (p *proxy) register(host engine.NodeID, out *engine.Out) {
	if slices.Contains(p.hosts, host) {
		out.Stays()
		return
	}
	out.Note("% discovers % and adds it to the cluster.", p.ID, host)
	p.hosts, p.members = append(p.hosts, host), append(p.members, hostState{Failing: p.Params.Check != unchecked})
	p.startChecks(out)
}

// TCPOptions implements engine.Dialer. Envoy closes a pooled connection whose request times out, so later requests have to connect.
func (p *proxy) TCPOptions(peer engine.NodeID) engine.TCPOptions {
	if !slices.Contains(p.hosts, peer) {
		return engine.TCPOptions{}
	}
	return engine.TCPOptions{ConnectTimeout: p.Params.ConnectTimeout, UserTimeout: p.Params.RouteTimeout, GiveUpAfter: p.Params.PerTryTimeout}
}

// closed handles the end of the connections to a host. Its requests in flight fail with 503, unless the pool has merely gone silent. A
// health check fails on a refusal or a reset, and otherwise has its own timeout.
func (p *proxy) closed(peer engine.NodeID, reason engine.CloseReason, out *engine.Out) {
	host := slices.Index(p.hosts, peer)
	if host < 0 {
		out.Stays()
		return
	}
	var affected []int
	for n, c := range p.calls { // order: sorted below
		if c.Host == host && !c.Stranded {
			affected = append(affected, n)
		}
	}
	order.Numbers(affected)
	for _, n := range affected {
		switch c := p.calls[n]; {
		case reason == engine.TimedOut:
			c.Stranded = true
			p.calls[n] = c
		case reason.ConnectFailed():
			out.Aside("%'s attempt to connect to % %, so request % fails with 503.", p.ID, peer, reason.Text(), lives.Count(n))
			p.respond(n, serviceUnavailable, connectFailure, out)
		default:
			out.Aside("%'s connection to % is reset, so request % fails with 503.", p.ID, peer, lives.Count(n))
			p.respond(n, serviceUnavailable, noAnswer, out)
		}
	}
	if p.members[host].Check != 0 && (reason == engine.Reset || reason == engine.Refused) {
		out.CancelTimer(checkTimeout{host})
		p.finishCheck(host, noResponse, out)
	}
}

// refreshLoads snapshots the active request counts, if the load balancer is configured to use stale ones.
func (p *proxy) refreshLoads(out *engine.Out) {
	if p.refreshing = p.Params.News > 0; p.refreshing {
		out.SetTimer(news{}, p.Params.News)
		for i := range p.members {
			p.members[i].Told = p.members[i].Active
		}
	}
}

// forward sends a client's request to a host. If there is none, it responds with 503 and returns false.
func (p *proxy) forward(c call, out *engine.Out) bool {
	if p.Params.News > 0 && !p.refreshing {
		p.refreshLoads(out)
	}
	was := p.panics
	host, found := p.pickFor(&c, out)
	if p.panics && !was {
		out.Note("% enters panic mode with % of % hosts healthy. It ignores health status and balances across all hosts.", p.ID, p.rotation(), len(p.hosts))
		out.Chapter("Panic mode begins")
		out.Remember(panicked, "", int64(p.rotation()))
	} else if was && !p.panics {
		out.Note("% leaves panic mode with % of % hosts healthy.", p.ID, p.rotation(), len(p.hosts))
		out.Chapter("Panic mode ends")
	}
	if !found {
		out.Aside("% returns 503: no healthy upstream.", p.ID)
		out.Send(c.From, Response{c.Call, serviceUnavailable})
		return false
	}
	p.lastRequest++
	if c.First == 0 {
		c.First = p.lastRequest
		out.SetTimer(routeTimeout{c.First}, p.Params.RouteTimeout)
	}
	if c.Timed = p.Params.PerTryTimeout > 0 && p.Params.PerTryTimeout < p.Params.RouteTimeout; c.Timed {
		out.SetTimer(perTryTimeout{p.lastRequest}, p.Params.PerTryTimeout)
	}
	c.Host, c.Stranded = host, false
	p.calls[p.lastRequest] = c
	p.members[host].Active++
	p.members[host].Asked++
	out.Send(p.hosts[host], Request{p.lastRequest})
	return true
}

// respond ends an attempt. Unless the request is retried, the client gets the host's response or a proxy-generated error.
func (p *proxy) respond(n, status int, how outcome, out *engine.Out) {
	c, inFlight := p.calls[n]
	if !inFlight || c.Host == backingOff {
		out.Aside("The response to request % arrives too late and is discarded.", lives.Count(n))
		return
	}
	delete(p.calls, n)
	m := &p.members[c.Host]
	m.Active--
	if c.Timed {
		out.CancelTimer(perTryTimeout{n})
	}
	if !p.scheduleRetry(n, c, how, out) {
		out.CancelTimer(routeTimeout{c.First})
		out.Send(c.From, Response{c.Call, status})
	}
	consecutive := m.Row + 1
	if p.recordResponse(c.Host, status == ok, &p.Params) {
		duration := min(p.Params.BaseEjection*engine.Duration(m.Ejection), p.Params.longestEjection())
		out.Note("% ejects % as an outlier for % after %.", p.ID, p.hosts[c.Host], duration, say.Count(consecutive, "error", "consecutive 5xx errors"))
		out.Chapter("% ejects %", p.ID, p.hosts[c.Host])
		out.Remember(removed, ejectedAsOutlier, int64(p.hosts[c.Host].Index()))
		out.SetTimer(ejectionOver{c.Host}, duration)
	} else if status != ok && m.Row == 0 {
		out.Remember(spared, "", int64(p.hosts[c.Host].Index()))
	}
}

// startChecks starts checking the hosts that are not yet being checked: new hosts, or all of them once checks are enabled.
func (p *proxy) startChecks(out *engine.Out) {
	if p.Params.Check == unchecked {
		return
	}
	for i := range p.members {
		if !p.members[i].Checked {
			p.check(i, out)
		}
	}
}

func (p *proxy) check(host int, out *engine.Out) {
	m := &p.members[host]
	if m.Checked = p.Params.Check != unchecked; !m.Checked { // checks were disabled during the run
		m.Failing = false
		return
	}
	p.checks++
	m.Check = p.checks
	out.SetTimer(checkTimeout{host}, p.Params.Timeout)
	out.Send(p.hosts[host], HealthCheck{p.checks})
}

// finishCheck completes a health check and reports whether the host's health changed. It starts the interval to the next check.
func (p *proxy) finishCheck(host, status int, out *engine.Out) bool {
	out.SetTimer(check{host}, p.Params.Interval)
	m := &p.members[host]
	first, ejected := !m.Known, m.Ejected
	if !p.recordCheck(host, status, &p.Params) {
		return false
	}
	switch {
	case status != ok:
		out.Note("% marks % unhealthy after %.", p.ID, p.hosts[host], say.Count(m.Missed, "failed health check", "consecutive failed health checks"))
		out.Chapter("% marks % unhealthy", p.ID, p.hosts[host])
		out.Remember(removed, markedUnhealthy, int64(p.hosts[host].Index()))
	case first:
		out.Aside("% passes its first health check, so % starts sending it traffic.", p.hosts[host], p.ID)
	case ejected:
		out.Note("% passes a health check, so % ends its ejection early.", p.hosts[host], p.ID)
		out.Remember(readmitted, "", int64(p.hosts[host].Index()))
	default:
		out.Note("% marks % healthy after %.", p.ID, p.hosts[host], say.Count(m.Good, "passing health check", "consecutive passing health checks"))
		out.Chapter("% marks % healthy", p.ID, p.hosts[host])
	}
	if !m.Ejected {
		out.CancelTimer(ejectionOver{host})
	}
	return true
}
