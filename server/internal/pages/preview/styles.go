package preview

import (
	"bytes"
	"cmp"
	"image/color"
	"io"
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"github.com/andybalholm/cascadia"
	"github.com/tdewolff/parse/v2"
	"github.com/tdewolff/parse/v2/css"
	"golang.org/x/net/html"
)

// A styleSheet holds the CSS rules outside any at-rule, which give the light theme without optional browser features.
type styleSheet struct{ rules []rule }

type rule struct {
	of          cascadia.Sel
	specificity cascadia.Specificity
	declare     map[string]string
}

// simpleWhere matches :where() around classes, which cascadia does not support. The classes must match, but add no specificity.
var simpleWhere = regexp.MustCompile(`:where\(((?:\.[\w-]+)+)\)`)

// parseStyleSheet parses CSS, skipping selectors that cascadia does not support.
func parseStyleSheet(sheet []byte) *styleSheet {
	s := &styleSheet{}
	p := css.NewParser(parse.NewInput(bytes.NewReader(sheet)), false)
	var selectors []string
	declared := make(map[string]string)
	for depth := 0; ; {
		kind, _, data := p.Next()
		switch kind {
		case css.ErrorGrammar:
			if p.Err() == io.EOF {
				// The sort is stable because later rules win at equal specificity.
				slices.SortStableFunc(s.rules, func(a, b rule) int {
					return cmp.Or(cmp.Compare(a.specificity[0], b.specificity[0]), cmp.Compare(a.specificity[1], b.specificity[1]), cmp.Compare(a.specificity[2], b.specificity[2]))
				})
				return s
			}
		case css.BeginAtRuleGrammar:
			depth++
		case css.EndAtRuleGrammar:
			depth--
		case css.BeginRulesetGrammar:
			selectors, declared = splitSelectors(joinTokens(p.Values())), make(map[string]string)
		case css.DeclarationGrammar, css.CustomPropertyGrammar:
			declared[string(data)] = strings.TrimSpace(joinTokens(p.Values()))
		case css.EndRulesetGrammar:
			for _, text := range selectors {
				of, err := cascadia.Parse(simpleWhere.ReplaceAllString(text, "$1"))
				weighed, weighErr := cascadia.Parse(simpleWhere.ReplaceAllString(text, ""))
				if err == nil && weighErr == nil && depth == 0 {
					s.rules = append(s.rules, rule{of, weighed.Specificity(), declared})
				}
			}
		}
	}
}

// splitSelectors splits a selector list at its top-level commas.
func splitSelectors(list string) (selectors []string) {
	begin, depth := 0, 0
	for i, c := range list + "," {
		switch c {
		case '(':
			depth++
		case ')':
			depth--
		case ',':
			if depth == 0 {
				selectors, begin = append(selectors, list[begin:i]), i+1
			}
		}
	}
	return selectors
}

func joinTokens(tokens []css.Token) string {
	var text strings.Builder
	for _, t := range tokens {
		text.Write(t.Data)
	}
	return text.String()
}

// named returns the color of a custom property on the root element.
func (s *styleSheet) named(name string) color.Color {
	root := &html.Node{Type: html.ElementNode, Data: "html"}
	document := &html.Node{Type: html.DocumentNode}
	document.AppendChild(root)
	return parseColor("var("+name+")", s.style(root, nil))
}

// notInherited lists the properties that an element does not inherit.
var notInherited = []string{"opacity", "display", "visibility", "dominant-baseline", "paint-order"}

// style returns an element's computed style, given its parent's.
func (s *styleSheet) style(e *html.Node, inherited map[string]string) map[string]string {
	style := maps.Clone(inherited)
	if style == nil {
		style = make(map[string]string)
	}
	for _, name := range notInherited {
		delete(style, name)
	}
	for _, a := range e.Attr {
		style[a.Key] = a.Val
	}
	for _, r := range s.rules {
		if r.of.Match(e) {
			maps.Copy(style, r.declare)
		}
	}
	return style
}

var (
	variable = regexp.MustCompile(`var\((--[\w-]+)(?:,\s*((?:[^()]|\([^()]*\))*))?\)`)
	mix      = regexp.MustCompile(`color-mix\(in oklab,\s*(#\w+) (\d+)%,\s*(#\w+)\)`)
	hex      = regexp.MustCompile(`^#(?:[0-9a-f]{3}|[0-9a-f]{6})$`)
)

// resolve substitutes the var() references in a value.
func resolve(value string, style map[string]string) string {
	for range 8 { // a variable may refer to another
		if !strings.Contains(value, "var(") {
			break
		}
		value = variable.ReplaceAllStringFunc(value, func(v string) string {
			m := variable.FindStringSubmatch(v)
			return strings.TrimSpace(cmp.Or(style[m[1]], m[2]))
		})
	}
	return value
}

// parseColor parses a hex color or a color-mix() after resolving variables. It returns nil for anything else.
func parseColor(value string, style map[string]string) color.Color {
	value = resolve(value, style)
	if m := mix.FindStringSubmatch(value); m != nil {
		a, b := parseColor(m[1], nil), parseColor(m[3], nil)
		if part, err := strconv.ParseFloat(m[2], 64); err == nil && a != nil && b != nil {
			return mixed(a, b, part/100)
		}
	}
	if !hex.MatchString(value) {
		return nil
	}
	digits := value[1:]
	if len(digits) == 3 {
		digits = string([]byte{digits[0], digits[0], digits[1], digits[1], digits[2], digits[2]})
	}
	n, _ := strconv.ParseUint(digits, 16, 32)
	return color.RGBA{uint8(n >> 16), uint8(n >> 8), uint8(n), 255}
}

// mixed blends a and b in sRGB, where part is the fraction of a. That is close enough to the browser's Oklab.
func mixed(a, b color.Color, part float64) color.Color {
	r1, g1, b1, _ := a.RGBA()
	r2, g2, b2, _ := b.RGBA()
	of := func(x, y uint32) uint8 { return uint8(part*float64(x>>8) + (1-part)*float64(y>>8)) }
	return color.RGBA{of(r1, r2), of(g1, g2), of(b1, b2), 255}
}

// withOpacity returns c with an opacity from 0 to 1.
func withOpacity(c color.Color, opacity float64) color.Color {
	r, g, b, _ := c.RGBA()
	return color.NRGBA{uint8(r >> 8), uint8(g >> 8), uint8(b >> 8), uint8(255 * opacity)}
}
