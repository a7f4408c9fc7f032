// Package clientv3 has the commands and results of the etcd engine's role application. They are apart from the engine, whose messages have
// some of the same names.
package clientv3

import "quorumlab/protocols/engine"

// The commands.
type (
	// Lock waits until it holds a lock.
	Lock struct {
		Name string `required:"true" max:"200" help:"the lock to wait for"`
	}
	// TryLock takes a lock, or fails if another session holds or awaits it.
	TryLock struct {
		Name string `required:"true" max:"200" help:"the lock to take if it is free"`
	}
	// Unlock releases a lock.
	Unlock struct {
		Name string `required:"true" max:"200" help:"the lock to release"`
	}
	// Campaign waits until the client is the leader of an election. It returns at once if the client believes that it is.
	Campaign struct {
		Name string `required:"true" max:"200" help:"the election to win"`
	}
	// Resign gives up the leadership or the candidacy.
	Resign struct {
		Name string `required:"true" max:"200" help:"the election to leave"`
	}
	// Put sets a key's value.
	Put struct {
		Key   string `required:"true" max:"200" help:"the key to write"`
		Value string `required:"true" max:"200" help:"its new value"`
		Token int    `min:"0" help:"write only if the lock or leadership that returned this token is still held; 0 writes in any case"`
	}
	// Get reads a key.
	Get struct {
		Key string `required:"true" max:"200" help:"the key to read"`
	}
)

// Commands returns a zero value of each command.
func Commands() []any {
	return []any{Lock{}, TryLock{}, Unlock{}, Campaign{}, Resign{}, Put{}, Get{}}
}

// The results, besides the engine's Done and Refused.
type (
	// Acquired has the create revision of the holder's key. Each holder's is higher than the last, so it serves as a fencing token.
	Acquired struct {
		Token int `arg:"true"`
	}
	// Value is what Get has read. It is empty if the key does not exist.
	Value struct {
		Value string `arg:"true" optional:"true"`
	}
	// Unknown means that a request got no response, and may have taken effect.
	Unknown struct{ Why string }
)

// Unsure marks the result as an unknown outcome.
func (Unknown) Unsure() {}

// Results returns a zero value of each result.
func Results() []any { return []any{Acquired{}, Value{}, Unknown{}} }

// Inputs from a process that runs several handlers on one client. They never leave the process.
type (
	// From is a command of one handler. Handlers compete for a lock like separate clients.
	From struct {
		Handler int
		Command any
	}
	// Cancel cancels the context of a Lock, TryLock or Campaign.
	Cancel struct{ Op engine.OpID }
	// Exit releases a handler's locks.
	Exit struct{ Handler int }
)
