package envoy

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/pick"
)

// A hostState is a proxy's view of one upstream host.
type hostState struct {
	Active int // requests in flight
	Told   int // Active at the last load refresh
	Asked  int // total requests

	Failing bool // marked unhealthy by active health checking
	Known   bool // at least one check has completed or timed out
	Good    int  // consecutive passing checks
	Missed  int  // consecutive failed checks
	Check   int  // the ID of the check in flight; 0 for none
	Outs    int  // times marked unhealthy
	Silent  bool // at least one check has failed
	Checked bool // a check is in flight or scheduled

	Row      int  // consecutive 5xx errors
	Ejected  bool // as an outlier
	Served   bool // the ejection time has expired, so the next sweep unejects it
	Ejection int  // the multiplier for the base ejection time
	Early    bool // a health check has ended its ejection since the last sweep
}

func (m *hostState) healthy() bool { return !m.Failing && !m.Ejected }

// uneject ends an ejection. Errors from before and during it don't count towards the next one.
func (m *hostState) uneject() { m.Ejected, m.Served, m.Row = false, false, 0 }

// A cluster is one proxy's view of the upstream hosts, with its load balancer state.
type cluster struct {
	members       []hostState
	roundRobin    pick.RoundRobin
	weighted      pick.Weighted // used instead if hosts have weights
	ejectionLimit int           // the ejection limit at the time of the last ejection
	panics        bool          // whether the last pick was in panic mode
	among         int           // candidates in the last pick
	size          int           // cluster size at the last pick
}

func (c *cluster) count(is func(m *hostState) bool) (n int) {
	for i := range c.members {
		if is(&c.members[i]) {
			n++
		}
	}
	return n
}

func (c *cluster) ejected() int { return c.count(func(m *hostState) bool { return m.Ejected }) }

func (c *cluster) rotation() int { return c.count((*hostState).healthy) }

// below reports whether n hosts are less than the given fraction of the cluster.
func (c *cluster) below(n int, share engine.PerMillion) bool {
	return int64(n)*1_000_000 < int64(share)*int64(len(c.members))
}

// pick chooses a host, or reports false if none is eligible.
func (c *cluster) pick(p *Params, out *engine.Out) (host int, found bool) {
	c.panics, c.size = c.below(c.rotation(), p.Panic), len(c.members)
	var among, loads []int
	for i := range c.members {
		if m := &c.members[i]; c.panics || m.healthy() {
			load := m.Active
			if p.News > 0 {
				load = m.Told
			}
			among, loads = append(among, i), append(loads, load)
		}
	}
	if c.among = len(among); c.among == 0 {
		return 0, false
	}
	switch {
	case p.LB == roundRobin && p.Weights != "":
		return c.weighted.Next(p.Weights.of(among, len(c.members))), true
	case p.LB == roundRobin:
		return among[c.roundRobin.Next(len(among))], true
	case p.LB == random:
		return among[pick.Random(len(among), out)], true
	case p.SelectionMethod == fullScan:
		return among[pick.LeastOfAll(loads, out)], true
	}
	return among[pick.Least(loads, p.ChoiceCount, out)], true
}

// recordResponse feeds a response to outlier detection, and reports whether the host was ejected.
func (c *cluster) recordResponse(host int, success bool, p *Params) bool {
	m := &c.members[host]
	if success {
		m.Row = 0
		return false
	}
	m.Row++
	if !p.Outliers || m.Ejected || m.Row < p.Consecutive5xx {
		return false
	}
	m.Row = 0 // the count starts over even if the limit prevents the ejection
	if !c.mayEject(p) {
		return false
	}
	c.ejectionLimit = c.ejectable(p)
	m.Ejected, m.Served = true, false
	if p.BaseEjection*engine.Duration(m.Ejection) < p.longestEjection()+p.BaseEjection {
		m.Ejection++
	}
	return true
}

// ejectable is how many hosts max-ejection allows to be ejected at the same time.
func (c *cluster) ejectable(p *Params) int {
	return int(int64(p.MaxEjection) * int64(len(c.members)) / 1_000_000)
}

// mayEject reports whether one more host may be ejected.
func (c *cluster) mayEject(p *Params) bool {
	ejected := c.ejected()
	switch {
	case p.NoCap:
		return true
	case p.CapOffByOne:
		return ejected == 0 || c.below(ejected, p.MaxEjection)
	}
	return ejected < c.ejectable(p) || ejected == 0 && p.AlwaysEjectOneHost
}

// sweep unejects the hosts whose ejection time has expired, and lowers the multiplier of hosts that are not ejected.
func (c *cluster) sweep() (back []int) {
	for i := range c.members {
		m := &c.members[i]
		switch {
		case m.Ejected && m.Served:
			m.uneject()
			back = append(back, i)
		case !m.Ejected && !m.Early && m.Ejection > 0:
			m.Ejection--
		}
		m.Early = false
	}
	return back
}

// recordCheck applies a health check result, and reports whether the host's health changed.
func (c *cluster) recordCheck(host int, status int, p *Params) (changed bool) {
	m := &c.members[host]
	first := !m.Known
	m.Check, m.Known = 0, true
	if status == ok {
		m.Good, m.Missed = m.Good+1, 0
		was := m.healthy()
		if m.Failing && (m.Good >= p.Healthy || first && !p.WaitsForAll) {
			m.Failing = false
		}
		if !m.Failing && m.Ejected { // a passing check also ends an ejection
			m.uneject()
			m.Early = true
		}
		return m.healthy() != was
	}
	m.Good, m.Missed, m.Silent = 0, m.Missed+1, true
	// An error response marks the host unhealthy immediately. Timeouts must reach the threshold.
	if !m.Failing && (status != noResponse || m.Missed >= p.Unhealthy) {
		m.Failing = true
		m.Outs++
		return true
	}
	return false
}
