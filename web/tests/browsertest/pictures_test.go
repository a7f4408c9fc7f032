package browsertest

import (
	"bytes"
	"encoding/base64"
	"encoding/xml"
	"errors"
	"image/png"
	"io"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// savePicture picks an entry of the Share menu, and returns the file.
func (p *tab) savePicture(label string) []byte {
	p.Helper()
	p.run(`window.saved = undefined; URL.createObjectURL = (create => blob => { window.lastBlob = blob; return create(blob) })(URL.createObjectURL);
		HTMLAnchorElement.prototype.click = () => { const reader = new FileReader(); reader.onload = () => { saved = reader.result.split(',')[1] }; reader.readAsDataURL(lastBlob) }`)
	p.openShare()
	p.pickShare(label)
	p.until(label+" is saved", `saved`)
	p.press(kb.Escape)
	file, err := base64.StdEncoding.DecodeString(get[string](p, `saved`))
	if err != nil {
		p.Fatal(err)
	}
	return file
}

// portableTexts checks that a file is well-formed SVG that needs neither the page nor a browser, and returns its texts by element name.
func portableTexts(t *testing.T, file []byte) map[string][]string {
	t.Helper()
	elements := strings.Fields("svg title style defs clipPath g rect circle ellipse line path text tspan")
	browserOnly := strings.Fields("class style href paint-order dominant-baseline pathLength")
	color := regexp.MustCompile(`^(none|#[0-9a-f]{6})$`)
	texts, within := map[string][]string{}, ""
	for d := xml.NewDecoder(bytes.NewReader(file)); ; {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			return texts
		} else if err != nil {
			t.Fatal(err)
		}
		switch e := token.(type) {
		case xml.StartElement:
			if within = e.Name.Local; !slices.Contains(elements, within) {
				t.Fatalf("the SVG has a %s element", within)
			}
			for _, a := range e.Attr {
				if name := a.Name.Local; slices.Contains(browserOnly, name) || (name == "fill" || name == "stroke") && !color.MatchString(a.Value) {
					t.Fatalf("the SVG has a %s with %s=%q", within, name, a.Value)
				}
			}
		case xml.CharData:
			texts[within] = append(texts[within], string(e))
		case xml.EndElement:
			within = ""
		}
	}
}

func TestDiagramsAreSavedAsStandalonePictures(t *testing.T) {
	t.Parallel()
	p := figure(t, "/play/raft/three-regions?at=500ms", sight{width: 1440, height: 900, theme: "dark"})
	p.run(shareHelpers)
	p.until("the regions are drawn", `$('.region')`)
	stage := p.savePicture("Cluster picture as SVG")
	texts := portableTexts(t, stage)
	if !slices.Contains(texts["text"], "leader") || !slices.Contains(texts["text"], "asia") {
		t.Errorf("the stage's texts are %q, want the leader and the regions", texts["text"])
	}
	if !strings.Contains(strings.Join(texts["style"], ""), "src:url(data:font/woff2;base64,d09GMg") {
		t.Error("the SVG has no embedded font")
	}

	p.run(`lab.figure.choose({kind: 'node', id: 'asia'}); lab.figure.point({kind: 'node', id: 'n1'})`)
	p.until("a region is selected", `$('.region.chosen')`)
	if !bytes.Equal(p.savePicture("Cluster picture as SVG"), stage) {
		t.Error("the selection changes the picture")
	}
	p.until("the page shows the selection again", `$('.region.chosen')`)

	picture, err := png.Decode(bytes.NewReader(p.savePicture("Cluster picture as PNG")))
	if err != nil {
		t.Fatal(err)
	}
	onScreen := get[[2]int](p, `(svg => [svg.clientWidth, svg.clientHeight])($('.cluster svg'))`)
	if size := picture.Bounds().Size(); size.X < 2*onScreen[0] || size.Y < 2*onScreen[1] {
		t.Errorf("the PNG's size is %v, want at least twice %v", size, onScreen)
	}
	if r, g, b, a := picture.At(0, 0).RGBA(); a != 0xffff || max(r, g, b) > 0x2000 {
		t.Errorf("the PNG's background is %v, want the dark theme's", picture.At(0, 0))
	}

	// This run is never drawn in the space-time diagram on the page.
	const program = "class Node:\n    def __init__(self):\n        self.status = '<b>&]]>'\n====\n# Title: </title> & \"co\" \x01\uffff\ncluster script nodes=7\nrun 1s\n"
	p.run(`lab.toggleExpertTools()`)
	p.until("the space-time diagram is closed", `!$('.st').clientWidth`)
	p.run(`await lab.figure.opener.reopen(` + text(program) + `)`)
	p.until("the program's status is drawn", `$('.cluster svg').textContent.includes('<b>')`)
	texts = portableTexts(t, p.savePicture("Cluster picture as SVG"))
	if !slices.Contains(texts["text"], "<b>&]]>") {
		t.Errorf("the program's texts are %q, want its status", texts["text"])
	}
	texts = portableTexts(t, p.savePicture("Space-time diagram as SVG"))
	if !slices.Contains(texts["text"], "n7") {
		t.Errorf("the closed diagram's texts are %q, want a row for n7", texts["text"])
	}
	if got := strings.Join(texts["title"], ""); !strings.HasPrefix(got, "</title> & \"co\" \u2401\ufffd: space-time diagram at ") {
		t.Errorf("the title is %q, want the scenario's, with symbols for the characters that XML forbids", got)
	}
}
