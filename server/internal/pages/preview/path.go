package preview

import (
	"math"
	"regexp"
	"strconv"
)

type point struct{ x, y float64 }

// A line is a polyline. Curves are flattened into short segments.
type line struct {
	points []point
	closed bool
}

// A pen draws lines.
type pen struct {
	lines []line
	at    point
	// mirrored is the control point with which a smooth quadratic curve continues the last one.
	mirrored point
}

func (p *pen) move(to point) {
	p.lines = append(p.lines, line{points: []point{to}})
	p.at = to
}

func (p *pen) draw(to point) {
	if len(p.lines) == 0 || p.lines[len(p.lines)-1].closed {
		p.move(p.at)
	}
	last := &p.lines[len(p.lines)-1]
	last.points = append(last.points, to)
	p.at = to
}

func (p *pen) close() {
	if len(p.lines) > 0 {
		last := &p.lines[len(p.lines)-1]
		last.closed, p.at = true, last.points[0]
	}
}

// curveSegments is the number of segments per curve, enough for a curve as large as the card.
const curveSegments = 24

func (p *pen) curve(by func(t float64) point) {
	for i := 1; i <= curveSegments; i++ {
		p.draw(by(float64(i) / curveSegments))
	}
}

func (p *pen) quad(a, to point) {
	from := p.at
	p.mirrored = point{2*to.x - a.x, 2*to.y - a.y}
	p.curve(func(t float64) point {
		u := 1 - t
		return point{u*u*from.x + 2*u*t*a.x + t*t*to.x, u*u*from.y + 2*u*t*a.y + t*t*to.y}
	})
}

func (p *pen) cube(a, b, to point) {
	from := p.at
	p.curve(func(t float64) point {
		u := 1 - t
		w, x, y, z := u*u*u, 3*u*u*t, 3*u*t*t, t*t*t
		return point{w*from.x + x*a.x + y*b.x + z*to.x, w*from.y + x*a.y + y*b.y + z*to.y}
	})
}

// arc draws a circular arc. long and clockwise are SVG's large-arc and sweep flags.
func (p *pen) arc(r float64, long, clockwise bool, to point) {
	from := p.at
	dx, dy := to.x-from.x, to.y-from.y
	apart := math.Hypot(dx, dy)
	if apart == 0 || r == 0 {
		return
	}
	r = max(r, apart/2)
	// The center lies on the perpendicular bisector of the chord.
	aside := math.Sqrt(r*r-apart*apart/4) / apart
	if long == clockwise {
		aside = -aside
	}
	center := point{(from.x+to.x)/2 - dy*aside, (from.y+to.y)/2 + dx*aside}
	begin := math.Atan2(from.y-center.y, from.x-center.x)
	turn := math.Atan2(to.y-center.y, to.x-center.x) - begin
	if clockwise && turn < 0 {
		turn += 2 * math.Pi
	} else if !clockwise && turn > 0 {
		turn -= 2 * math.Pi
	}
	p.curve(func(t float64) point {
		return point{center.x + r*math.Cos(begin+t*turn), center.y + r*math.Sin(begin+t*turn)}
	})
	p.at = to
}

// ellipticalArc draws an arc of an ellipse whose axes are horizontal and vertical, by stretching a circular one.
func (p *pen) ellipticalArc(rx, ry float64, long, clockwise bool, to point) {
	if rx == 0 || ry == 0 {
		return
	}
	stretch, circle := ry/rx, pen{}
	circle.move(point{p.at.x, p.at.y / stretch})
	circle.arc(rx, long, clockwise, point{to.x, to.y / stretch})
	for _, q := range circle.lines[0].points[1:] {
		p.draw(point{q.x, q.y * stretch})
	}
	p.at = to
}

var pathToken = regexp.MustCompile(`[A-Za-z]|[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?`)

// argCount is the number of arguments of each path command.
var argCount = map[byte]int{'M': 2, 'L': 2, 'H': 1, 'V': 1, 'Q': 4, 'T': 2, 'C': 6, 'A': 7, 'Z': 0}

// path draws the subset of SVG path data that the player emits: no rotated ellipses and no shorthand cubic curves.
func (p *pen) path(data string) {
	words := pathToken.FindAllString(data, -1)
	for len(words) > 0 {
		command := words[0][0]
		upper := command &^ 0x20
		n, known := argCount[upper]
		if !known {
			return
		}
		words = words[1:]
		for {
			if len(words) < n {
				return
			}
			var v [7]float64
			for i := range n {
				v[i], _ = strconv.ParseFloat(words[i], 64)
			}
			words = words[n:]
			p.command(upper, command != upper, v)
			if n == 0 || len(words) == 0 || argCount[words[0][0]&^0x20] > 0 || words[0][0]&^0x20 == 'Z' {
				break
			}
			if upper == 'M' { // further coordinates after a moveto are implicit linetos
				upper = 'L'
			}
		}
	}
}

func (p *pen) command(command byte, relative bool, v [7]float64) {
	var from point
	if relative {
		from = p.at
	}
	to := func(i int) point { return point{from.x + v[i], from.y + v[i+1]} }
	switch command {
	case 'M':
		p.move(to(0))
	case 'L':
		p.draw(to(0))
	case 'H':
		p.draw(point{from.x + v[0], p.at.y})
	case 'V':
		p.draw(point{p.at.x, from.y + v[0]})
	case 'Q':
		p.quad(to(0), to(2))
	case 'T':
		p.quad(p.mirrored, to(0))
	case 'C':
		p.cube(to(0), to(2), to(4))
	case 'A':
		p.ellipticalArc(v[0], v[1], v[3] != 0, v[4] != 0, to(5))
	case 'Z':
		p.close()
	}
}

// dashed splits lines into dashes according to a stroke-dasharray pattern.
func dashed(lines []line, pattern []float64) []line {
	all := 0.0
	for _, n := range pattern {
		all += n
	}
	if all <= 0 {
		return lines
	}
	var cut pen
	for _, l := range lines {
		points := l.points
		if l.closed {
			points = append(points[:len(points):len(points)], points[0])
		}
		i, left := 0, pattern[0]
		cut.move(points[0])
		for _, to := range points[1:] {
			for {
				from := cut.at
				long := math.Hypot(to.x-from.x, to.y-from.y)
				if long <= left {
					left -= long
					step(&cut, to, i%2 == 0)
					break
				}
				step(&cut, point{from.x + (to.x-from.x)*left/long, from.y + (to.y-from.y)*left/long}, i%2 == 0)
				i++
				left = pattern[i%len(pattern)]
				if left == 0 && i%2 == 0 { // a dot needs a nonzero length to be drawn
					cut.draw(point{cut.at.x + 0.01, cut.at.y})
				}
				if i%2 == 0 {
					cut.move(cut.at)
				}
			}
		}
	}
	return cut.lines
}

func step(cut *pen, to point, drawn bool) {
	if drawn {
		cut.draw(to)
	} else {
		cut.at = to
	}
}
