package world

import (
	"slices"
	"strings"
)

// sends is what the world knows about the messages of servers.
type sends struct {
	sites    map[sendSite]int // how often each has been used
	watchers []*sendWatcher
}

// A sendSite is a kind of message on one link.
type sendSite struct {
	from, to *host
	name     string // up to its first digit, which usually begins an ID
}

// A sendWatcher is called under the world's lock for each message of a server, with the number of uses of its site so far.
type sendWatcher struct{ sent func(from *host, siteUse int) }

func (w *World) watchSends(watcher *sendWatcher) (stop func()) {
	w.mu.Lock()
	defer w.mu.Unlock()
	w.sends.watchers = append(w.sends.watchers, watcher)
	return func() {
		w.mu.Lock()
		defer w.mu.Unlock()
		w.sends.watchers = slices.DeleteFunc(w.sends.watchers, func(other *sendWatcher) bool { return other == watcher })
	}
}

func (w *World) countSend(s *segment) {
	c := s.from
	if !s.label.Role.IsData() || c.host.Client || c.process.crashed() {
		return
	}
	site := sendSite{c.host, c.peerHost, s.label.Name}
	if digit := strings.IndexAny(site.name, "0123456789"); digit >= 0 {
		site.name = site.name[:digit]
	}
	w.sends.sites[site]++
	for _, watcher := range w.sends.watchers {
		watcher.sent(c.host, w.sends.sites[site])
	}
}
