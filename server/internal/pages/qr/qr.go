// Package qr draws an address as a QR picture that a phone's camera reads off a projector.
package qr

import (
	"bytes"
	"fmt"

	qrcode "github.com/piglig/go-qr"
)

// quiet is how wide the white margin is that a reader needs, in modules.
const quiet = 4

// SVG is the picture of a text: black on white in every theme, since many readers take it no other way. It has no size of
// its own.
func SVG(text string) ([]byte, error) {
	code, err := qrcode.EncodeText(text, qrcode.Medium)
	if err != nil {
		return nil, fmt.Errorf("qr: %w", err)
	}
	var b bytes.Buffer
	side := code.Size() + 2*quiet
	fmt.Fprintf(&b, `<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 %d %[1]d" shape-rendering="crispEdges"><path fill="#fff" d="M0 0h%[1]dv%[1]dh-%[1]dz"/><path d="`, side)
	for y := range code.Size() {
		for x := 0; x < code.Size(); x++ {
			from := x
			for x < code.Size() && code.Module(x, y) {
				x++
			}
			if x > from {
				fmt.Fprintf(&b, "M%d %dh%dv1h-%[3]dz", from+quiet, y+quiet, x-from)
			}
		}
	}
	b.WriteString(`"/></svg>`)
	return b.Bytes(), nil
}
