package preview

import (
	"bytes"
	"image"
	"image/color"
	"image/png"
	"os"
	"strings"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
)

// studio returns a Studio with the site's fonts, a minimal palette and the given styles.
func studio(t *testing.T, styles string) *Studio {
	t.Helper()
	prereq.Require(t, prereq.NodeModules)
	read := func(family, file string) []byte {
		data, err := os.ReadFile("../../../../web/node_modules/@fontsource-variable/" + family + "/files/" + file)
		if err != nil {
			t.Fatal(err)
		}
		return data
	}
	s, err := New([]byte(`:root,:host{--ql-paper: #fff;--ql-ink: #000;--ql-ink2: #000;--ql-edge: #000;--ql-accent: #00f}`+styles),
		read("source-serif-4", "source-serif-4-latin-wght-normal.woff2"), read("atkinson-hyperlegible-next", "atkinson-hyperlegible-next-latin-wght-normal.woff2"))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func render(t *testing.T, s *Studio, c Card) image.Image {
	t.Helper()
	data, err := s.Draw(c)
	if err != nil {
		t.Fatal(err)
	}
	picture, err := png.Decode(bytes.NewReader(data))
	if err != nil {
		t.Fatal(err)
	}
	if got := picture.Bounds().Size(); got != image.Pt(Width, Height) {
		t.Errorf("the image is %v px", got)
	}
	return picture
}

// inked counts the pixels in part of an image that differ from the background.
func inked(p image.Image, part image.Rectangle) (n int) {
	for y := part.Min.Y; y < part.Max.Y; y++ {
		for x := part.Min.X; x < part.Max.X; x++ {
			if r, g, b, _ := p.At(x, y).RGBA(); r+g+b < 3*0xffff {
				n++
			}
		}
	}
	return n
}

const cluster = `<div class="lab"><figure class="cluster"><svg class="ql-fig broad" width="9" height="9"></svg><svg class="ql-fig slim" width="100" height="100">
	<g class="n"><path class="s" d="M30 50a20 20 0 1 0 40 0a20 20 0 1 0 -40 0Z"/><g transform="translate(10 10)"><rect class="gone" x="0" y="0" width="90" height="5"/></g></g></svg></figure></div>`

func TestAClusterIsDrawnInTheStyleSheetsColors(t *testing.T) {
	s := studio(t, `.n{--tone: #f00}.n .s{fill:color-mix(in oklab,var(--tone) 50%,#fff);stroke:var(--tone);stroke-width:4px}.gone{display:none}@media print{.n .s{fill:#0f0}}`)
	p := render(t, s, Card{Title: "x", Figure: cluster})
	middle, rim := image.Pt(figureX+(figureTo-figureX)/2, Height/2+4), 20*(Height-80)/100
	for at, want := range map[image.Point]color.RGBA{
		middle:                         {255, 127, 127, 255},
		middle.Add(image.Pt(0, rim)):   {255, 0, 0, 255},
		middle.Add(image.Pt(rim, 0)):   {255, 0, 0, 255},
		middle.Add(image.Pt(2*rim, 0)): {255, 255, 255, 255},
		middle.Sub(image.Pt(0, 2*rim)): {255, 255, 255, 255}, // display:none
	} {
		if got := color.RGBAModel.Convert(p.At(at.X, at.Y)); got != want {
			t.Errorf("at %v: %v, want %v", at, got, want)
		}
	}
}

func TestTextStaysInItsColumn(t *testing.T) {
	s := studio(t, "")
	long := strings.Repeat("Nothing that was acknowledged is lost. ", 20)
	inColumn(t, render(t, s, Card{Over: long, Title: "What an acknowledgement is worth to somebody who was told so", Text: long, Figure: small}))
	word := strings.Repeat("acknowledgement", 9)
	inColumn(t, render(t, s, Card{Over: word, Title: word, Text: strings.Repeat(word+" ", 20), Figure: small}))
}

const small = `<div class="cluster"><svg class="slim" width="9" height="9"></svg></div>`

func inColumn(t *testing.T, p image.Image) {
	t.Helper()
	if n := inked(p, image.Rect(margin, overTitle-30, margin+column, Height)); n < 10_000 {
		t.Errorf("only %d pixels of text", n)
	}
	for name, beside := range map[string]image.Rectangle{"right of it": image.Rect(margin+column+4, 10, Width, Height), "left of it": image.Rect(0, 110, margin-4, Height), "below it": image.Rect(0, Height-12, Width, Height)} {
		if n := inked(p, beside); n > 0 {
			t.Errorf("%d pixels are %s", n, name)
		}
	}
}

func TestAPageWithoutAFigureShowsTheLogo(t *testing.T) {
	if n := inked(render(t, studio(t, ""), Card{Title: "Lessons"}), image.Rect(figureX, 20, Width, Height)); n < 5000 {
		t.Errorf("only %d pixels beside the text", n)
	}
}

func TestAStagesShapesAndStylesAreDrawn(t *testing.T) {
	// :where() adds no specificity, so .e1 wins.
	s := studio(t, `.sign{fill:#f00}.sign:where(.is-double){fill:#00f}.e1{fill:#0f0}`)
	p := render(t, s, Card{Title: "x", Figure: `<div class="cluster"><svg width="108" height="110"><g class="sg" transform="translate(0 10) scale(.5)">
		<g transform="translate(20 0)"><rect class="sign is-double" width="40" height="40" rx="20"/></g>
		<rect class="sign is-double e1" x="100" width="40" height="40"/>
		<path class="sign" d="M20 100a40 10 0 1 0 80 0a40 10 0 1 0 -80 0Z"/>
		<path class="sign" d="M120 160q0-40 40-40t40 40Z"/></g></svg></div>`})
	red, green, blue, white := color.RGBA{255, 0, 0, 255}, color.RGBA{0, 255, 0, 255}, color.RGBA{0, 0, 255, 255}, color.RGBA{255, 255, 255, 255}
	for _, c := range []struct {
		what string
		x, y float64 // inside the group
		want color.RGBA
	}{
		{"the middle of a rounded box", 40, 20, blue}, {"its corner", 22, 2, white}, {"a box with a later rule", 120, 20, green},
		{"the end of an ellipse", 94, 100, red}, {"above the ellipse", 60, 84, white}, {"the second half of a smooth curve", 185, 135, red},
	} {
		if got := color.RGBAModel.Convert(p.At(figureX+int(2.5*c.x), 44+50+int(2.5*c.y))); got != c.want {
			t.Errorf("%s: %v, want %v", c.what, got, c.want)
		}
	}
}

func TestAStageThatIsTooLargeBesideTheTextTakesTheFullWidth(t *testing.T) {
	p := render(t, studio(t, ""), Card{Title: "x", Figure: `<div class="cluster"><svg width="1120" height="400"><g class="sg"><rect width="1120" height="400"/></g></svg>
		<svg width="328" height="1200"><g class="sg"></g></svg></div>`})
	if row := image.Rect(44, Height/2, Width-44, Height/2+1); inked(p, row) != row.Dx() {
		t.Errorf("the stage covers %d of %d px", inked(p, row), row.Dx())
	}
}
