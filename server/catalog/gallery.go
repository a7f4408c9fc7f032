package catalog

import (
	"crypto/sha256"
	"encoding/hex"
	"slices"
	"strings"
)

// Hero is the protocol whose sandbox is the example in the embedding guide.
const Hero = "kafka"

// ProtocolThumbnail returns the key of a protocol's thumbnail.
func ProtocolThumbnail(name string) string { return "protocol " + name }

// LessonThumbnail returns the key of a lesson's thumbnail.
func LessonThumbnail(id string) string { return "lesson " + id }

// Thumbnail returns the key of the lesson's thumbnail, or "" for a custom lesson, which has none.
func (l Lesson) Thumbnail() string {
	if l.Custom {
		return ""
	}
	return LessonThumbnail(l.ID)
}

// FigureThumbnail returns the key of the thumbnail of a scenario's text from a given time. It finds the starter lesson's figure in
// a copy of that lesson under any name.
func FigureThumbnail(text, from string) string {
	sum := sha256.Sum256([]byte(from + "\n" + text))
	return "figure " + hex.EncodeToString(sum[:12])
}

// The protocols that galleries show first: well known, and unlike each other to look at.
var showcasedProtocols = []string{Hero, "raft", "twophase", "saga", "cassandra", "zookeeper", "envoy", "rabbitmq", "hystrix", "gfs", "stack"}

// ShowcaseProtocols returns the protocols in gallery order: the site's own, the best known, and then the rest by family.
func ShowcaseProtocols(protocols []Protocol) []Protocol {
	var byFamily []Protocol
	var first []string
	for _, f := range Families(protocols) {
		for _, p := range f.Protocols {
			if byFamily = append(byFamily, p); p.place < 0 {
				first = append(first, p.Name)
			}
		}
	}
	return toFront(byFamily, append(first, showcasedProtocols...), func(p Protocol) string { return p.Name })
}

// Showcased reports whether galleries show the protocol ahead of its family.
func (p *Protocol) Showcased() bool { return slices.Contains(showcasedProtocols, p.Name) }

// toFront returns a copy of items that begins with the named ones, in the order of names.
func toFront[T any](items []T, names []string, name func(T) string) []T {
	rank := func(item T) int {
		if i := slices.Index(names, name(item)); i >= 0 {
			return i
		}
		return len(names)
	}
	return slices.SortedStableFunc(slices.Values(items), func(a, b T) int { return rank(a) - rank(b) })
}

// TopicID returns the name of a family or a part in a gallery's URL: "messaging-and-rpc".
func TopicID(title string) string { return strings.Join(strings.Fields(strings.ToLower(title)), "-") }
