package preview

import (
	"bytes"
	"os"
	"testing"

	"quorumlab/protocols/enginetest/prereq"
)

// multilingualStudio returns a Studio with fallback fonts for Central European, Cyrillic and Greek text.
func multilingualStudio(t *testing.T) *Studio {
	t.Helper()
	prereq.Require(t, prereq.NodeModules)
	var fonts [][]byte
	for _, subset := range []string{"latin-ext", "cyrillic", "greek"} {
		data, err := os.ReadFile("../../../../web/node_modules/@fontsource-variable/source-serif-4/files/source-serif-4-" + subset + "-wght-normal.woff2")
		if err != nil {
			t.Fatal(err)
		}
		fonts = append(fonts, data)
	}
	s := studio(t, "text{font-size:20px}")
	if err := s.AddFonts(fonts, nil); err != nil {
		t.Fatal(err)
	}
	return s
}

func TestFallbackFontsHaveAGlyphForEachLetter(t *testing.T) {
	s := multilingualStudio(t)
	for _, text := range []string{"Łódź", "Выборы в Paxos", "Εκλογή ηγέτη"} {
		for _, f := range []*face{s.serif, s.sans, s.strong} {
			drawn := 0
			for _, run := range f.shape(text, 20) {
				for _, g := range run.Glyphs {
					if g.GlyphID != 0 { // 0 is the missing-glyph box
						drawn++
					}
				}
			}
			if want := len([]rune(text)); drawn != want {
				t.Errorf("%s: %d glyphs, want %d", text, drawn, want)
			}
		}
	}
}

func TestACardOmitsWhatItsFontsCannotDraw(t *testing.T) {
	s := multilingualStudio(t)
	labeled := func(label string) string {
		return `<div class="cluster"><svg width="99" height="99"><text y="50">` + label + `</text></svg></div>`
	}
	for _, c := range []struct{ given, drawn Card }{
		{Card{Over: "Lesson", Title: "Raft 领导者选举", Text: "Votes"}, Card{Title: "Lesson", Text: "Votes"}},
		{Card{Title: "Raft", Text: "בחירת מנהיג", Figure: labeled("節点")}, Card{Title: "Raft", Figure: labeled("")}},
		{Card{Title: "Why `acks=1` loses data", Text: "Set `acks`."}, Card{Title: "Why acks=1 loses data", Text: "Set acks."}},
		{Card{Title: "Raft \U0001f469\U0001f3fd\u200d\U0001f4bb", Text: "R + W ≥ N"}, Card{Title: "Raft", Text: "R + W >= N"}},
		{Card{Title: "Нови\u0306"}, Card{Title: "Новй"}},
	} {
		got, err := s.Draw(c.given)
		if err != nil {
			t.Fatal(err)
		}
		if want, err := s.Draw(c.drawn); err != nil || !bytes.Equal(got, want) {
			t.Errorf("%+v is not drawn as %+v (%v)", c.given, c.drawn, err)
		}
	}
}
