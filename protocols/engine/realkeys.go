package engine

import (
	"strings"

	"quorumlab/protocols/engine/say"
)

// RealKeys are configuration keys of a real system. If a scenario uses one that is not a parameter or an alias, the error says that it is
// not modeled.
type RealKeys struct {
	System string // "Kafka"
	Names  string // separated by white space; a name that ends in * stands for every key with that prefix
	Advice string // optional: what to use instead, or what the model does
	Part   string // in a system, the part that they belong to; keys then start with its name and a dot
}

// Find returns the real system's spelling of a key that may differ in case and separators (see [Fold]), or "" if there is none.
func (r RealKeys) Find(key string) string {
	key = flagName(key)
	if r.Part != "" {
		var inPart bool
		if key, inPart = strings.CutPrefix(key, r.Part+"."); !inPart {
			return ""
		}
	}
	names := strings.Fields(r.Names)
	if i := Match(key, names); i >= 0 {
		return names[i]
	}
	for _, name := range names {
		if prefix, open := strings.CutSuffix(name, "*"); open && len(key) > len(prefix) && strings.HasPrefix(key, prefix) {
			return key
		}
	}
	return ""
}

// NotModeled returns the error for a key that RealKeys lists, and nil for any other. The caller has checked that the key is not a
// parameter of the protocol.
func (p *Protocol) NotModeled(key string) error {
	for _, r := range p.RealKeys {
		if name := r.Find(key); name != "" {
			if r.Advice == "" {
				r.Advice = whereSettingsAreListed
			}
			return say.Errorf("the %s setting %s is not modeled; %s", r.System, Plain(name), r.Advice)
		}
	}
	return nil
}

const whereSettingsAreListed = "for the modeled settings, see the engine's reference page or `quorumlab list protocols --json`"

// UnknownSetting returns the error for a key that names none of the fields; what says what they are, such as "parameter". It never leads
// to a different setting: it suggests a name only for a single typo, and only if the key is not a real system's.
func (p *Protocol) UnknownSetting(what, key string, fs []Field) error {
	if err := p.NotModeled(key); err != nil {
		return err
	}
	names, spellings := keysOf(fs)
	hint := suggest(misspelled(key, spellings))
	if hint == "" && len(names) > listMax && p.Program == nil {
		hint = "; " + whereSettingsAreListed
	}
	return unknown(what, key, names, hint)
}

// keysOf returns the names of the key=value fields, and those names followed by their aliases.
func keysOf(fs []Field) (names, spellings []string) {
	var aliases []string
	for i := range fs {
		if !fs[i].Arg {
			names, aliases = append(names, fs[i].Name), append(aliases, fs[i].Aliases()...)
		}
	}
	return names, append(names[:len(names):len(names)], aliases...)
}
