package sim

import (
	"reflect"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A Template is a cluster before its first step, shared by runs that differ only in their seed. A Template and its runs must be
// used by one goroutine at a time.
type Template struct {
	world World // copied, never run
}

// NewTemplate does the part of New that does not depend on the seed, and returns the same errors.
func NewTemplate(p *engine.Protocol, o Options) (*Template, error) {
	if err := valid(p); err != nil {
		return nil, err
	}
	table, err := p.Table()
	if err != nil {
		return nil, err
	}
	if o.Params == nil {
		o.Params = p.Params
	}
	if reflect.TypeOf(o.Params) != reflect.TypeOf(p.Params) {
		return nil, say.Errorf("sim: %s: expected parameters of type %T, not %T", p.Name, p.Params, o.Params)
	}
	o.Settings = o.Settings.withDefaults(p)
	members, err := members(p, o)
	if err != nil {
		return nil, err
	}
	if err := checkRegions(o.Regions, members); err != nil {
		return nil, err
	}
	t := &Template{World{protocol: p, options: o, table: table, params: o.Params, settings: o.Settings,
		slots: map[engine.NodeID]int32{}, hash: 0x9e3779b97f4a7c15}}
	t.world.global.Stepped = -1
	for _, declared := range table.Types() {
		t.world.mutable = append(t.world.mutable, mutable(declared))
	}
	for _, m := range members {
		t.world.addNode(m.role, m.id, false)
	}
	t.world.shareMembers()
	t.world.waive()
	t.world.initRegions(o.Regions)
	return t, nil
}

// Begin returns the world that New would create with this seed. It fails if a disk preset is invalid.
func (t *Template) Begin(seed uint64) (*World, error) {
	w := t.world.quietCopy()
	w.options = t.world.options
	w.options.Seed, w.chance = seed, seed
	w.resetOut(w.options.Explain)
	w.out.KeepFacts(w.options.Check)
	if !w.options.NoTrace {
		w.trace = &Trace{}
	}
	w.resetStreams()
	w.watchers = Watch(w.protocol, nil, "")
	for _, preset := range w.options.Presets {
		if err := w.preset(preset); err != nil {
			return nil, err
		}
	}
	for i := range w.nodes {
		if w.options.Manual && !w.nodes[i].role.Outside {
			w.nodes[i].manual = true
		}
		w.birth(int32(i))
		w.start(int32(i), 0, false)
	}
	if r := w.protocol.Recorded; r != nil {
		w.tape = r.Tape.(director)
		w.tape.begin(w)
	}
	return w, nil
}
