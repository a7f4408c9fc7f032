package syntax

import (
	"regexp"
	"strings"
	"unicode"

	"quorumlab/protocols/internal/typed"
)

// documentSeparator matches what word processors make of the three dashes between documents.
var documentSeparator = regexp.MustCompile(`^([ \t]*#?)(?:[–—]-|—)[ \t]*$`)

// Lines splits a text into lines and undoes what web pages, chats and word processors do to a pasted file. Line numbers are preserved.
func Lines(text string) []string {
	lines := strings.Split(text, "\n")
	for i, line := range lines {
		lines[i] = ascii(documentSeparator.ReplaceAllString(line, "$1---"))
	}
	unfence(lines)
	return lines
}

// ascii replaces typographic spaces, dashes and quotes. Curly quotes stay if the line has straight ones, because they are then part of a value.
func ascii(line string) string {
	single, double := !strings.Contains(line, "'"), !strings.Contains(line, `"`)
	return strings.Map(func(r rune) rune {
		switch {
		case r <= unicode.MaxASCII:
		case unicode.IsSpace(r):
			return ' '
		case unicode.Is(unicode.Cf, r): // zero-width characters, and the byte order marks of concatenated files
			return -1
		case single && strings.ContainsRune("‘’‚‛′", r):
			return '\''
		case double && typed.Quote(string(r)) > 0:
			return '"'
		}
		return r
	}, typed.ASCII(line))
}

// unfence blanks Markdown's code fences and turns the prose around them into comments.
func unfence(lines []string) {
	fences := 0
	for _, line := range lines {
		if isFence(line) {
			fences++
		}
	}
	inside := false
	for i, line := range lines {
		switch {
		case isFence(line):
			lines[i], inside = "", !inside
		case fences > 0 && fences%2 == 0 && !inside && !isBlank(line):
			lines[i] = "# " + line
		}
	}
}

func isFence(line string) bool {
	line = strings.TrimSpace(line)
	return strings.HasPrefix(line, "```") || strings.HasPrefix(line, "~~~")
}

// ClosingFence returns the index of the line that ends the last Markdown code block, or -1.
func ClosingFence(lines []string) int {
	closing, inside := -1, false
	for i, line := range lines {
		if isFence(line) {
			if inside = !inside; !inside {
				closing = i
			}
		}
	}
	return closing
}

func isBlank(line string) bool { return strings.TrimSpace(line) == "" }

// isCode reports whether a line is neither blank nor a comment.
func isCode(line string) bool {
	line = strings.TrimSpace(line)
	return line != "" && line[0] != '#'
}

func indentOf(line string) int { return len(line) - len(strings.TrimLeft(line, " \t")) }

// Dedent returns the lines without their common indentation. The first line may have lost its own, as happens when a block is selected
// from its first character.
func Dedent(lines []string) []string {
	first, common := -1, -1
	for i, line := range lines {
		switch {
		case !isCode(line):
		case first < 0:
			first = i
		case common < 0 || indentOf(line) < common:
			common = indentOf(line)
		}
	}
	if first < 0 {
		return lines
	}
	head, _, _ := strings.Cut(lines[first], " #")
	head = strings.TrimSpace(head)
	if common < 0 || !strings.Contains(head, ": ") || strings.ContainsAny(head, "&|>[{") { // what follows may be nested in it
		if own := indentOf(lines[first]); common < 0 || own < common {
			common = own
		}
	}
	out := make([]string, len(lines))
	for i, line := range lines {
		out[i] = line[min(common, indentOf(line)):]
	}
	return out
}

// A Head is how a line begins. It is enough to recognize a file without parsing it.
type Head struct {
	Line      int
	Key       string
	Separator byte // '=', ':', or ' ' for anything else
	Indented  bool
	Commented bool
}

// Heads returns the head of every line that is not blank, except for continuation lines and comments that don't look like a setting.
func Heads(lines []string) (heads []Head) {
	continued := false
	for i, line := range Dedent(lines) {
		text := strings.TrimSpace(line)
		skip := continued || text == "" || text[0] == '!' || text == "---"
		h := Head{Line: i + 1, Separator: ' ', Indented: indentOf(line) > 0, Commented: !isCode(line)}
		if continued = !h.Commented && strings.HasSuffix(text, `\`); skip {
			continue
		}
		text = strings.TrimLeft(text, "# \t\"'")
		rest := strings.TrimLeftFunc(text, isKeyRune)
		h.Key = text[:len(text)-len(rest)]
		if rest = strings.TrimLeft(rest, " \t\"'"); rest != "" && (rest[0] == '=' || rest[0] == ':') {
			h.Separator = rest[0]
		}
		if !h.Commented || h.Separator != ' ' {
			heads = append(heads, h)
		}
	}
	return heads
}

func isKeyRune(r rune) bool {
	return r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z' || r >= '0' && r <= '9' || r == '.' || r == '_' || r == '-'
}

// Code joins the lines without their common indentation, and with comment lines left blank.
func Code(lines []string) string {
	var b strings.Builder
	for _, line := range Dedent(lines) {
		if isCode(line) {
			b.WriteString(line)
		}
		b.WriteByte('\n')
	}
	return b.String()
}
