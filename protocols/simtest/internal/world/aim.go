package world

import (
	"slices"
	"time"
)

// awaitSave reports whether a server that may crash did so at a Save within limit. If f has a server down, it restarts that first.
func (n *nemesis) awaitSave(f *injected, limit time.Duration, mayCrash func(*host) bool) bool {
	at, restart := n.elapsed(), f.repair
	t := &trap{silent: n.r.IntN(silentEvery) == 0}
	t.choose = func(s save) (springs, before bool) {
		eligible := slices.Contains(n.hosts, s.host) && mayCrash(s.host)
		return eligible && n.drawAtSite(s.siteUse, len(n.w.saves.sites)), n.atSites.IntN(2) == 0
	}
	t.sprung = func() {
		fault := hostFault("crash", t.host)
		fault.Silent = t.silent
		if restart != nil { // the crash's line implies it
			n.w.note(note{Retract: &f.id})
		}
		f.down, f.repair = t.host, hostFault("restart", t.host)
		n.note(f, fault.String()+" "+t.hit.String(), at, f.repair)
	}
	n.w.setTrap(t, min(limit, n.left()))
	if restart != nil {
		_ = n.w.inject(restart) // as in repair
	}
	<-t.done
	return t.host != nil
}

// awaitSend returns a server that has just sent a message, or nil after limit. A crash at a random time would seldom fall between two
// messages of a server that is mostly idle.
func (n *nemesis) awaitSend(limit time.Duration) *host {
	n.sleep(n.usual / 10) // as before any other crash, the server that restarted last can catch up with its peers
	sent := make(chan *host, 1)
	watcher := &sendWatcher{func(from *host, siteUse int) {
		if len(sent) == 0 && slices.Contains(n.hosts, from) && n.drawAtSite(siteUse, len(n.w.sends.sites)) {
			sent <- from
		}
	}}
	defer n.w.watchSends(watcher)()
	select {
	case from := <-sent:
		n.sleep(grain(n.length) * 6 / 10) // so that the crash still follows the message when a script rounds its time
		return from
	case <-time.After(min(limit-n.usual/10, n.left())):
		return nil
	}
}

// drawAtSite decides whether to crash at a save or a send, given how often its site has been used and how many sites there are. Each
// site gets the same share of crashes, so a compensation that runs twice is tested as well as a write that runs all the time.
func (n *nemesis) drawAtSite(uses, sites int) bool {
	const million = 1_000_000
	betweenUses, betweenCrashes := n.elapsed()/time.Duration(uses), n.usual/4*time.Duration(sites)
	return n.atSites.PerMillion(int(min(million/2, million*betweenUses/betweenCrashes)))
}
