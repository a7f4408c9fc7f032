// Package realkeys lists the names of real systems' configuration keys, whether or not an engine models them. With these lists, an error
// can distinguish a real key that is not modeled from a typo.
//
// Each list is a constant, so a WebAssembly module links only the lists that it uses. A list combines several releases, and a later
// release may have keys that it lacks.
package realkeys

import (
	"strings"

	"quorumlab/protocols/engine"
)

// A List is a set of names, separated by white space. A name that ends in * stands for every key with that prefix.
type List string

// Names returns the names in the list.
func (l List) Names() []string { return strings.Fields(string(l)) }

// Has reports whether the list has key, spelled exactly as the real system spells it.
func (l List) Has(key string) bool { return key != "" && l.Find(key) == key }

// Find returns the real system's spelling of a key that may differ in case and separators (see [engine.Fold]), or "" if the list
// doesn't have it.
func (l List) Find(key string) string { return l.Of("").Find(key) }

// Of returns the list as an entry of [engine.Protocol.RealKeys].
func (l List) Of(system string) engine.RealKeys {
	return engine.RealKeys{System: system, Names: string(l)}
}
