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
func (l List) Has(key string) bool {
	for name := range strings.FieldsSeq(string(l)) {
		if name == key || covers(name, key) {
			return true
		}
	}
	return false
}

// Find returns the real system's spelling of a key that may differ in case and separators (see [engine.Fold]), or "" if the list
// doesn't have it.
func (l List) Find(key string) string {
	if l.Has(key) {
		return key
	}
	names := l.Names()
	if i := engine.Match(key, names); i >= 0 {
		return names[i]
	}
	return ""
}

// covers reports whether name ends in * and key continues its prefix.
func covers(name, key string) bool {
	prefix, open := strings.CutSuffix(name, "*")
	return open && len(key) > len(prefix) && strings.HasPrefix(key, prefix)
}
