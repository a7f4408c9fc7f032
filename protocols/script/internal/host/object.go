package host

import (
	"errors"
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/script/internal/interp"
	"quorumlab/protocols/script/internal/program"
)

// An object is self, or a node as an invariant sees it. It decodes a field when the program first reads it, so a step costs time only
// for the fields that it uses.
type object struct {
	m     *machine
	class *program.Class
	node  *node // nil for Spec

	state    state
	copied   bool           // state.fields belongs to the object
	live     []live         // parallel to state.fields; nil until a field is used
	peers    *starlark.List // self.peers, once it has been read and until it is a field
	readOnly bool
}

// A live field has been read or assigned.
type live struct {
	value starlark.Value
	line  int // of the last assignment; 0 if it was only read
}

func (o *object) String() string        { return "<" + o.class.Name + ">" }
func (o *object) Type() string          { return o.class.Name }
func (o *object) Truth() starlark.Bool  { return true }
func (o *object) Freeze()               {}
func (o *object) Hash() (uint32, error) { return 0, errors.New("a node can't be a key; use its id") }

func (o *object) AttrNames() []string { return append(o.FieldNames(), "id", "peers") }

// Class implements [interp.Object].
func (o *object) Class() *interp.Class {
	if o.class == o.m.Spec {
		return o.m.specClass
	}
	return o.m.classes[o.class.Index]
}

// ReadOnly implements [interp.Object].
func (o *object) ReadOnly() bool { return o.readOnly }

// FieldNames implements [interp.Object].
func (o *object) FieldNames() (names []string) {
	o.m.noteReadAll()
	fields := slices.Clone(o.state.fields)
	slices.SortStableFunc(fields, func(a, b field) int { return a.rank - b.rank })
	for _, f := range fields {
		names = append(names, f.name)
	}
	return names
}

// Field implements [interp.Object].
func (o *object) Field(name string) (starlark.Value, error) {
	if o.readOnly {
		o.m.noteRead(name)
	}
	if o.hides(name) {
		return o.Attr(name)
	}
	if i, ok := o.state.index(name); ok {
		return o.field(i)
	}
	return nil, nil
}

// DeleteField implements [interp.Object].
func (o *object) DeleteField(name string) error {
	if o.readOnly {
		return errReadOnly
	}
	o.remove(name)
	o.m.tracer.observe(o.m.interp.Line())
	return nil
}

// Attr returns what the simulator provides, if neither a field nor the class has that name.
func (o *object) Attr(name string) (starlark.Value, error) {
	switch {
	case o.node == nil:
	case name == "id":
		return starlark.String(o.node.id.String()), nil
	case name == "peers":
		return o.givenPeers(), nil
	case slices.Contains(program.HostFunctions(), name):
		return nil, say.Errorf("AttributeError: %s is a function, not a method: write %s(…) without self", name, name)
	}
	return nil, nil
}

// hides reports whether a lab's checks are reading id or peers. They see the simulator's, whatever the node has assigned.
func (o *object) hides(name string) bool {
	return (name == "id" || name == "peers") && o.node != nil && o.readOnly && o.m.InChecks(o.m.interp.Line())
}

// inherits reports whether an attribute has a value before it is assigned.
func (o *object) inherits(name string) bool {
	return o.Class().Member(name) != nil || name == "id" || name == "peers"
}

// givenPeers returns the list that self.peers starts as. It becomes a field only if the step changes it or stores it.
func (o *object) givenPeers() *starlark.List {
	if o.peers == nil {
		if o.peers = o.node.members.list(o.class, o.node.id); o.readOnly {
			o.peers.Freeze()
		}
	}
	return o.peers
}

func (o *object) field(i int) (_ starlark.Value, err error) {
	if err := o.prepare(); err != nil {
		return nil, err
	}
	l := &o.live[i]
	if l.value == nil {
		v, err := o.decodeField(o.state.fields[i].data)
		if err != nil {
			return nil, err
		}
		l.value = v
		o.m.overhead += len(o.state.fields[i].data) / bytesPerUnit
	}
	if o.readOnly {
		l.value.Freeze()
	}
	return l.value, nil
}

// prepare makes room for the live fields.
func (o *object) prepare() error {
	if o.live != nil {
		return nil
	}
	o.live = make([]live, len(o.state.fields))
	if !o.state.shared() {
		return nil
	}
	d := decoder{self: o}
	for i, f := range o.state.fields {
		d.Rest = f.data
		o.live[i].value = d.value()
		o.m.overhead += len(f.data) / bytesPerUnit
	}
	return d.err
}

var errReadOnly = errors.New("a check may read nodes, but not change them")

func (o *object) SetField(name string, v starlark.Value) error {
	if o.readOnly {
		return errReadOnly
	}
	if err := o.prepare(); err != nil {
		return err
	}
	line := o.m.interp.Line()
	o.set(name, v, line)
	o.m.tracer.observe(line)
	return nil
}

// set assigns a field. If the state is shared, prepare must have succeeded.
func (o *object) set(name string, v starlark.Value, line int) {
	if o.live == nil {
		o.live = make([]live, len(o.state.fields))
	}
	i, ok := o.state.index(name)
	if !ok {
		o.own()
		o.state.fields, o.live = slices.Insert(o.state.fields, i, field{name: name}), slices.Insert(o.live, i, live{})
		if o.m.ListsFields() {
			o.state.fields[i].rank = len(o.state.fields)
		}
	}
	o.live[i] = live{v, max(line, 1)}
}

// remove deletes a field, and reports whether there was one. prepare must have succeeded, unless there are no fields.
func (o *object) remove(name string) bool {
	i, ok := o.state.index(name)
	if ok {
		o.own()
		rank := o.state.fields[i].rank
		for n := range o.state.fields {
			if f := &o.state.fields[n]; f.rank > rank {
				f.rank--
			}
		}
		o.state.fields, o.live = slices.Delete(o.state.fields, i, i+1), slices.Delete(o.live, i, i+1)
	}
	return ok
}

func (o *object) own() {
	if !o.copied {
		o.state.fields, o.copied = slices.Clone(o.state.fields), true
	}
}
