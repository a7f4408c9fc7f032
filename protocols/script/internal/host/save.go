package host

import (
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/script/internal/program"
	"quorumlab/protocols/script/internal/value"
)

// save returns the object's state. An error is on the line that assigned the field, or else on the given one.
func (o *object) save(line int) (state, error) {
	if o.peersChanged() {
		return o.saveWithPeers(line)
	}
	if o.live == nil {
		return o.state, nil
	}
	s, i, err := o.encode(false)
	if err == errShared {
		s, i, err = o.encode(true)
	}
	if err != nil {
		if o.live[i].line > 0 {
			line = o.live[i].line
		}
		return s, program.ErrorAt(line, "self.%s %v", o.state.fields[i].name, err)
	}
	if _, stored := o.m.encoder.seen[o.peers]; stored && o.lacksPeers() {
		return o.saveWithPeers(line)
	}
	return s, nil
}

// lacksPeers reports whether the step has read self.peers, and it is not a field.
func (o *object) lacksPeers() bool {
	if o.peers == nil {
		return false
	}
	_, ok := o.state.index("peers")
	return !ok
}

func (o *object) peersChanged() bool {
	if !o.lacksPeers() {
		return false
	}
	n := 0
	for _, id := range o.node.members[o.class.Index] {
		if id == o.node.id {
			continue
		}
		if n == o.peers.Len() {
			return true
		}
		if name, _ := o.peers.Index(n).(starlark.String); string(name) != id.String() {
			return true
		}
		n++
	}
	return n != o.peers.Len()
}

func (o *object) saveWithPeers(line int) (state, error) {
	if err := o.prepare(); err != nil {
		return state{}, program.ErrorAt(line, "%s", program.Located(err).Text)
	}
	o.set("peers", o.peers, line)
	return o.save(line)
}

// encode encodes the live fields, or all fields together. If it fails, it returns the index of the field.
func (o *object) encode(together bool) (s state, failed int, err error) {
	s = state{fields: slices.Clone(o.state.fields)}
	e := &o.m.encoder
	clear(e.seen)
	e.self = o
	size, largest := 0, 0
	for i := range o.live {
		f, l, base := &s.fields[i], &o.live[i], len(e.seen)
		if together && f.data.Tag() >= value.Tuple {
			if _, err := o.field(i); err != nil {
				return s, i, err
			}
		}
		if together {
			base = 0
		}
		if l.line > 0 || l.value != nil && f.data.Tag() >= value.Tuple {
			if err := e.field(l.value, base, !together && o.m.Unordered(f.name)); err != nil {
				return s, i, err
			}
			if o.m.overhead += len(e.b) / bytesPerUnit; string(e.b) != string(f.data) {
				f.data = value.Value(e.b)
			}
		}
		if len(f.data) > len(s.fields[largest].data) {
			largest = i
		}
		if size += len(f.name) + len(f.data); size > stateMax {
			return s, largest, say.Errorf("makes the node's state too large (limit %d kB)", stateMax>>10)
		}
	}
	if !together {
		return s, 0, nil
	}
	s.share()
	for _, name := range o.class.Durable {
		if i, ok := s.index(name); ok && s.get(name) == "" {
			return s, i, errDeep
		}
	}
	return s, 0, nil
}
