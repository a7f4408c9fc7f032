package cli

import (
	"strings"
	"unicode/utf8"

	"quorumlab/protocols/engine"
)

// reportWidth is the width of the reports of --config and --incidents, in columns.
const reportWidth = 100

// wrap joins words into lines of at most width characters. A longer word gets a line to itself. It escapes control characters, since
// the words may come from a file.
func wrap(words []string, width int) (lines []string) {
	for _, word := range words {
		word = engine.Plain(word)
		if last := len(lines) - 1; last >= 0 && utf8.RuneCountInString(lines[last]+word) < width {
			lines[last] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return lines
}

// hang writes words as a paragraph, with one indentation for its first line and another for the rest.
func hang(b *strings.Builder, first, rest string, words []string) {
	for i, line := range wrap(words, reportWidth-max(len(first), len(rest))) {
		if i > 0 {
			first = rest
		}
		b.WriteString(first + line + "\n")
	}
}

// commas adds a comma to each item but the last.
func commas(items []string) []string {
	for i := range len(items) - 1 {
		items[i] += ","
	}
	return items
}
