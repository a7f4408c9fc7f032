package cluster_test

import (
	"syscall"
	"time"

	"quorumlab/server/servertest/cluster"
)

// outageTime is long enough for every site to give up on its connections.
const outageTime = 6 * time.Second

// A fault is something that the cluster must survive. After inject, everybody must be served again without waiting for undo.
type fault struct {
	name   string
	slow   bool // only with -rounds
	inject func() (undo func())
}

// faults lists them. Those of one site happen to this one.
func (l *lab) faults(site int) []fault {
	all := []int{0, 1, 2}
	// outage is a fault that nobody can work around. Its duration is the fault, not a wait for a condition.
	outage := func(lasts time.Duration, begin func() (end func())) func() func() {
		return func() func() {
			end := begin()
			time.Sleep(lasts)
			end()
			return func() {}
		}
	}
	return []fault{
		{"a site is killed", false, func() func() {
			l.servers[site].Kill()
			return func() { l.servers[site] = l.sites[site].start(l.t) }
		}},
		{"a site is frozen", true, func() func() {
			l.check(l.servers[site].Process.Signal(syscall.SIGSTOP))
			return func() { l.check(l.servers[site].Process.Signal(syscall.SIGCONT)) }
		}},
		{"a site is partitioned from PostgreSQL", true, outage(outageTime, func() func() { return l.gate((*cluster.Gate).Shut, site) })},
		{"every connection is cut", false, outage(0, func() func() { return l.gate((*cluster.Gate).Cut, all...) })},
		{"the primary crashes and restarts", false, outage(0, func() func() {
			l.primary.Kill()
			return func() { l.check(l.primary.Start()) }
		})},
		{"the primary is frozen", true, outage(outageTime, func() func() {
			l.check(l.primary.Freeze())
			return l.primary.Thaw
		})},
		{"the standby crashes and restarts", true, outage(outageTime, func() func() {
			l.standby.Kill()
			return func() { l.check(l.standby.Start()) }
		})},
		{"the primary is killed and the standby promoted", false, func() func() { return l.failOver(l.primary.Kill) }},
		{"the primary is frozen and the standby promoted", true, func() func() {
			return l.failOver(func() { l.check(l.primary.Freeze()) })
		}},
		{"a frozen primary resumes after the promotion", true, func() func() {
			undo := l.failOver(func() { l.check(l.primary.Freeze()) })
			l.standby.Thaw()
			return undo
		}},
	}
}

// gate shuts or cuts the gates of some sites.
func (l *lab) gate(set func(*cluster.Gate, bool), sites ...int) (undo func()) {
	each := func(is bool) {
		for _, i := range sites {
			for _, gate := range l.gates[i] {
				set(gate, is)
			}
		}
	}
	each(true)
	return func() { each(false) }
}

// failOver follows the hosting guide: it promotes the standby, and lets it commit alone until undo has rebuilt the old primary as its standby.
func (l *lab) failOver(lose func()) (undo func()) {
	const setting = "synchronous_standby_names"
	lose()
	l.primary, l.standby = l.standby, l.primary
	l.check(l.primary.Promote())
	l.check(l.primary.Set(l.t.Context(), setting, ""))
	return func() {
		l.check(l.standby.Rejoin(l.primary))
		l.check(l.primary.Set(l.t.Context(), setting, "*"))
		// Until the standby has caught up, it lacks what the primary has committed alone.
		for end := time.Now().Add(wellTime); ; time.Sleep(10 * time.Millisecond) {
			state, err := l.primary.Exec(l.t.Context(), "postgres", "SELECT state || ' ' || sync_state FROM pg_stat_replication")
			if state == "streaming sync" {
				return
			} else if err != nil || time.Now().After(end) {
				l.t.Fatalf("the standby is %q: %v", state, err)
			}
		}
	}
}
