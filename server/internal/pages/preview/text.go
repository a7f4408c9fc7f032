package preview

import (
	"strings"

	"github.com/go-text/typesetting/font/opentype"
)

func (f *face) width(text string, size float64) (width float64) {
	for _, run := range f.shape(text, size) {
		width += float64(run.Advance) / 64
	}
	return width
}

// middle returns the distance from the center of a line down to its baseline.
func (f *face) middle(size float64) float64 {
	lines, _ := f.fonts[0].FontHExtents()
	return float64(lines.Ascender+lines.Descender) / 2 * size / float64(f.fonts[0].Upem())
}

// widest returns the width of the longest line.
func (f *face) widest(lines []string, size float64) (width float64) {
	for _, line := range lines {
		width = max(width, f.width(line, size))
	}
	return width
}

// outline returns the glyph outlines of text, starting at x on the baseline y.
func (f *face) outline(text string, x, y, size float64) []line {
	var p pen
	for _, run := range f.shape(text, size) {
		scale := size / float64(run.Face.Upem())
		for _, g := range run.Glyphs {
			glyph, _ := run.Face.GlyphDataOutline(g.GlyphID)
			left, base := x+float64(g.XOffset)/64, y-float64(g.YOffset)/64
			at := func(q opentype.SegmentPoint) point {
				return point{left + float64(q.X)*scale, base - float64(q.Y)*scale}
			}
			for _, s := range glyph.Segments {
				switch s.Op {
				case opentype.SegmentOpMoveTo:
					p.close()
					p.move(at(s.Args[0]))
				case opentype.SegmentOpLineTo:
					p.draw(at(s.Args[0]))
				case opentype.SegmentOpQuadTo:
					p.quad(at(s.Args[0]), at(s.Args[1]))
				case opentype.SegmentOpCubeTo:
					p.cube(at(s.Args[0]), at(s.Args[1]), at(s.Args[2]))
				}
			}
			p.close()
			x += float64(g.Advance) / 64
		}
	}
	return p.lines
}

// truncate cuts a line to width with an ellipsis. Wrapping is not enough, because a single word may be too wide.
func (f *face) truncate(line string, size, width float64) string {
	if f.width(line, size) <= width {
		return line
	}
	letters := []rune(line)
	for len(letters) > 0 && f.width(string(letters)+"…", size) > width {
		letters = letters[:len(letters)-1]
	}
	return string(letters) + "…"
}

// wrap breaks text at spaces into lines of the given width.
func wrap(f *face, text string, size, width float64) (lines []string) {
	line := ""
	for _, word := range strings.Fields(text) {
		longer := strings.TrimSpace(line + " " + word)
		if line != "" && f.width(longer, size) > width {
			lines, longer = append(lines, line), word
		}
		line = longer
	}
	return append(lines, line)
}

// fit wraps text into at most the given number of lines, ending with an ellipsis if text is left over.
func fit(f *face, text string, size, width float64, most int) []string {
	lines := wrap(f, text, size, width)
	if len(lines) <= most {
		return lines
	}
	lines = lines[:max(most, 0)]
	if most > 0 {
		last := lines[most-1]
		for end := strings.LastIndexByte(last, ' '); end > 0 && f.width(last+" …", size) > width; end = strings.LastIndexByte(last, ' ') {
			last = last[:end]
		}
		lines[most-1] = strings.TrimRight(last, ".,;: ") + " …"
	}
	return lines
}
