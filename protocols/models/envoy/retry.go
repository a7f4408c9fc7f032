package envoy

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// An outcome is how an attempt ended. Each retry policy covers one of them and all that precede it.
type outcome uint8

const (
	connectFailure outcome = iota + 1 // the request never reached the host
	noAnswer                          // a reset or a per-try timeout
	gatewayError                      // 502, 503 or 504 from the host
	serverError                       // any other 5xx
	final                             // a success or the route timeout
)

func outcomeOf(status int) outcome {
	switch status {
	case ok:
		return final
	case serviceUnavailable, gatewayTimeout:
		return gatewayError
	}
	return serverError
}

// retriesOn reports whether the retry policy covers an outcome.
func (p *Params) retriesOn(o outcome) bool {
	return int(o) <= slices.Index([]string{"none", "connect-failure", "reset", "gateway-error", "5xx"}, p.RetryOn)
}

// backOff is the range of the delay before retry number n, from 1.
func (p *Params) backOff(n int) engine.Dist {
	longest := p.MaxInterval
	if longest == 0 {
		longest = 10 * p.BaseInterval
	}
	return engine.Between(0, min(p.BaseInterval<<(n-1), max(longest, p.BaseInterval)))
}

// retryState is a proxy's retry circuit breaker, and its totals.
type retryState struct {
	latest    map[int]int // for each request that is being retried: the ID of its last attempt, by that of its first
	retries   int
	overflows int
}

// retryLimit is how many requests may be backing off or in a retry at once.
func (p *proxy) retryLimit() int {
	if p.Params.RetryBudget == 0 {
		return p.Params.MaxRetries
	}
	active := 0
	for i := range p.members {
		active += p.members[i].Active
	}
	return max(p.Params.MinRetryConcurrency, int(int64(active)*int64(p.Params.RetryBudget)/1_000_000))
}

// scheduleRetry starts the back-off after attempt n, and reports whether the policy and the circuit breaker allowed it.
func (p *proxy) scheduleRetry(n int, c call, how outcome, out *engine.Out) bool {
	delete(p.latest, c.First)
	if !p.Params.retriesOn(how) || len(c.Tried) >= p.Params.NumRetries {
		return false
	}
	if limit := p.retryLimit(); len(p.latest) >= limit {
		out.Aside("% does not retry request %: it has reached its limit of % concurrent retries.", p.ID, lives.Count(n), limit)
		p.overflows++
		return false
	}
	out.Aside("Request % failed at %, so % will retry it.", lives.Count(n), p.hosts[c.Host], p.ID)
	c.Tried, c.Host = append(c.Tried, c.Host), backingOff
	p.calls[n], p.latest[c.First] = c, n
	p.retries++
	out.SetTimerIn(retry{n}, p.Params.backOff(len(c.Tried)))
	return true
}

// retry makes the attempt that follows attempt n.
func (p *proxy) retry(n int, out *engine.Out) {
	c := p.calls[n]
	delete(p.calls, n)
	if p.forward(c, out) {
		p.latest[c.First] = p.lastRequest
	} else {
		delete(p.latest, c.First)
		out.CancelTimer(routeTimeout{c.First})
	}
}

// pickFor chooses the host for an attempt. With previous-hosts it picks again if the request has already failed there, and settles for
// the last pick when it runs out of attempts.
func (p *proxy) pickFor(c *call, out *engine.Out) (host int, found bool) {
	for again := p.Params.HostSelectionRetryMaxAttempts; ; again-- {
		host, found = p.pick(&p.Params, out)
		if !found || !p.Params.PreviousHosts || again <= 0 || !slices.Contains(c.Tried, host) {
			return host, found
		}
	}
}

// timeOut handles the route timeout of a request, which covers all of its attempts and the back-off between them.
func (p *proxy) timeOut(first int, out *engine.Out) {
	n, retried := p.latest[first]
	if !retried {
		n = first
	}
	if c := p.calls[n]; c.Host == backingOff {
		delete(p.calls, n)
		delete(p.latest, first)
		out.CancelTimer(retry{n})
		out.Send(c.From, Response{c.Call, gatewayTimeout})
		return
	}
	p.respond(n, gatewayTimeout, final, out)
}
