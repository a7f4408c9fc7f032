package glossary

import (
	"cmp"
	"errors"
	"fmt"
	"io/fs"
	"regexp"
	"slices"
	"strings"
)

// Parse reads the .txt files at the root of files. Its error lists every problem, each with its file and line.
func Parse(files fs.FS) (*Glossary, error) {
	names, err := fs.Glob(files, "*.txt")
	if err != nil {
		return nil, err
	}
	p := parser{glossary: &Glossary{byKey: map[string]*Term{}}, byAnchor: map[string]*Term{}}
	for _, name := range names {
		text, err := fs.ReadFile(files, name)
		if err != nil {
			return nil, err
		}
		p.file(name, string(text))
	}
	p.resolveRelated()
	if err := errors.Join(p.problems...); err != nil {
		return nil, err
	}
	slices.SortFunc(p.glossary.terms, func(a, b *Term) int { return cmp.Compare(Key(a.Name), Key(b.Name)) })
	return p.glossary, nil
}

type parser struct {
	glossary *Glossary
	byAnchor map[string]*Term
	related  []reference // resolved once all files are read
	problems []error
}

// A field is one "key: value" line with its continuation lines.
type field struct {
	file       string
	line       int
	key, value string
}

// A reference is a term's list of related terms.
type reference struct {
	from *Term
	field
}

func (p *parser) fail(at field, format string, args ...any) {
	p.problems = append(p.problems, fmt.Errorf("%s:%d: %s", at.file, at.line, fmt.Sprintf(format, args...)))
}

func (p *parser) file(name, text string) {
	blocks := p.blocks(name, text)
	if len(blocks) == 0 || len(blocks[0]) != 1 || blocks[0][0].key != "topic" {
		p.fail(field{file: name, line: 1}, `the file must start with "topic: NAME" and a blank line`)
		return
	}
	for _, fields := range blocks[1:] {
		p.entry(blocks[0][0].value, fields)
	}
}

// blocks splits a file into its groups of fields, which blank lines separate.
func (p *parser) blocks(name, text string) [][]field {
	var blocks [][]field
	var block []field
	for i, line := range strings.Split(text+"\n", "\n") {
		trimmed := strings.TrimSpace(line)
		key, value, _ := strings.Cut(trimmed, ":")
		f := field{name, i + 1, key, strings.TrimSpace(value)}
		switch {
		case trimmed == "":
			if block != nil {
				blocks, block = append(blocks, block), nil
			}
		case block != nil && (line[0] == ' ' || line[0] == '\t'):
			block[len(block)-1].value += " " + trimmed
		case f.value == "":
			p.fail(f, `expected "key: value", got %q; indent a line to continue the one before it`, trimmed)
		default:
			block = append(block, f)
		}
	}
	return blocks
}

var (
	anchorPattern = regexp.MustCompile(`^[a-z0-9]+(-[a-z0-9]+)*$`)
	figurePattern = regexp.MustCompile(`^[a-z0-9-]+[/#][a-z0-9-]+$`)
)

func (p *parser) entry(topic string, fields []field) {
	first := fields[0]
	if first.key != "term" {
		p.fail(first, `an entry must start with "term:", not %q`, first.key+":")
		return
	}
	t := &Term{Name: first.value, Anchor: strings.Join(Words(first.value), "-"), Topic: topic}
	for i, f := range fields[1:] {
		if slices.ContainsFunc(fields[:i+1], func(earlier field) bool { return earlier.key == f.key }) {
			p.fail(f, "%q has a second %q line; separate entries with a blank line", t.Name, f.key)
			continue
		}
		p.set(t, f)
	}
	if t.Definition == "" {
		p.fail(first, "%q has no definition", t.Name)
	}
	p.register(t, first)
}

func (p *parser) set(t *Term, f field) {
	switch f.key {
	case "definition":
		t.Definition = f.value
	case "anchor":
		t.Anchor = f.value
	case "synonyms":
		t.Synonyms = list(f.value)
	case "keywords":
		t.Keywords = list(f.value)
	case "related":
		p.related = append(p.related, reference{t, f})
	case "lesson":
		t.Lesson = f.value
	case "figure":
		if !figurePattern.MatchString(f.value) {
			p.fail(f, "invalid figure %q; use PROTOCOL/SCENARIO or LESSON#FIGURE", f.value)
		}
		t.Figure = Figure{Name: f.value}
		if lesson, name, ok := strings.Cut(f.value, "#"); ok {
			t.Figure = Figure{Lesson: lesson, Name: name}
		}
	default:
		p.fail(f, "unknown key %q; use definition, synonyms, keywords, related, figure, lesson or anchor", f.key)
	}
}

// register adds a term, and checks that its anchor and names are unique.
func (p *parser) register(t *Term, at field) {
	if other, taken := p.byAnchor[t.Anchor]; taken {
		p.fail(at, "%q and %q have the same anchor, %q", t.Name, other.Name, t.Anchor)
	} else if !anchorPattern.MatchString(t.Anchor) {
		p.fail(at, `invalid anchor %q; set "anchor:" to lowercase letters, digits and hyphens`, t.Anchor)
	}
	p.byAnchor[t.Anchor] = t
	for _, name := range t.Names() {
		if other, taken := p.glossary.byKey[Key(name)]; taken {
			p.fail(at, "%q is already a name of %q (case, spaces and punctuation are ignored)", name, other.Name)
		} else if Key(name) == "" {
			p.fail(at, "%q has an empty name; check for a stray comma", t.Name)
		}
		p.glossary.byKey[Key(name)] = t
	}
	p.glossary.terms = append(p.glossary.terms, t)
}

func (p *parser) resolveRelated() {
	for _, r := range p.related {
		for _, name := range list(r.value) {
			switch to := p.glossary.byKey[Key(name)]; {
			case to == nil:
				p.fail(r.field, "related term %q is not in the glossary", name)
			case to == r.from || slices.Contains(r.from.Related, to):
				p.fail(r.field, "related term %q repeats %q", name, to.Name)
			default:
				r.from.Related = append(r.from.Related, to)
			}
		}
	}
}

// list splits a comma-separated value.
func list(value string) []string {
	items := strings.Split(value, ",")
	for i := range items {
		items[i] = strings.TrimSpace(items[i])
	}
	return items
}
