package chubby

import (
	"strconv"

	"quorumlab/protocols/kit/locks"
)

// Client commands.
type (
	// Acquire blocks until it gets a lock.
	Acquire struct {
		Lock string `arg:"true" optional:"true" min:"1" max:"16" help:"lock name; db by default"`
	}
	// TryAcquire acquires a lock if it is available.
	TryAcquire struct {
		Lock string `arg:"true" optional:"true" min:"1" max:"16" help:"lock name; db by default"`
	}
	// Release releases a lock.
	Release struct {
		Lock string `arg:"true" optional:"true" min:"1" max:"16" help:"lock name; db by default"`
	}
	// Write checks that the client holds the lock, works for Params.Work, and then writes to the file server.
	Write struct {
		Value string `arg:"true" min:"1" max:"16" help:"value to write"`
		Lock  string `optional:"true" min:"1" max:"16" help:"lock that protects the write; db by default"`
	}
	// ReadFile reads the cell's small file.
	ReadFile struct{}
	// WriteFile writes the cell's small file.
	WriteFile struct {
		Value string `arg:"true" min:"1" max:"16" help:"value to write"`
	}
)

// defaultLock is used by commands that name no lock.
const defaultLock = "db"

// Operation results.
type (
	Acquired struct{ Sequencer locks.Sequencer }
	Released struct{}
	Written  struct{}
	Contents struct{ Value string }

	Busy    struct{} // the lock is not available
	NotHeld struct{} // the client does not hold the lock
	Stale   struct{} // the file server rejected the sequencer

	SessionExpired struct{} // before a response arrived
)

// Refuses marks the result as a refusal.
func (Busy) Refuses() {}

// Refuses marks the result as a refusal.
func (NotHeld) Refuses() {}

// Refuses marks the result as a refusal.
func (Stale) Refuses() {}

// Unsure marks the outcome as unknown: the call may have taken effect.
func (SessionExpired) Unsure() {}

// Text shows the sequencer.
func (a Acquired) Text() string {
	return "acquired " + sequencerText(a.Sequencer.Lock, a.Sequencer.Generation)
}

// Text gives the reason.
func (Busy) Text() string { return "lock not available" }

// Text gives the reason.
func (NotHeld) Text() string { return "lock not held" }

// Text gives the reason.
func (Stale) Text() string { return "refused: stale sequencer" }

// Text gives the reason.
func (SessionExpired) Text() string { return "session expired" }

// Text shows the file's contents.
func (c Contents) Text() string {
	if c.Value == "" {
		return "an empty file"
	}
	return strconv.Quote(c.Value)
}

func sequencerText(lock string, generation int) string {
	return lock + ", generation " + strconv.Itoa(generation)
}

func lockOf(name string) string {
	if name == "" {
		return defaultLock
	}
	return name
}

// outcome converts the master's response to the operation's result.
func (a *Answer) outcome() any {
	switch {
	case a.Do == getContents:
		return Contents{a.Value}
	case a.Do == setContents:
		return Written{}
	case a.Do == release:
		return Released{}
	case a.OK:
		return Acquired{locks.Sequencer{Lock: a.Lock, Generation: a.Generation}}
	}
	return Busy{}
}

// Waits marks Acquire as a command that stays open in a healthy cell, for as long as another client holds the lock.
func (Acquire) Waits() {}
