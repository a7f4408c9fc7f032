package phrase

import (
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/staged"
)

// Names maps the IDs of nodes with [engine.Card.Named] cards to what sentences call them: n2 to "Payment".
type Names map[string]string

// Add records the names of the nodes in a world that have none yet.
func (n Names) Add(w *sim.World) {
	if scene := staged.Scene(w, nil); scene != nil {
		n.AddFrom(scene)
	}
}

// AddFrom is like [Names.Add], for a scene. A title that two cards share names neither. A card for many users, such as "Shoppers", is
// called "a shopper", since a sentence is about one request and its verb is singular.
func (n Names) AddFrom(scene *engine.Scene) {
	uses := map[string]int{}
	for _, c := range scene.Cards {
		if c.IsNamed {
			uses[c.Title]++
		}
	}
	for _, c := range scene.Cards {
		id, name := string(c.End), engine.Plain(c.Title)
		if !c.IsNamed || n[id] != "" || uses[c.Title] > 1 {
			continue
		}
		if one, many := strings.CutSuffix(name, "s"); many && c.Icon == engine.UsersIcon && Capital(strings.ToLower(name)) == name {
			name = "a " + strings.ToLower(one)
		}
		n[id] = name
	}
}

// Replace replaces the node IDs in a text. It leaves alone those that are part of a message ID, a path or a setting.
func (n Names) Replace(text string) string {
	var b strings.Builder
	for text != "" {
		end := strings.IndexAny(text, " ,:;()'+")
		if end < 0 {
			end = len(text) - 1
		}
		word := strings.TrimRight(text[:end+1], " ,:;()'+.")
		name := n[word]
		if strings.HasPrefix(name, "a ") && (b.Len() == 0 || strings.HasSuffix(b.String(), ". ")) {
			name = Capital(name)
		}
		switch {
		case strings.HasSuffix(name, "s") && strings.HasPrefix(text[len(word):], "'s "):
			b.WriteString(name + "'") // Payments' log
			end++
		case name != "":
			b.WriteString(name + text[len(word):end+1])
		default:
			b.WriteString(text[:end+1])
		}
		text = text[end+1:]
	}
	return b.String()
}

// NodesIn returns the node IDs that an action line names, in order.
func NodesIn(line string) (ids []string) {
	for _, word := range strings.FieldsFunc(line, func(r rune) bool { return r == ' ' || r == ',' || r == '=' || r == '.' }) {
		if _, err := engine.ParseID(word); err == nil {
			ids = append(ids, word)
		}
	}
	return ids
}

// listedMax is how many nodes a sentence lists by name.
const listedMax = 4

// Nodes lists some nodes, or counts them if they are many.
func Nodes(ids []string) string {
	if len(ids) > listedMax {
		return strconv.Itoa(len(ids)) + " nodes"
	}
	return List(ids, "and")
}
