package fleet

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// The node ID letters of the roles that all registries share.
const (
	Server   = 'n'
	Instance = 'i'
	Client   = 'c'
)

const maxInstances = 20

// Instances returns the role of service instances, with usual as their default count.
func Instances(usual int, birth func(engine.Birth) engine.Node) engine.Role {
	return engine.Role{Name: "instance", Letter: Instance, Min: 1, Default: usual, Max: maxInstances, Help: "a service instance that registers itself and serves calls", Commands: []any{Stop{}}, New: birth}
}

// Callers returns the role of the clients that discover and call instances.
func Callers(birth func(engine.Birth) engine.Node) engine.Role {
	return engine.Role{Name: "caller", Letter: Client, Min: 1, Default: 1, Max: 9, Help: "a client that discovers instances and calls them round robin",
		Commands: []any{Call{}, Lookup{Path: Path}}, Outside: true, New: birth}
}

// Path is the prefix under which all instances register.
const Path = "/service-b/instances"

const port = ":8080"

// Address returns an instance's network address: 10.0.0.2:8080 for i2.
func Address(id engine.NodeID) string { return "10.0.0." + strconv.Itoa(id.Index()) + port }

// InstanceAt is the inverse of Address.
func InstanceAt(address string) (id engine.NodeID, ok bool) {
	id, err := engine.ParseID(string(rune(Instance)) + strings.TrimSuffix(strings.TrimPrefix(address, "10.0.0."), port))
	return id, err == nil && Address(id) == address
}

// Commands.
type (
	// Stop shuts an instance down gracefully: it deregisters before it exits.
	Stop struct{}
	// Call calls the next instance in the caller's list, round robin.
	Call struct{}
	// Lookup lists all instances.
	Lookup struct {
		Path string `arg:"true" optional:"true" help:"the service path to look up" oneof:"/service-b/instances"`
	}
)

// Results of commands.
type (
	// Stopped means that the process has exited.
	Stopped struct{}
	// Answer is a successful call's result, with the instance that served it.
	Answer struct{ From engine.NodeID }
	// Found holds the addresses that a lookup returned.
	Found struct{ At []string }
	// NoInstance means that the caller's list is empty.
	NoInstance struct{}
	// NoAnswer means that a call or lookup timed out, or that its connection was refused.
	NoAnswer struct{}
)

// Refuses marks the result as a definite failure.
func (NoInstance) Refuses() {}

// Unsure marks the result as an unknown outcome.
func (NoAnswer) Unsure() {}

// A call and its response. Call is the caller's ID for the call.
type (
	Request struct {
		Call int `id:"true"`
	}
	Response struct {
		Call int `id:"true"`
	}
)

// Label returns the call's number within the caller's incarnation.
func (m Request) Label() string { return strconv.Itoa(lives.Count(m.Call)) }

// Label returns the call's number within the caller's incarnation.
func (m Response) Label() string { return strconv.Itoa(lives.Count(m.Call)) }

// Timers.
type (
	// patience is the timeout of a call, and lookupTimeout the timeout of a lookup.
	patience struct {
		Call int `arg:"true" id:"true"`
	}
	lookupTimeout struct {
		Lookup int `arg:"true" id:"true"`
	}
	// goodbye ends a graceful shutdown whose deregistration was not acknowledged.
	goodbye struct{}
)

// Messages returns the message types that callers and instances exchange.
func Messages() []any { return []any{Request{}, Response{}} }

// Timers returns the timer types of Service and Caller.
func Timers() []any { return []any{patience{}, lookupTimeout{}, goodbye{}} }

// Results returns the result types of this package's commands.
func Results() []any { return []any{Stopped{}, Answer{}, Found{}, NoInstance{}, NoAnswer{}} }
