// Package audit has the parts of an [engine.Audit] that key-value stores and message brokers share.
//
// An audit compares what clients were told with what the cluster has. The engine says what each operation means and what its nodes
// hold, and this package does the counting. Operations are matched with effects by name, and several may share a name.
//
// For example, clients send the message "a" twice, and both sends are acknowledged. If the brokers and consumers have one copy of it,
// [LostMessages] reports the second send. If it has been processed three times, [Duplicates] reports the first.
package audit

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// A Write is the key and value that an operation stores.
type Write struct{ Key, Value string }

func harm(o *engine.Op, what string) engine.Harm {
	return engine.Harm{Op: o.ID, Text: say.Sprintf("%v's %s %s", o.Client, engine.Print(o.In), what)}
}

// LostMessages returns the acknowledged sends for which there are too few copies.
//
// message names what an operation sends, with false for one that sends nothing. copies counts the messages of that name that have been
// processed or can still be, not counting replicas. Sends may share a name; the last ones then count as lost.
func LostMessages(ops []engine.Op, message func(o *engine.Op) (string, bool), copies func(name string) int) (lost []engine.Harm) {
	sends := map[string]int{}
	for i := range ops {
		if name, ok := message(&ops[i]); ok && ops[i].Acknowledged() {
			if sends[name]++; sends[name] > copies(name) {
				lost = append(lost, harm(&ops[i], "was acknowledged and then lost"))
			}
		}
	}
	return lost
}

// WaitingMessages returns the acknowledged sends that are held, but have not been processed.
//
// message is as for [LostMessages]. held counts the messages of a name that can still be processed and never have been.
func WaitingMessages(ops []engine.Op, message func(o *engine.Op) (string, bool), held func(name string) int) (waiting []engine.Harm) {
	reported := map[string]int{}
	for i := len(ops) - 1; i >= 0; i-- {
		if name, ok := message(&ops[i]); ok && ops[i].Acknowledged() && reported[name] < held(name) {
			reported[name]++
			waiting = append(waiting, harm(&ops[i], "was acknowledged, and is still waiting"))
		}
	}
	slices.Reverse(waiting)
	return waiting
}

// FailedEffects returns the failed operations that took effect.
//
// effect and times are as for [Duplicates]. Where operations share a name, those that have not failed account for its effects first.
func FailedEffects(ops []engine.Op, effect func(o *engine.Op) (string, bool), times func(name string) int) (applied []engine.Harm) {
	accounted := map[string]int{}
	for i := range ops {
		if name, ok := effect(&ops[i]); ok && !ops[i].Failed() {
			accounted[name]++
		}
	}
	for i := range ops {
		if name, ok := effect(&ops[i]); ok && ops[i].Failed() && accounted[name] < times(name) {
			accounted[name]++
			applied = append(applied, harm(&ops[i], "failed, but took effect"))
		}
	}
	return applied
}

// Duplicates returns the operations that have taken effect more often than they were issued.
//
// effect names what an operation does, with false for one that does not count. times counts how often that has happened. Operations may
// share a name; the surplus is then attributed to the first ones, one each.
func Duplicates(ops []engine.Op, effect func(o *engine.Op) (string, bool), times func(name string) int) (duplicated []engine.Harm) {
	issued, reported := map[string]int{}, map[string]int{}
	for i := range ops {
		if name, ok := effect(&ops[i]); ok {
			issued[name]++
		}
	}
	for i := range ops {
		if name, ok := effect(&ops[i]); ok && issued[name]+reported[name] < times(name) {
			reported[name]++
			duplicated = append(duplicated, harm(&ops[i], "took effect more than once"))
		}
	}
	return duplicated
}
