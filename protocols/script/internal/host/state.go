package host

import (
	"slices"
	"strings"

	"quorumlab/protocols/script/internal/value"
)

// A state is the fields of a node between two steps. It is never changed, so copying a node costs nothing.
type state struct {
	fields []field // sorted by name

	// group is nil unless two fields refer to one mutable value. References are then numbered across all fields, and the fields can
	// only be decoded together.
	group *value.Group
}

type field struct {
	name string
	data value.Value
	rank int // its place, from 1, in the order of first assignment; 0 if the program can't see that order
}

func (s state) index(name string) (int, bool) {
	return slices.BinarySearchFunc(s.fields, name, func(f field, name string) int { return strings.Compare(f.name, name) })
}

func (s state) shared() bool { return s.group != nil }

// share marks the fields as encoded together.
func (s *state) share() {
	values := make([]value.Value, len(s.fields))
	for i, f := range s.fields {
		values[i] = f.data
	}
	s.group = value.NewGroup(values)
}

func (s state) equal(t state) bool {
	return s.shared() == t.shared() && slices.Equal(s.fields, t.fields)
}

// get returns a field as a value that can be decoded alone, or "" if there is no such field or it is too deep without the others.
func (s state) get(name string) value.Value {
	i, ok := s.index(name)
	if !ok {
		return ""
	}
	if !s.shared() || s.fields[i].data.Tag() < value.Tuple {
		return s.fields[i].data
	}
	data, _ := s.group.Extract(i)
	return data
}

// shown returns a field as a value whose items can be read alone.
func (s state) shown(name string) value.Value { return s.get(name).Expand() }

// appendTo appends the encoding of the state.
func (s state) appendTo(b []byte) []byte {
	b = value.AppendHead(value.AppendBool(b, s.shared()), value.Dict, len(s.fields))
	for _, f := range s.fields {
		b = append(value.AppendText(b, value.String, f.name), f.data...)
	}
	for _, f := range s.fields {
		if f.rank > 0 {
			b = value.AppendInt(b, int64(f.rank))
		}
	}
	return b
}

// parseState is the inverse of appendTo.
func parseState(encoded string) state {
	r := value.Reader{Rest: value.Value(encoded)}
	s, shared := state{}, r.Next().Tag == value.True
	for range r.Next().Int {
		name := r.Next().Text
		s.fields = append(s.fields, field{name: name, data: r.Value()})
	}
	for i := 0; r.Rest != ""; i++ {
		s.fields[i].rank = int(r.Next().Int)
	}
	if shared {
		s.share()
	}
	return s
}
