package roleplay

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
)

// name returns what sentences call a node.
func (g *Game) name(id engine.NodeID) string {
	if seat := g.run.seatOf(id); seat >= 0 {
		return g.seats()[seat].Name
	}
	if role := g.run.roleOf(id); role != nil && role.Outside {
		return "the " + role.Name
	}
	return id.String()
}

// Title returns a node's name for use outside a sentence: "Order service" for "the Order service".
func Title(name string) string { return strings.TrimPrefix(name, "the ") }

// named replaces the node IDs in a text with their names.
func (g *Game) named(text string) string {
	var b strings.Builder
	for text != "" {
		end := strings.IndexAny(text+" ", " ,.:;()'")
		word := text[:end]
		if id, err := engine.ParseID(word); err == nil {
			if word = g.name(id); b.Len() == 0 || strings.HasSuffix(b.String(), ". ") {
				word = capital(word)
			}
		}
		b.WriteString(word + text[end:min(end+1, len(text))])
		text = text[min(end+1, len(text)):]
	}
	return b.String()
}

// capital begins a text with a capital letter, unless its first word is an identifier such as n2 or t1.
func capital(text string) string {
	first, _, _ := strings.Cut(text, " ")
	if text == "" || text[0] < 'a' || text[0] > 'z' || strings.ContainsAny(first, "0123456789") {
		return text
	}
	return string(text[0]-'a'+'A') + text[1:]
}

// list joins names as a sentence does: "n1, n2 and n3".
func list(names []string) string {
	if len(names) < 2 {
		return strings.Join(names, "")
	}
	return strings.Join(names[:len(names)-1], ", ") + " and " + names[len(names)-1]
}

// who names the seats that made some choices, as the subject of a sentence to a viewer: "You and n3".
func (g *Game) who(viewer int, made ...*choice) string {
	var names []string
	for _, c := range made {
		switch name := g.seats()[c.Seat].Name; {
		case c.Seat != viewer && !slices.Contains(names, name):
			names = append(names, name)
		case c.Seat == viewer && !slices.Contains(names, "you"):
			names = slices.Insert(names, 0, "you")
		}
	}
	return capital(list(names))
}

func quoted(o *engine.Offer) string { return "“" + o.Label + "”" }
