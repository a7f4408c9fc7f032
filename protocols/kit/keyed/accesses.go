package keyed

import "quorumlab/protocols/engine"

// Write describes a write of one key for [engine.Model.Accesses].
func Write(key, value string) []engine.Access {
	return []engine.Access{{Kind: engine.WriteAccess, Key: key, Value: value}}
}

// Read describes a read of one key that returned no value, one value or several siblings.
func Read(key string, values ...string) (all []engine.Access) {
	if len(values) == 0 {
		return []engine.Access{{Key: key}}
	}
	for _, v := range values {
		all = append(all, engine.Access{Key: key, Value: v})
	}
	return all
}
