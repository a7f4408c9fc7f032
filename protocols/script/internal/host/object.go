package host

import (
	"errors"
	"maps"
	"slices"

	"go.starlark.net/starlark"

	"quorumlab/protocols/engine/say"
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

func (o *object) AttrNames() []string {
	names := slices.AppendSeq([]string{"id", "peers"}, maps.Keys(o.class.Methods))
	for _, f := range o.state.fields {
		names = append(names, f.name)
	}
	slices.Sort(names)
	return names
}

func (o *object) Attr(name string) (starlark.Value, error) {
	if o.readOnly {
		o.m.noteRead(name)
	}
	if i, ok := o.state.index(name); ok && !o.hides(name) {
		return o.field(i)
	}
	if fn := o.m.methods[o.class.Methods[name]]; fn != nil && o.m.module == o.class.Module {
		return o.m.interp.Bind(fn, o), nil
	}
	if v, ok := o.class.Constants[name]; ok {
		return literal(v), nil
	}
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
	_, ok := o.class.Constants[name]
	return ok || name == "id" || name == "peers"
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
	}
	o.live[i] = live{v, max(line, 1)}
}

// remove deletes a field, and reports whether there was one. prepare must have succeeded, unless there are no fields.
func (o *object) remove(name string) bool {
	i, ok := o.state.index(name)
	if ok {
		o.own()
		o.state.fields, o.live = slices.Delete(o.state.fields, i, i+1), slices.Delete(o.live, i, i+1)
	}
	return ok
}

func (o *object) own() {
	if !o.copied {
		o.state.fields, o.copied = slices.Clone(o.state.fields), true
	}
}

// A classValue is a class as the program sees it: the argument of nodes, and the holder of its constants.
type classValue struct{ *program.Class }

func (c classValue) String() string        { return c.Class.Name }
func (c classValue) Type() string          { return "class" }
func (c classValue) Truth() starlark.Bool  { return true }
func (c classValue) Freeze()               {}
func (c classValue) Hash() (uint32, error) { return 0, errors.New("a class can't be a key") }
func (c classValue) AttrNames() []string   { return slices.Sorted(maps.Keys(c.Constants)) }

func (c classValue) Attr(name string) (starlark.Value, error) {
	if v, ok := c.Constants[name]; ok {
		return literal(v), nil
	}
	return nil, nil
}

// CallInternal explains that a program can't create instances.
func (c classValue) CallInternal(*starlark.Thread, starlark.Tuple, []starlark.Tuple) (starlark.Value, error) {
	return nil, say.Errorf("each class is a kind of node, and only the simulator creates nodes. For their IDs use nodes(%s); for data, a tuple or a dict", c.Class.Name)
}

// Name implements [starlark.Callable].
func (c classValue) Name() string { return c.Class.Name }
