package qr

import (
	"encoding/xml"
	"image"
	"image/color"
	"image/draw"
	"regexp"
	"strconv"
	"testing"

	qrcode "github.com/piglig/go-qr"
)

// photo is the picture as a camera gets it: its path, filled in.
func photo(t *testing.T, svg []byte) image.Image {
	t.Helper()
	var drawn struct {
		ViewBox string `xml:"viewBox,attr"`
		Paths   []struct {
			D    string `xml:"d,attr"`
			Fill string `xml:"fill,attr"`
		} `xml:"path"`
	}
	if err := xml.Unmarshal(svg, &drawn); err != nil {
		t.Fatal(err)
	}
	number := func(s string) int {
		n, err := strconv.Atoi(s)
		if err != nil {
			t.Fatal(err)
		}
		return n
	}
	const scale = 6
	side := number(regexp.MustCompile(`^0 0 (\d+) `).FindStringSubmatch(drawn.ViewBox)[1])
	shot := image.NewRGBA(image.Rect(0, 0, side*scale, side*scale))
	draw.Draw(shot, shot.Bounds(), image.NewUniform(color.Gray{Y: 90}), image.Point{}, draw.Src) // a dark page behind it
	for _, p := range drawn.Paths {
		ink := image.NewUniform(color.Black)
		if p.Fill == "#fff" {
			ink = image.NewUniform(color.White)
		}
		for _, m := range regexp.MustCompile(`M(\d+) (\d+)h(\d+)v(\d+)`).FindAllStringSubmatch(p.D, -1) {
			x, y, w, h := number(m[1]), number(m[2]), number(m[3]), number(m[4])
			draw.Draw(shot, image.Rect(x*scale, y*scale, (x+w)*scale, (y+h)*scale), ink, image.Point{}, draw.Src)
		}
	}
	return shot
}

func TestAReaderFindsTheAddressInThePicture(t *testing.T) {
	for _, address := range []string{
		"https://quorumlab.example/room/KHD472M",
		"http://192.168.178.121:8080/room/KHD472M",
		"http://a-rather-long-name.of-a-school-in-some-town.example:8443/room/KHD472M",
	} {
		svg, err := SVG(address)
		if err != nil {
			t.Fatal(err)
		}
		if got, err := qrcode.Decode(photo(t, svg)); err != nil || got != address {
			t.Errorf("%s: got %q, %v", address, got, err)
		}
	}
}

func TestATextThatNoPictureHoldsIsAnError(t *testing.T) {
	if _, err := SVG(string(make([]byte, 4000))); err == nil {
		t.Error("expected an error")
	}
}
