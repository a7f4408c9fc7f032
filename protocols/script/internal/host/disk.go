package host

import (
	"go.starlark.net/starlark"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/script/internal/program"
	"quorumlab/protocols/script/internal/value"
)

// linkedKey is the key on the disk for a tuple of all durable fields. It is empty unless two of them share a mutable value, which the
// keys of single fields can't express.
const linkedKey = "(linked fields)"

// A saved is what is on a node's disk: a value for each durable field, which is "" if the node lacks it, and one for linkedKey.
type saved []value.Value

// durable returns what the disk must hold for a state.
func (m *machine) durable(s state) saved {
	names := m.step.self.class.Durable
	all := make(saved, len(names)+1)
	for i, name := range names {
		all[i] = s.get(name)
	}
	if s.group == nil {
		return all
	}
	var indexes []int
	for _, name := range names {
		if i, ok := s.index(name); ok {
			indexes = append(indexes, i)
		}
	}
	if row, linked := s.group.Extract(indexes...); linked {
		all[len(names)] = value.Value(value.AppendHead(nil, value.Tuple, len(indexes))) + row
	}
	return all
}

// restore sets the durable fields from the disk, and returns what was on it.
func (m *machine) restore(disk *engine.Disk) saved {
	self := m.step.self
	names, line := self.class.Durable, self.class.DurableLine
	onDisk := make(saved, len(names)+1)
	decode := func(data value.Value) starlark.Value {
		m.interp.Reset()
		v, err := self.decode(data)
		if err != nil {
			panic(program.ErrorAt(line, "%s", program.Located(err).Text))
		}
		return v
	}
	var data string
	var linked starlark.Tuple
	if disk.Get(linkedKey, &data) && data != "" {
		onDisk[len(names)] = value.Value(data)
		linked = decode(value.Value(data)).(starlark.Tuple)
	}
	for i, name := range names {
		if _, ok := self.state.index(name); !ok && !self.inherits(name) {
			panic(program.ErrorAt(line, "durable lists %q, but __init__ doesn't set self.%s%s", name, engine.Plain(name),
				engine.DidYouMean(name, self.class.Fields)))
		}
		if !disk.Get(name, &data) {
			continue
		}
		switch onDisk[i] = value.Value(data); {
		case data == "":
			self.remove(name)
		case linked != nil:
			self.set(name, linked[0], line)
			linked = linked[1:]
		default:
			self.set(name, decode(onDisk[i]), line)
		}
	}
	m.tracer.restored(line)
	return onDisk
}

// persist writes the durable fields that changed.
func (m *machine) persist(before, after saved) {
	names := m.step.self.class.Durable
	for i, data := range after {
		if data == before[i] {
			continue
		}
		key := linkedKey
		if i < len(names) {
			key = names[i]
		}
		m.overhead += len(data) / keptBytesPerUnit
		m.step.out.Persist(key, string(data))
	}
}
