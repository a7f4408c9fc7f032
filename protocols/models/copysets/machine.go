package copysets

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A machine stores chunk replicas.
type machine struct {
	engine.Config[Params]
	chunks []int // persisted
}

// onDiskChunks is the disk key of a machine's chunks.
const onDiskChunks = "chunks"

func (m *machine) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		e.Disk.Get(onDiskChunks, &m.chunks)
		out.Send(m.Of('m')[0], Report{slices.Clone(m.chunks)})
	case Place:
		m.chunks = slices.Clone(e.Chunks)
		out.Persist(onDiskChunks, m.chunks)
		out.Send(in.From, Placed{})
	}
}
