package sharding

import "strconv"

// An Old is an older version of a key's value, written at timestamp At.
type Old struct {
	At    int
	Value string
}

// maxVersions is how many older versions are kept. A sum that needs an even older one is rejected.
const maxVersions = 16

// set updates the value. If timestamps are in use, it keeps the previous version for snapshot reads.
func (k *Entry) set(value string, at int) {
	if k.At > 0 && at > 0 {
		k.Was = append([]Old{{k.At, k.Value}}, k.Was...)
		k.Was = k.Was[:min(len(k.Was), maxVersions)]
	}
	k.Value, k.At = value, max(at, k.At)
}

// valueAt returns the value at a timestamp. known is false if that version has been discarded.
func (k *Entry) valueAt(at int) (value string, known bool) {
	if k.At <= at {
		return k.Value, true
	}
	for _, o := range k.Was {
		if o.At <= at {
			return o.Value, true
		}
	}
	return "", len(k.Was) < maxVersions
}

// amount parses a value as an integer. Anything else counts as 0.
func amount(value string) int {
	n, _ := strconv.Atoi(value)
	return n
}

// plus returns the value with n added.
func (k *Entry) plus(n int) string { return strconv.Itoa(amount(k.Value) + n) }
