// Package preview renders link previews (Open Graph images) with a page's title, description and cluster. They are PNG because chat
// apps don't accept SVG, and are rendered on first request.
//
// The cluster comes from the figure that the player's renderer prerendered at build time, drawn with the site's style sheet and
// fonts.
package preview

import (
	"fmt"
	"image/color"
	"slices"
	"strings"

	"github.com/go-text/typesetting/font"
)

// The image size in px that chat apps expect.
const (
	Width  = 1200
	Height = 630
)

// A Card is the content of a preview image.
type Card struct {
	Over   string // shown above the title, such as the protocol
	Title  string
	Text   string // a sentence or two, truncated to fit
	Figure string // HTML of the prerendered figure; "" for none
}

// A Studio draws cards, one at a time.
type Studio struct {
	styles              *styleSheet
	serif, sans, strong *face
}

// New returns a Studio that uses the site's style sheet and WOFF2 fonts.
func New(styles, serif, sans []byte) (*Studio, error) {
	s := &Studio{styles: parseStyleSheet(styles), serif: &face{weight: 500}, sans: &face{weight: 400}, strong: &face{weight: 650}}
	if err := s.AddFonts([][]byte{serif}, [][]byte{sans}); err != nil {
		return nil, err
	}
	return s, nil
}

// AddFonts adds WOFF2 fonts for the characters that earlier fonts lack. Serif and sans text fall back to each other's fonts.
func (s *Studio) AddFonts(serif, sans [][]byte) error {
	var fonts []*font.Font
	for _, file := range slices.Concat(serif, sans) {
		parsed, err := parseFont(file)
		if err != nil {
			return fmt.Errorf("preview: %w", err)
		}
		fonts = append(fonts, parsed)
	}
	sansFirst := slices.Concat(fonts[len(serif):], fonts[:len(serif)])
	s.serif.add(fonts...)
	s.sans.add(sansFirst...)
	s.strong.add(sansFirst...)
	return nil
}

// The card's layout, in px.
const (
	margin    = 64
	column    = 520 // width of the text next to the figure
	figureX   = 620
	figureTo  = Width - 40
	overTitle = 168
	headerX   = 330 // where the title starts if it is above the figure
)

// Draw renders a card as PNG. It omits text in a script that the fonts lack; if that is the title, Over takes its place.
func (s *Studio) Draw(c Card) ([]byte, error) {
	c.Over, c.Title, c.Text = s.strong.drawable(c.Over), s.serif.drawable(c.Title), s.sans.drawable(c.Text)
	if strings.TrimSpace(c.Title) == "" {
		c.Over, c.Title = "", c.Over
	}
	ink, dim, accent := s.styles.named("--ql-ink"), s.styles.named("--ql-ink2"), s.styles.named("--ql-accent")
	b := newCanvas(s.styles.named("--ql-paper"))
	b.fill(box(0, 0, Width, 8), identity, ink)
	d, where := drawingIn(c.Figure)
	if d.svg != nil {
		s.figure(b, d, where)
	} else {
		mark(b, translation(figureX+100, 120, 17), s.styles.named("--ql-edge"), accent)
	}
	mark(b, translation(margin-5, 46, 1.9), ink, accent)
	b.fill(s.strong.outline("Quorumlab", margin+52, 79, 30), identity, ink)

	if where == belowTitle {
		b.fill(s.strong.outline(s.strong.truncate(c.Over, 22, Width-margin-headerX), headerX, 54, 22), identity, accent)
		b.fill(s.serif.outline(s.serif.truncate(c.Title, 34, Width-margin-headerX), headerX, 96, 34), identity, ink)
		return b.png()
	}
	write := func(f *face, text string, size, y float64, ink color.Color) {
		b.fill(f.outline(f.truncate(text, size, column), margin, y, size), identity, ink)
	}
	for _, line := range fit(s.strong, c.Over, 26, column, 1) {
		write(s.strong, line, 26, overTitle, accent)
	}
	size := 66.0
	lines := wrap(s.serif, c.Title, size, column)
	for ; (len(lines) > 3 || s.serif.widest(lines, size) > column) && size > 36; lines = wrap(s.serif, c.Title, size, column) {
		size -= 3
	}
	y := overTitle + 16 + size
	for _, line := range lines {
		write(s.serif, line, size, y, ink)
		y += size * 1.1
	}
	for _, line := range fit(s.sans, c.Text, 27, column, int((Height-margin/2-y)/38)) {
		write(s.sans, line, 27, y, dim)
		y += 38
	}
	return b.png()
}

// mark draws the logo: five nodes, three of them in agreement.
func mark(b *canvas, at matrix, ink, accent color.Color) {
	var way pen
	way.path("M12 3.6L20 9.4L17 18.8")
	b.stroke(way.lines, at, 1.6, true, accent)
	b.fill(slices.Concat(disc(12, 3.6, 2.6), disc(20, 9.4, 2.6), disc(17, 18.8, 2.6)), at, accent)
	b.fill(slices.Concat(disc(7, 18.8, 2.2), disc(4, 9.4, 2.2)), at, ink)
}
