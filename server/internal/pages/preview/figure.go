package preview

import (
	"cmp"
	"image/color"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/andybalholm/cascadia"
	"golang.org/x/net/html"
)

var (
	drawingSelector = cascadia.MustCompile(".cluster > svg, .cluster .field > svg")
	stageSelector   = cascadia.MustCompile(".sg")
)

// A drawing is an svg element and its size.
type drawing struct {
	svg           *html.Node
	width, height float64
}

// An area is a rectangle on the card.
type area struct{ x, y, width, height float64 }

var (
	besideText = area{figureX, 44, figureTo - figureX, Height - 80}
	belowTitle = area{40, 130, Width - 80, Height - 150}
)

func (d drawing) scaleIn(a area) float64 { return min(a.width/d.width, a.height/d.height) }

// minScale is the scale below which a stage's text is too small to read, so that it needs the card's full width.
const minScale = 0.7

// drawingIn returns the cluster in a figure's markup, and the area for it. Of circles it takes the phone's layout, which is square and has
// larger text. Of a stage it takes the layout that is drawn largest.
func drawingIn(markup string) (drawing, area) {
	page, err := html.Parse(strings.NewReader(markup))
	if err != nil {
		return drawing{}, besideText
	}
	var layouts []drawing // the phone's is last
	for _, svg := range cascadia.QueryAll(page, drawingSelector) {
		if d := (drawing{svg, number(attribute(svg, "width")), number(attribute(svg, "height"))}); d.width > 0 && d.height > 0 {
			layouts = append(layouts, d)
		}
	}
	if len(layouts) == 0 {
		return drawing{}, besideText
	}
	if cascadia.Query(page, stageSelector) == nil {
		return layouts[len(layouts)-1], besideText
	}
	largest := func(in area) drawing {
		return slices.MaxFunc(layouts, func(a, b drawing) int { return cmp.Compare(a.scaleIn(in), b.scaleIn(in)) })
	}
	beside, below := largest(besideText), largest(belowTitle)
	if scale := beside.scaleIn(besideText); scale < minScale && below.scaleIn(belowTitle) > scale {
		return below, belowTitle
	}
	return beside, besideText
}

// figure draws a cluster in the middle of an area.
func (s *Studio) figure(b *canvas, d drawing, in area) {
	var style map[string]string
	for _, e := range ancestors(d.svg) {
		style = s.styles.style(e, style)
	}
	scale := d.scaleIn(in)
	at := translation(in.x+(in.width-d.width*scale)/2, in.y+(in.height-d.height*scale)/2, scale)
	for e := range d.svg.ChildNodes() {
		s.draw(b, e, at, style, 1)
	}
}

// ancestors returns e and the elements that contain it, outermost first.
func ancestors(e *html.Node) []*html.Node {
	if e == nil || e.Type != html.ElementNode {
		return nil
	}
	return append(ancestors(e.Parent), e)
}

// draw draws an SVG element and its children, given its parent's transform, style and opacity.
func (s *Studio) draw(b *canvas, e *html.Node, at matrix, inherited map[string]string, opacity float64) {
	// Only timer tracks have a pathLength, and a still image omits them.
	if e.Type != html.ElementNode || attribute(e, "pathLength") != "" {
		return
	}
	style := s.styles.style(e, inherited)
	if style["display"] == "none" || style["visibility"] == "hidden" {
		return
	}
	if o := style["opacity"]; o != "" {
		opacity *= number(o)
	}
	at = parseTransform(attribute(e, "transform")).then(at)
	if e.Data == "text" {
		s.drawText(b, e, at, style, opacity)
		return
	}
	if shape := shapeOf(e); shape != nil {
		paint(b, shape, at, style, opacity)
	}
	for child := range e.ChildNodes() {
		s.draw(b, child, at, style, opacity)
	}
}

// shapeOf returns an element's own geometry, without its children.
func shapeOf(e *html.Node) []line {
	of := func(name string) float64 { return number(attribute(e, name)) }
	var p pen
	switch e.Data {
	case "path":
		p.path(attribute(e, "d"))
	case "line":
		p.move(point{of("x1"), of("y1")})
		p.draw(point{of("x2"), of("y2")})
	case "circle":
		return disc(of("cx"), of("cy"), of("r"))
	case "rect":
		return roundedBox(of("x"), of("y"), of("width"), of("height"), of("rx"))
	}
	return p.lines
}

func disc(x, y, r float64) []line {
	var p pen
	p.move(point{x - r, y})
	p.arc(r, false, true, point{x + r, y})
	p.arc(r, false, true, point{x - r, y})
	p.close()
	return p.lines
}

func box(x, y, width, height float64) []line {
	return []line{{[]point{{x, y}, {x + width, y}, {x + width, y + height}, {x, y + height}}, true}}
}

func roundedBox(x, y, width, height, r float64) []line {
	if r = min(r, width/2, height/2); r <= 0 {
		return box(x, y, width, height)
	}
	var p pen
	p.move(point{x + r, y})
	for _, corner := range [][2]point{
		{{x + width - r, y}, {x + width, y + r}}, {{x + width, y + height - r}, {x + width - r, y + height}},
		{{x + r, y + height}, {x, y + height - r}}, {{x, y + r}, {x + r, y}},
	} {
		p.draw(corner[0])
		p.arc(r, false, true, corner[1])
	}
	p.close()
	return p.lines
}

// paint fills a shape, then strokes it.
func paint(b *canvas, shape []line, at matrix, style map[string]string, opacity float64) {
	fill := style["fill"]
	if fill == "" {
		fill = "#000" // SVG's default
	}
	if ink := parseColor(fill, style); ink != nil {
		b.fill(shape, at, withOpacity(ink, opacity))
	}
	if ink := parseColor(style["stroke"], style); ink != nil {
		outline(b, shape, at, style, withOpacity(ink, opacity))
	}
}

func outline(b *canvas, shape []line, at matrix, style map[string]string, ink color.Color) {
	width := 1.0
	if w := style["stroke-width"]; w != "" {
		width = number(w)
	}
	var pattern []float64
	for _, n := range strings.FieldsFunc(style["stroke-dasharray"], func(r rune) bool { return r == ' ' || r == ',' }) {
		pattern = append(pattern, number(n))
	}
	b.stroke(dashed(shape, pattern), at, width, style["stroke-linecap"] == "round", ink)
}

// drawText draws a text element, honoring text-anchor.
func (s *Studio) drawText(b *canvas, e *html.Node, at matrix, style map[string]string, opacity float64) {
	type run struct {
		text  string
		style map[string]string
		face  *face
		size  float64
	}
	var runs []run
	width := 0.0
	add := func(text string, style map[string]string) {
		r := run{text, style, s.sans, number(resolve(style["font-size"], style))}
		if number(style["font-weight"]) > 500 {
			r.face = s.strong
		}
		runs = append(runs, r)
		width += r.face.width(text, r.size)
	}
	for child := range e.ChildNodes() {
		if child.Type == html.TextNode {
			add(child.Data, style)
		} else if child.FirstChild != nil {
			add(child.FirstChild.Data, s.styles.style(child, style))
		}
	}
	x, y := number(attribute(e, "x")), number(attribute(e, "y"))
	switch style["text-anchor"] {
	case "middle":
		x -= width / 2
	case "end":
		x -= width
	}
	for _, r := range runs {
		base := y
		if style["dominant-baseline"] == "central" {
			base += r.face.middle(r.size)
		}
		shape := r.face.outline(r.text, x, base, r.size)
		if halo := parseColor(r.style["stroke"], r.style); halo != nil { // drawn first, so that it lies under the text
			outline(b, shape, at, r.style, halo)
		}
		if ink := parseColor(r.style["fill"], r.style); ink != nil {
			b.fill(shape, at, withOpacity(ink, opacity))
		}
		x += r.face.width(r.text, r.size)
	}
}

var transform = regexp.MustCompile(`(translate|rotate|scale)\(([^)]*)\)`)

// parseTransform parses an SVG transform attribute.
func parseTransform(text string) matrix {
	at := identity
	for _, m := range transform.FindAllStringSubmatch(text, -1) {
		v := [2]float64{}
		for i, n := range strings.FieldsFunc(m[2], func(r rune) bool { return r == ' ' || r == ',' }) {
			if i < len(v) {
				v[i] = number(n)
			}
		}
		switch m[1] {
		case "translate":
			at = translation(v[0], v[1], 1).then(at)
		case "rotate":
			at = rotation(v[0]).then(at)
		case "scale":
			at = translation(0, 0, v[0]).then(at)
		}
	}
	return at
}

func attribute(e *html.Node, name string) string {
	for _, a := range e.Attr {
		if strings.EqualFold(a.Key, name) {
			return a.Val
		}
	}
	return ""
}

// number parses a CSS or SVG number. It returns 0 for anything else.
func number(text string) float64 {
	n, err := strconv.ParseFloat(strings.TrimSuffix(text, "px"), 64)
	if err != nil {
		return 0
	}
	return n
}
