package atlas

import "quorumlab/protocols/engine"

// Tags identifies a series. It holds one value per key, in the order of keys; "" means that the tag is absent.
type Tags [8]string

// Indexes into Tags.
const (
	tagName = iota
	tagApp
	tagCluster
	tagNode
	tagZone
	tagPath
	tagStatus
	tagPercentile
)

// keys are the tag keys as written in expressions.
var keys = [len(Tags{})]string{"name", "nf.app", "nf.cluster", "nf.node", "nf.zone", "path", "status", "percentile"}

// tagIndex returns the index of a tag key, or −1.
func tagIndex(name string) int {
	for i, k := range keys {
		if k == name {
			return i
		}
	}
	return -1
}

// String formats the tags as key=value pairs.
func (t Tags) String() string {
	text := ""
	for i, v := range t {
		if v != "" {
			if text != "" {
				text += " "
			}
			text += keys[i] + "=" + engine.Plain(v)
		}
	}
	return text
}

// values formats only the values, for compact labels.
func (t Tags) values() string {
	text := ""
	for _, v := range t {
		if v != "" && text != "" {
			text += " "
		}
		text += engine.Plain(v)
	}
	return text
}

// with returns t overlaid with the tags that are set in other.
func (t Tags) with(other Tags) Tags {
	for i, v := range other {
		if v != "" {
			t[i] = v
		}
	}
	return t
}

// before orders tags lexicographically.
func (t Tags) before(u Tags) bool {
	for i := range t {
		if t[i] != u[i] {
			return t[i] < u[i]
		}
	}
	return false
}
