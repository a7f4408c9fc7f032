package recording

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// FindHost returns the index of a host, or an error that lists the valid names.
func FindHost(hosts []Host, name string) (int, error) {
	if i := slices.IndexFunc(hosts, func(h Host) bool { return h.Name == name }); i >= 0 {
		return i, nil
	}
	if len(hosts) == 0 {
		return 0, say.Errorf("unknown host %s; no hosts have been added yet", engine.Quote(name))
	}
	return 0, say.Errorf("unknown host %s; the hosts are %s", engine.Quote(name), hostNames(hosts))
}

// CheckNewHost says why a host with this name can't be added to a recording of format 1, or returns nil.
func CheckNewHost(hosts []Host, name string) error { return checkNewHost(hosts, name, HostsMax) }

func checkNewHost(hosts []Host, name string, limit int) error {
	valid := name != "" && len(name) <= NameMax
	for i, r := range name {
		letter := 'a' <= r && r <= 'z' || 'A' <= r && r <= 'Z'
		valid = valid && (letter || i > 0 && strings.ContainsRune("0123456789-._", r))
	}
	switch {
	case !valid:
		return say.Errorf("invalid host name %s: start with a letter, and use up to %d ASCII letters, digits, hyphens, dots and underscores",
			engine.Quote(Clip(name, 2*NameMax)), NameMax)
	case slices.ContainsFunc(hosts, func(h Host) bool { return strings.EqualFold(h.Name, name) }):
		return say.Errorf("duplicate host %s; the names in use are %s", name, hostNames(hosts))
	case len(hosts) == limit:
		return say.Errorf("cannot add %s: a run can have at most %d hosts", name, limit)
	}
	return nil
}

func hostNames(hosts []Host) string {
	names := make([]string, len(hosts))
	for i, h := range hosts {
		names[i] = h.Name
	}
	return strings.Join(names, ", ")
}

// Identifiers returns the words of a text that have a digit, other than host names.
func (r *Recording) Identifiers(text string) []string {
	words := strings.FieldsFunc(text, func(c rune) bool { return (c < '0' || c > '9') && (c|0x20 < 'a' || c|0x20 > 'z') })
	return slices.DeleteFunc(words, func(word string) bool {
		return !strings.ContainsAny(word, "0123456789") || slices.ContainsFunc(r.Hosts, func(h Host) bool { return h.Name == word })
	})
}
