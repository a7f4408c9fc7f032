package recorded

import (
	"slices"
	"sort"
	"unicode/utf8"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/canon"
	"quorumlab/protocols/internal/recording"
)

type host struct {
	canon.Const
	recording.Host
	id     engine.NodeID
	tier   int
	fields []*field // in order of appearance
	isRaft bool     // it is in a raftGroup

	crashes, restarts times
}

// A field has the values that a host showed under one name.
type field struct {
	name   string
	since  times
	values []string
	chars  int // of the longest value
}

// times are in ascending order.
type times []engine.Time

// upTo counts the times that are not after now.
func (t times) upTo(now engine.Time) int {
	return sort.Search(len(t), func(i int) bool { return t[i] > now })
}

func (r *replay) addHosts() {
	r.byName = map[string]*host{}
	for _, clients := range []bool{false, true} {
		for _, h := range r.Hosts {
			if h.Client == clients {
				r.byName[h.Name] = &host{Host: h, id: engine.ID(engine.HostLetter, len(r.hosts)+1)}
				r.hosts = append(r.hosts, r.byName[h.Name])
			}
		}
	}
}

// id returns a host's node, or 0 for "".
func (r *replay) id(name string) engine.NodeID {
	if name == "" {
		return 0
	}
	return r.byName[name].id
}

func (r *replay) addFields() {
	fields := map[[2]string]*field{}
	for i := range r.Steps {
		s := &r.Steps[i]
		h := r.byName[s.Host]
		switch verb(s) {
		case "crash":
			h.crashes = append(h.crashes, s.At)
		case "restart":
			h.restarts = append(h.restarts, s.At)
		}
		for _, e := range s.Events {
			if e.Kind != recording.Show {
				continue
			}
			key, value := [2]string{s.Host, e.Name}, engine.Plain(e.Text)
			if fields[key] == nil {
				fields[key] = &field{name: engine.Plain(e.Name)}
				h.fields = append(h.fields, fields[key])
			}
			f := fields[key]
			f.since, f.values, f.chars = append(f.since, s.At), append(f.values, value), max(f.chars, utf8.RuneCountInString(value))
		}
	}
}

// field returns the field with a name, or nil.
func (h *host) field(name string) *field {
	if i := slices.IndexFunc(h.fields, func(f *field) bool { return f.name == name }); i >= 0 {
		return h.fields[i]
	}
	return nil
}

// value returns what a field shows at a time. A crash clears it.
func (h *host) value(f *field, now engine.Time) (value string, shown bool) {
	n := f.since.upTo(now)
	if n == 0 || h.crashes.upTo(now) > h.crashes.upTo(f.since[n-1]) {
		return "", false
	}
	return f.values[n-1], true
}

func (r *replay) role(name string, clients bool) engine.Role {
	n := 0
	for _, h := range r.hosts {
		if h.Client == clients {
			n++
		}
	}
	return engine.Role{Name: name, Letter: engine.HostLetter, Min: n, Default: n, Max: n, Outside: clients, Help: "a " + name + " of the test",
		New: func(b engine.Birth) engine.Node { return &node{host: r.hosts[b.ID.Index()-1]} }}
}

// A node is a host at the time of its latest event.
type node struct {
	host *host
	now  engine.Time
}

func (n *node) Step(in engine.Input, _ *engine.Out) { n.now = in.Now }

func (n *node) View(v *engine.View) {
	if n.host.isRaft {
		n.host.raftState(n.now).view(v)
	}
	if v.Brief() {
		return
	}
	for _, f := range n.host.fields {
		if value, shown := n.host.value(f, n.now); shown {
			v.Fieldf(f.name, "%", value)
		}
	}
}
