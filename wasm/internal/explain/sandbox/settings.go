package sandbox

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
)

// RealNames rewrites the keys in settings such as "min-insync-replicas=2" as the real system spells them.
// A name of several words needs more punctuation: "read repair = true, sloppy quorum = false".
func RealNames(p *engine.Protocol, settings string) string {
	words, separator := strings.Fields(settings), " "
	for i, w := range words {
		if key, value, ok := strings.Cut(w, "="); ok {
			name, equals := realName(p, key), "="
			if strings.Contains(name, " ") {
				equals, separator = " = ", ", "
			}
			words[i] = name + equals + value
		}
	}
	return strings.Join(words, separator)
}

// SettingName returns the name under which a sandbox offers a parameter, or "".
func SettingName(p *engine.Protocol, key string) string {
	for _, s := range Of(p).Settings {
		if s.Param == key {
			return s.Name
		}
	}
	return ""
}

func realName(p *engine.Protocol, key string) string {
	if name := SettingName(p, key); name != "" {
		return name
	}
	fields, _ := engine.Describe(p.Params)
	if i := engine.FieldIndex(fields, key); i >= 0 {
		for _, alias := range fields[i].Aliases() {
			if fields[i].ValuesOf(alias) == nil { // otherwise the value would need translating too
				return alias
			}
		}
	}
	return key
}

// Bugs returns the injected bugs that a cluster line switches on.
func Bugs(c *scenario.Cluster) (on []engine.Field) {
	fields, _ := engine.Describe(c.Options.Params)
	for _, f := range fields {
		if f.Mistake != "" && f.Value == "true" {
			on = append(on, f)
		}
	}
	return on
}
