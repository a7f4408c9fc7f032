package replication

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/keyed"
)

func store() keyed.Store { return keyed.Store{Accesses: keyAccesses, Logs: newestLogs} }

// keyAccesses describes an operation for the model, the consistency checkers and the audit.
func keyAccesses(in, out any) []engine.Access {
	switch c := in.(type) {
	case Put:
		return keyed.Write(c.Key, c.Value)

	case Get:
		r, _ := out.(Value)
		return keyed.Read(c.Key, r.Value)
	}
	return nil
}

// version encodes a position so that later positions are greater.
func (p Position) version() int64 {
	if p.At == 0 {
		return 0
	}
	return int64(p.Epoch.Number)<<44 | int64(p.Epoch.Leader.Index())<<32 | int64(p.At)
}

// Version returns the write's place in the log.
func (m DoneMsg) Version() int64 { return m.At.version() }

// Version returns the place in the log of the write that was read.
func (m ValueMsg) Version() int64 { return m.At.version() }

// Version ends the client's session.
func (Lost) Version() int64 { return engine.SessionEnded }
