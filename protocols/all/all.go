// Package all is the registry of all protocols: those of core, and those of each family with a module of its own. It is what
// the command line holds.
package all

import (
	"slices"

	"quorumlab/protocols/all/copies"
	"quorumlab/protocols/all/core"
	"quorumlab/protocols/all/etcd"
	"quorumlab/protocols/all/members"
	"quorumlab/protocols/all/operations"
	"quorumlab/protocols/all/registry"
	"quorumlab/protocols/all/services"
	"quorumlab/protocols/all/stores"
	"quorumlab/protocols/all/systems"
	"quorumlab/protocols/compose"
	"quorumlab/protocols/engine"
)

// Module is the WebAssembly module of the protocols that need a large library.
const Module = etcd.Module

// SystemModule is the WebAssembly module that runs systems: scenarios that compose several engines (see package compose).
const SystemModule = "system"

var system = registry.Entry{Protocol: compose.Language(), Module: SystemModule}

// Protocols lists the protocols of core and then those of the other modules.
func Protocols() []registry.Entry {
	return slices.DeleteFunc(Playable(), func(e registry.Entry) bool { return e == system })
}

// Playable lists everything that has built-in scenarios: the protocols, and the entry that stands for all systems. That one has no roles,
// and only serves to parse a system's text.
func Playable() []registry.Entry {
	var all []registry.Entry
	for _, m := range Modules() {
		for _, e := range m.Protocols {
			if e.Module == m.Name {
				all = append(all, e)
			}
		}
	}
	return all
}

// Protocol is the protocol of that name; nil when there is none. As the lookup function of scenario.Parse, it also accepts systems.
func Protocol(name string) *engine.Protocol { return registry.Named(Playable(), name) }

// A Holding is a WebAssembly module, wasm/NAME, and what it holds.
type Holding struct {
	Name      string
	Protocols []registry.Entry
}

// Modules lists the modules, one line each, in the order of their names, in which a build's hash runs over them. All that goes by
// modules goes by this list.
func Modules() []Holding {
	return []Holding{
		{copies.Module, copies.Protocols()},
		{core.Module, core.Protocols()},
		{members.Module, members.Protocols()},
		{operations.Module, operations.Protocols()},
		{etcd.Module, append(core.Protocols(), etcd.Protocols()...)},
		{services.Module, services.Protocols()},
		{stores.Module, stores.Protocols()},
		{SystemModule, []registry.Entry{system}},
		{SystemRaftModule, []registry.Entry{system}},
		{systems.Module, systems.Protocols()},
	}
}

// Together tells whether one module has all of some protocols, by their names: a shared room has no more than one.
func Together(names []string) bool {
	return slices.ContainsFunc(Modules(), func(m Holding) bool {
		return !slices.ContainsFunc(names, func(name string) bool { return registry.Named(m.Protocols, name) == nil })
	})
}

// Families tells the module of each protocol that is not among those of core.
func Families() map[string]string {
	modules := make(map[string]string)
	for _, e := range Playable() {
		if e.Module != core.Module {
			modules[e.Protocol.Name] = e.Module
		}
	}
	return modules
}
