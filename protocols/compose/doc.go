// Package compose builds one protocol out of several engines, as the declarations in a scenario say.
// web/docs/users/systems.md describes the language.
//
// A part is a cluster of an existing engine, with its own node IDs, settings, invariants and goals. A service is a group of machines that
// run handlers, and visitors are a service at which requests start. Each machine is one node of the simulator, and hosts unmodified nodes
// of the parts: a broker's machine has the broker, and a service's has a client of each part that it calls.
//
//	script, err := scenario.Parse(text, compose.Lookup(nil))
//
// Each file scenarios/NAME.txt is the built-in scenario system/NAME. The site groups them as in scenarios/contents, and
// lists those that it doesn't name last. The documentation of the function Language follows a text through the packages
// that make a run of it.
package compose
