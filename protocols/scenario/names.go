package scenario

import "strings"

// A Name is what a comment such as "# Name n1: Old leader" calls a node or a kind of message. Only pages use it.
type Name struct {
	Line int
	Of   string // a node's ID, or a kind of message
	Text string
}

// Names returns the names in the comments of the main branch.
func (s *Script) Names() []Name {
	if len(s.Branches) == 0 {
		return nil
	}
	var names []Name
	for _, item := range s.Branches[0].Items {
		rest, isName := strings.CutPrefix(strings.TrimLeft(item.Comment, "# "), "Name ")
		of, text, _ := strings.Cut(rest, ":")
		of, text = strings.TrimSpace(of), strings.TrimSpace(text)
		if isName && text != "" && of != "" && !strings.Contains(of, " ") {
			names = append(names, Name{item.Line, of, text})
		}
	}
	return names
}
