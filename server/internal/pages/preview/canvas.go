package preview

import (
	"bytes"
	"image"
	"image/color"
	"image/draw"
	"image/png"
	"math"

	"github.com/golang/freetype/raster"
	"golang.org/x/image/math/fixed"
)

// A canvas is the image that a card is drawn on.
type canvas struct {
	pixels     *image.RGBA
	rasterizer *raster.Rasterizer
}

func newCanvas(paper color.Color) *canvas {
	b := &canvas{image.NewRGBA(image.Rect(0, 0, Width, Height)), raster.NewRasterizer(Width, Height)}
	b.rasterizer.UseNonZeroWinding = true
	draw.Draw(b.pixels, b.pixels.Bounds(), image.NewUniform(paper), image.Point{}, draw.Src)
	return b
}

// A matrix is a 2D affine transform, with the six coefficients of SVG's matrix().
type matrix struct{ a, b, c, d, e, f float64 }

var identity = matrix{a: 1, d: 1}

func (p matrix) then(q matrix) matrix {
	return matrix{
		q.a*p.a + q.c*p.b, q.b*p.a + q.d*p.b,
		q.a*p.c + q.c*p.d, q.b*p.c + q.d*p.d,
		q.a*p.e + q.c*p.f + q.e, q.b*p.e + q.d*p.f + q.f,
	}
}

func translation(x, y, scale float64) matrix { return matrix{a: scale, d: scale, e: x, f: y} }

func rotation(degrees float64) matrix {
	sin, cos := math.Sincos(degrees * math.Pi / 180)
	return matrix{a: cos, b: sin, c: -sin, d: cos}
}

func (p matrix) scale() float64 { return math.Sqrt(math.Abs(p.a*p.d - p.b*p.c)) }

func (p matrix) of(q point) fixed.Point26_6 {
	return fixed.Point26_6{X: fixed.Int26_6(64 * (p.a*q.x + p.c*q.y + p.e)), Y: fixed.Int26_6(64 * (p.b*q.x + p.d*q.y + p.f))}
}

func (p matrix) path(l line) (path raster.Path) {
	path.Start(p.of(l.points[0]))
	for _, to := range l.points[1:] {
		path.Add1(p.of(to))
	}
	if l.closed {
		path.Add1(p.of(l.points[0]))
	}
	return path
}

func (b *canvas) fill(lines []line, at matrix, ink color.Color) {
	for _, l := range lines {
		if len(l.points) > 1 {
			l.closed = true
			b.rasterizer.AddPath(at.path(l))
		}
	}
	b.paint(ink)
}

// stroke draws lines with round or butt caps.
func (b *canvas) stroke(lines []line, at matrix, width float64, round bool, ink color.Color) {
	end := raster.ButtCapper
	if round {
		end = raster.RoundCapper
	}
	for _, l := range lines {
		if len(l.points) < 2 {
			continue
		}
		if l.closed { // round caps match the round joins at the other corners
			end = raster.RoundCapper
		}
		raster.Stroke(b.rasterizer, at.path(l), fixed.Int26_6(64*width*at.scale()), end, raster.RoundJoiner)
	}
	b.paint(ink)
}

func (b *canvas) paint(ink color.Color) {
	painter := raster.NewRGBAPainter(b.pixels)
	painter.SetColor(ink)
	b.rasterizer.Rasterize(painter)
	b.rasterizer.Clear()
}

func (b *canvas) png() ([]byte, error) {
	var out bytes.Buffer
	err := png.Encode(&out, b.pixels)
	return out.Bytes(), err
}
