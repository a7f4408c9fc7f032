package scenario

import (
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
)

// ParseSettings splits settings such as "acks=all brokers=5" into words for the cluster line. A name is any key that the
// line accepts, or else the label of a control in the protocol's sandbox, which may have spaces: "vote timeout=1s".
// A name with nothing after its = gives a word with an empty value, which [Script.Override] resets to its default.
func (c *Cluster) ParseSettings(text string) (settings []engine.Word, err error) {
	for line := range strings.Lines(text) {
		for rest := strings.TrimSpace(typedLine(line)); rest != "" && rest[0] != '#'; {
			var w engine.Word
			if w, rest, err = cutSetting(c.replaceLabel(rest)); err != nil {
				return nil, err
			}
			if w.Key == "nodes" {
				w.Key = c.nodesKey()
			}
			settings = append(settings, w)
		}
	}
	return settings, nil
}

// cutSetting reads the setting at the start of a text.
func cutSetting(text string) (w engine.Word, rest string, err error) {
	end := wordEnd(text)
	word, rest := text[:end], strings.TrimSpace(text[end:])
	if key, value, assigns := strings.Cut(word, "="); assigns && key != "" && value == "" {
		return engine.Word{Key: key, Column: 1}, rest, nil
	}
	words, err := engine.Words(word)
	if err != nil {
		return w, "", err
	}
	if w = words[0]; w.Key == "" && !isFlag(w.Value) {
		return w, "", say.Errorf("%s has no value; write each setting as name=value, with spaces between settings", w)
	}
	return w, rest, nil
}

// wordEnd returns the index of the first space outside quotes, or the text's length.
func wordEnd(text string) int {
	quoted := false
	for i := 0; i < len(text); i++ {
		switch c := text[i]; {
		case c == '"':
			quoted = !quoted
		case c == '\\' && quoted:
			i++
		case (c == ' ' || c == '\t') && !quoted:
			return i
		}
	}
	return len(text)
}

func (c *Cluster) controls() []engine.Setting {
	if c.Protocol.Sandbox == nil {
		return nil
	}
	return c.Protocol.Sandbox.Settings
}

// replaceLabel replaces a control's label at the start of a text with its key. A label that is itself a key stays,
// because an alias can have its own units and values.
func (c *Cluster) replaceLabel(text string) string {
	fold := func(name string) string { return engine.Fold(strings.ReplaceAll(name, " ", "-")) }
	for _, control := range c.controls() {
		signs := strings.Count(control.Name, "=") + 1 // a label can have its own: "nodes (N=3)"
		parts := strings.SplitN(text, "=", signs+1)
		if len(parts) <= signs {
			continue
		}
		name := strings.Join(parts[:signs], "=")
		if fold(name) == fold(control.Name) && (strings.Contains(name, " ") || c.declaredKey(name) == "") {
			return control.Param + text[len(name):]
		}
	}
	return text
}

// nodesKey returns the key for which nodes stands. If a protocol has no n nodes, that is the kind of server of
// which it allows the most.
func (c *Cluster) nodesKey() string {
	if c.declaredKey("nodes") != "" || c.Protocol.System != nil {
		return "nodes"
	}
	key, most := "nodes", 0
	for i := range c.Protocol.Roles {
		if r := &c.Protocol.Roles[i]; !r.Outside && r.Max > most && r == c.countedRole(r.Letter) {
			key, most = r.Name, r.Max
		}
	}
	return key
}
