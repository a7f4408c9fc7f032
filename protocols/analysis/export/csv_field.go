package export

import (
	"strings"
	"unicode"
)

const (
	formulaSigns = "=+-@＝＋－＠"
	// otherSeparators end a cell or a row, despite its quotes, in a spreadsheet that doesn't expect commas.
	otherSeparators = ";\t\r\n"
)

// CSVField returns text as one field of a CSV file. It has an apostrophe wherever a spreadsheet could start a formula, and quotes if it
// needs them. Write numbers without it, because it turns -1 into text.
//
// web/src/features/share/csv-field.ts does the same in the browser. testdata/spreadsheet-cells.json has the cases of both.
func CSVField(text string) string {
	text = withoutFormulas(text)
	padded := strings.TrimFunc(text, isSpace) != text
	if padded || strings.ContainsAny(text, `",`+otherSeparators) {
		return `"` + strings.ReplaceAll(text, `"`, `""`) + `"`
	}
	return text
}

// withoutFormulas puts an apostrophe before each formula, and before a leading tab or line break.
func withoutFormulas(text string) string {
	var b strings.Builder
	if startsWithAny(text, formulaSigns+"\t\r\n") {
		b.WriteByte('\'')
	}
	for {
		i := strings.IndexAny(text, otherSeparators)
		if i < 0 {
			return b.String() + text
		}
		b.WriteString(text[:i+1])
		text = text[i+1:]
		if startsWithAny(text, formulaSigns) {
			b.WriteByte('\'')
		}
	}
}

// startsWithAny reports whether a cell starts with one of the characters, after the spaces and quotes that a spreadsheet may strip.
func startsWithAny(cell, chars string) bool {
	for _, c := range cell {
		stripped := (c == '"' || isSpace(c)) && !strings.ContainsRune(otherSeparators, c)
		if !stripped {
			return strings.ContainsRune(chars, c)
		}
	}
	return false
}

// isSpace includes the byte order mark, as JavaScript does.
func isSpace(c rune) bool { return unicode.IsSpace(c) || c == '\ufeff' }
