package inspect

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/plan"
)

// A diskCopy is a record or a value on a server's disk that contains the request.
type diskCopy struct {
	machine *plan.Machine
	log     logID
	index   int // in the log; -1 once it is elsewhere on the disk
}

type logID struct {
	part *plan.Part
	key  string
}

func logOf(m *plan.Machine, key string) logID { return logID{m.Seats[0].Part, key} }

// name returns "" unless the log is replicated.
func (l logID) name() string {
	if name := l.part.Kind.Trail.Log; name != nil {
		return name(l.key)
	}
	return ""
}

// holders lists the machines that have the request in a log.
func (f *follower) holders(log logID) (all []*plan.Machine) {
	for _, c := range f.copies {
		if c.log == log && !slices.Contains(all, c.machine) {
			all = append(all, c.machine)
		}
	}
	return all
}

// peers lists the other servers with a server's role.
func peers(m *plan.Machine) (all []*plan.Machine) {
	for _, other := range m.Seats[0].Part.Servers {
		if other != m && other.Seats[0].Role == m.Seats[0].Role {
			all = append(all, other)
		}
	}
	return all
}

// unreplicated returns a server that alone has the request in a replicated log, although it has peers.
func (f *follower) unreplicated() *plan.Machine {
	for _, c := range f.copies {
		if c.log.name() != "" && len(f.holders(c.log)) == 1 && peers(c.machine) != nil {
			return c.machine
		}
	}
	return nil
}

func (f *follower) stored(e *entry, s *stored) {
	c, text := diskCopy{e.machine, logOf(e.machine, s.Key), s.Index}, "stores it on its disk"
	if describe := c.log.part.Kind.Trail.Stored; describe != nil {
		if text = describe(s.Write); text == "" {
			return
		}
	}
	if !s.appended {
		c.index = -1
	}
	var unreachable []string
	if c.log.name() != "" && f.holders(c.log) == nil {
		f.leaders[c.log] = e.machine
		for _, peer := range peers(e.machine) {
			for _, l := range f.cut {
				if l.From == e.machine.ID && l.To == peer.ID {
					unreachable = append(unreachable, peer.ID.String())
				}
			}
		}
	}
	f.copies = append(f.copies, c)
	if unreachable == nil {
		f.add(e, "", "%s", text)
	} else {
		f.add(e, Fault, "%s. A network partition has cut %v off from %s", text, e.machine.ID, strings.Join(unreachable, " and "))
	}
}

func (f *follower) crashed(e *entry) {
	only := slices.ContainsFunc(f.copies, func(c diskCopy) bool {
		return c.machine == e.machine && c.log.name() != "" && len(f.holders(c.log)) == 1
	})
	var unreported *entry
	switch {
	case f.handling[e.machine] > 0:
		f.handling[e.machine] = 0
		f.add(e, Fault, "crashes while handling it")
	case only:
		f.add(e, Fault, "crashes. No other replica has it")
	default:
		unreported = e
	}
	if e.machine.Service == nil {
		f.serverCrashed(e, unreported == nil)
	}
	for _, d := range f.deliveries {
		if d.consumer == e.machine {
			d.consumer, d.crash = nil, unreported
		}
	}
}

func (f *follower) elected(e *entry, key string) {
	log := logOf(e.machine, key)
	previous, holders := f.leaders[log], f.holders(log)
	if f.leaders[log] = e.machine; holders != nil && previous != e.machine && !slices.Contains(holders, e.machine) {
		f.add(e, Fault, "becomes the leader of %s, and doesn't have it", log.name())
	}
}

func (f *follower) shortened(e *entry, s shortened) {
	log := logOf(e.machine, s.key)
	if !s.front && log.name() != "" {
		f.discard(e, "truncates "+log.name()+", which discards it", func(c diskCopy) bool { return c.log == log && c.index >= s.n })
		return
	}
	for i := range f.copies {
		switch c := &f.copies[i]; {
		case c.machine != e.machine || c.log != log:
		case s.front:
			c.index = max(-1, c.index-s.n)
		case c.index >= s.n:
			c.index = -1
		}
	}
}

func (f *follower) restarted(e *entry, r restarted) {
	delete(f.outages, e.machine)
	if r.lostDisk {
		f.discard(e, "restarts with an empty disk, and no longer has it", func(diskCopy) bool { return true })
	} else {
		f.discard(e, "restarts without it: the write had not reached its disk", func(c diskCopy) bool { return c.index >= r.lengths[c.log.key] })
	}
}

// discard removes a machine's copies that match. It is harm if the part then has none left.
func (f *follower) discard(e *entry, text string, gone func(diskCopy) bool) {
	matches := func(c diskCopy) bool { return c.machine == e.machine && gone(c) }
	i := slices.IndexFunc(f.copies, matches)
	if i < 0 {
		return
	}
	part := f.copies[i].log.part
	f.copies = slices.DeleteFunc(f.copies, matches)
	if slices.ContainsFunc(f.copies, func(c diskCopy) bool { return c.log.part == part }) {
		f.add(e, Fault, "%s", text)
	} else {
		f.add(e, Harm, "%s. That was the last copy in %s", text, part.Name)
	}
}
