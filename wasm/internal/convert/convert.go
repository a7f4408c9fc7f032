// Package convert turns the kernel's values into those of package schema, where several requests need the same conversion.
package convert

import (
	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/challenge"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

// Hash returns a hash as 16 hexadecimal digits.
func Hash(h uint64) string {
	b := make([]byte, 16)
	for i := range b {
		b[i] = "0123456789abcdef"[h>>(60-4*i)&15]
	}
	return string(b)
}

// IDs returns node IDs as text. The result is never nil.
func IDs(ids []engine.NodeID) []string { return schema.Map(ids, engine.NodeID.String) }

// At returns a position as a room's entries have it.
func At(at sim.Position) schema.At {
	if at.Place == roomlog.All {
		return schema.At{T: at.At}
	}
	return schema.At{T: at.At, Place: &at.Place}
}

// Since returns the start of a running clock, or nil.
func Since(start engine.Moment) *engine.Time {
	if !start.Happened() {
		return nil
	}
	return new(start.At)
}

// UnlessGood returns a verdict, or "" if it is good.
func UnlessGood(v engine.Verdict) schema.Verdict {
	if v == engine.Good {
		return ""
	}
	return schema.Verdict(v.String())
}

// UnlessNegative returns nil for a number that stands for none.
func UnlessNegative(n int) *int {
	if n < 0 {
		return nil
	}
	return new(n)
}

// Verdict converts the verdict on an attempt at a challenge.
func Verdict(v *challenge.Verdict) schema.AttemptVerdict {
	return schema.AttemptVerdict{Reached: v.Reached, Event: v.Event, T: v.At, Line: v.Line, Goal: v.Goal, Got: v.Got,
		Refused: v.Refused, Seed: int64(v.Seed), Text: v.Text, Says: v.Says}
}
