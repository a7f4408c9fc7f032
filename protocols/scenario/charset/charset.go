// Package charset decodes text files however people saved them. It is separate from package scenario so that the engines' WebAssembly
// modules don't link its tables.
package charset

import (
	"strings"
	"unicode/utf8"

	"golang.org/x/text/encoding/charmap"

	"quorumlab/protocols/scenario"
)

// Decode returns a file as UTF-8 with LF line endings. It understands UTF-16, and reads other bytes that are not UTF-8 as
// Windows-1252. In another legacy encoding, that garbles comments and strings but keeps the code and its line numbers.
func Decode(data []byte) string {
	text := scenario.FromUTF16(string(data))
	if utf8.ValidString(text) {
		return scenario.Text(text)
	}
	var b strings.Builder
	for i, r := range text {
		if r == utf8.RuneError && !strings.HasPrefix(text[i:], "\ufffd") {
			r = charmap.Windows1252.DecodeByte(text[i])
		}
		b.WriteRune(r)
	}
	return scenario.Text(b.String())
}
