package preview

import (
	"bytes"
	"slices"
	"strings"
	"unicode"

	"github.com/go-text/typesetting/di"
	"github.com/go-text/typesetting/font"
	"github.com/go-text/typesetting/font/opentype"
	"github.com/go-text/typesetting/language"
	"github.com/go-text/typesetting/shaping"
	woff "github.com/tdewolff/font"
	"golang.org/x/image/math/fixed"
	"golang.org/x/text/unicode/norm"
)

// A face is a typeface at one weight, with fallbacks for the characters that it lacks.
type face struct {
	fonts  []*font.Face // in order of preference
	weight float32
	shaper shaping.HarfbuzzShaper
}

func parseFont(woff2 []byte) (*font.Font, error) {
	plain, err := woff.ToSFNT(woff2)
	if err != nil {
		return nil, err
	}
	f, err := font.ParseTTF(bytes.NewReader(plain))
	if err != nil {
		return nil, err
	}
	return f.Font, nil
}

// add appends fonts to the face's fallbacks.
func (f *face) add(fonts ...*font.Font) {
	for _, variable := range fonts {
		instance := font.NewFace(variable)
		instance.SetVariations([]font.Variation{{Tag: opentype.MustNewTag("wght"), Value: f.weight}})
		f.fonts = append(f.fonts, instance)
	}
}

// fontFor returns the first font that has a character, or nil.
func (f *face) fontFor(c rune) *font.Face {
	for _, candidate := range f.fonts {
		if _, ok := candidate.NominalGlyph(c); ok {
			return candidate
		}
	}
	return nil
}

// substitutes spell the symbols that the fonts lack and that a sentence can't do without.
var substitutes = map[rune]string{'→': "->", '←': "<-", '↔': "<->", '⇒': "=>", '≤': "<=", '≥': ">=", '≠': "!=", '≈': "~", '\u2010': "-", '\u2011': "-"}

// drawable returns text without Markdown's backticks, and without the emoji and invisible characters that the fonts lack. If they
// lack anything else it returns "", because the rest could mean something different.
func (f *face) drawable(text string) string {
	var kept strings.Builder
	for _, c := range norm.NFC.String(text) {
		switch {
		case c == '`':
		case unicode.IsSpace(c) && f.fontFor(c) == nil:
			kept.WriteByte(' ')
		case f.fontFor(c) != nil:
			kept.WriteRune(c)
		case substitutes[c] != "":
			kept.WriteString(substitutes[c])
		case !unicode.In(c, unicode.So, unicode.Sk, unicode.Me, unicode.Cf, unicode.Variation_Selector):
			return ""
		}
	}
	return kept.String()
}

// shape converts the drawable part of text to positioned glyphs, in runs of one font each.
func (f *face) shape(text string, size float64) (runs []shaping.Output) {
	for runes := []rune(f.drawable(text)); len(runes) > 0; {
		current := f.fontFor(runes[0])
		end := slices.IndexFunc(runes, func(c rune) bool { return f.fontFor(c) != current })
		if end < 0 {
			end = len(runes)
		}
		runs = append(runs, f.shaper.Shape(shaping.Input{
			Text: runes, RunEnd: end, Direction: di.DirectionLTR, Face: current, Size: fixed.Int26_6(size * 64), Script: scriptOf(runes[:end]), Language: "en",
		}))
		runes = runes[end:]
	}
	return runs
}

// scriptOf returns the script of the first letter in a run.
func scriptOf(run []rune) language.Script {
	if i := slices.IndexFunc(run, unicode.IsLetter); i >= 0 {
		return language.LookupScript(run[i])
	}
	return language.Latin
}
