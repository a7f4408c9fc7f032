package lab

import (
	"strings"
	"time"
)

// addComment reads a comment line below a test line.
func (c *Check) addComment(line string) {
	if isAddedNote(line) {
		c.Added = line
		return
	}
	c.Advice = strings.TrimSpace(c.Advice + " " + line)
}

// isAddedNote reports whether a comment has the form "Added 2027-01-04: REASON".
func isAddedNote(line string) bool {
	rest, added := strings.CutPrefix(line, "Added ")
	date, _, hasReason := strings.Cut(rest, ": ")
	return added && hasReason && len(date) == len(time.DateOnly) && strings.Trim(date, "0123456789-") == ""
}

// addedOn returns the start of a part's note, "Added 2027-01-04", or "" for an original part.
func (c *Check) addedOn() string {
	date, _, _ := strings.Cut(c.Added, ":")
	return date
}

// summary returns the statements in a part's advice, without its questions, which are hints. If there are none, it has the title.
func (c *Check) summary() string {
	var statements, sentence []string
	words := strings.Fields(c.Advice)
	for i, word := range words {
		sentence = append(sentence, word)
		switch {
		case strings.HasSuffix(word, "?"):
			sentence = nil
		case strings.HasSuffix(word, ".") || i == len(words)-1:
			statements, sentence = append(statements, sentence...), nil
		}
	}
	switch {
	case len(statements) > 0:
		return strings.TrimSuffix(strings.Join(statements, " "), ".") + "."
	case c.Title != c.Name:
		return "The check is \"" + c.Title + "\"."
	}
	return ""
}

// citing names the lab in each "(rule 3)" or "(rules 3 and 4)" of its advice, because the lab that includes it has other rules.
func citing(lab, advice string) string {
	pieces := strings.Split(advice, "(rule")
	for i, piece := range pieces[1:] {
		if numbers, rest, closed := strings.Cut(piece, ")"); closed && !strings.Contains(numbers, " of ") {
			pieces[i+1] = numbers + " of " + lab + ")" + rest
		}
	}
	return strings.Join(pieces, "(rule")
}
