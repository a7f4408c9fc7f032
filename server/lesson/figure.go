package lesson

import (
	"errors"
	"path"
	"regexp"
	"strings"
	"unicode/utf8"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/charset"
	"quorumlab/protocols/sim"
)

// altMax is how many letters a figure's description has at most.
const altMax = 250

var (
	partName   = regexp.MustCompile(`^[\p{Ll}\p{Lo}\p{Lm}\pM\p{Nd}]+(-[\p{Ll}\p{Lo}\p{Lm}\pM\p{Nd}]+)*$`)
	folderName = regexp.MustCompile(`^[\pL\pN][\pL\pM\pN_\x{200c}-]*$`)
	speed      = regexp.MustCompile(`^(1/)?[1-9][0-9]{0,2}$`)
)

func (p *parser) figure(line int, text string) Block {
	f := &Figure{Line: line, Number: len(p.lesson.figures) + 1}
	if !p.decode(line, text, f) {
		p.lesson.figures[f.Name.Source] = f // known, so that nothing else is said of what names it
		return f
	}
	p.name(f.Name, "figure")
	if _, ok := p.lesson.figures[f.Name.Source]; ok {
		p.problem(f.Name.Line, "duplicate figure name %q", f.Name)
	}
	p.lesson.figures[f.Name.Source] = f
	for _, old := range f.Replaces {
		p.name(old, "replaces")
	}
	f.Text = p.beside(f.Name, ".txt")
	p.inline(&f.Title)
	if n := utf8.RuneCountInString(f.Alt.Source); n > altMax {
		p.problem(f.Alt.Line, "alt: expected at most %d characters, not %d", altMax, n)
	}
	p.moment(f.From, "from")
	p.moment(f.Stop, "stop")
	if f.Speed.Source != "" && !speed.MatchString(f.Speed.Source) {
		p.problem(f.Speed.Line, "speed: expected a number such as 2 or 1/20, not %s", f.Speed)
	}
	if f.Window.Source != "" {
		if d, err := engine.ParseDuration(f.Window.Source); err != nil || d <= 0 {
			p.problem(f.Window.Line, "window: expected a duration such as 800ms, not %s", f.Window)
		}
	}
	if n := len(f.Compare); n != 0 && n != 2 {
		p.problem(f.Compare[0].Line, "compare: expected two branches, not %d", n)
	}
	if f.Against.Source != "" {
		if p.beside(f.Against, ".txt"); len(f.Compare) > 0 {
			p.problem(f.Against.Line, "against and compare cannot be used together")
		}
	}
	if f.Curtain != nil && len(f.Curtain.Among) < 2 {
		p.problem(f.Curtain.Client.Line, "curtain: among needs at least two branches to choose from")
	}
	for i := range f.Acts {
		p.inline(&f.Acts[i].Label)
	}
	for i := range f.Slider {
		p.slider(f, &f.Slider[i])
	}
	for i := range f.Switch {
		p.inline(&f.Switch[i].Label)
		p.bound(f, f.Switch[i].Bind)
	}
	return f
}

// IsID tells whether a lesson can have a name: it stands in addresses.
func IsID(name string) bool { return partName.MatchString(name) }

// IsFolderName reports whether a custom lesson's folder can have this name: letters and digits of any script, - and _.
func IsFolderName(name string) bool { return folderName.MatchString(name) }

// name sees to it that a name can stand in an address.
func (p *parser) name(name Text, what string) {
	if !IsID(name.Source) {
		p.problem(name.Line, "%s: use only lowercase letters, digits and hyphens, not %s", what, name)
	}
}

// moment sees to it that a moment is one.
func (p *parser) moment(at Text, what string) {
	if at.Source == "" {
		return
	}
	if _, err := sim.ParsePosition(at.Source); err != nil {
		p.problem(at.Line, "%s: %v", what, err)
	}
}

// beside reads a file that stands beside the text.
func (p *parser) beside(name Text, ext string) string {
	file := p.lesson.ID + "/" + name.Source + ext
	p.lesson.needed = append(p.lesson.needed, file)
	text, err := charset.ReadFile(p.files, file)
	if _, encoding := errors.AsType[*scenario.Error](err); encoding || errors.Is(err, charset.ErrBinary) {
		p.problems = append(p.problems, In(file, err))
	} else if err != nil || path.Dir(file) != p.lesson.ID {
		p.problem(name.Line, "cannot read %s%s; it must be in the same directory as this file", name, ext)
	}
	return text
}

// figureOf notes that a part names a figure, which may stand above it or below.
func (p *parser) figureOf(name Text) {
	p.named = append(p.named, name)
}

// bound is the value that a bind has in braces, of which the text has one.
func (p *parser) bound(f *Figure, bind Text) string {
	before, rest, ok := strings.Cut(bind.Source, "{")
	value, after, ok2 := strings.Cut(rest, "}")
	if !ok || !ok2 || value == "" {
		p.problem(bind.Line, "bind: expected the value in braces, as in \"at {300ms} partition\"")
		return ""
	}
	if n := strings.Count(f.Lines(), before+value+after); n != 1 {
		p.problem(bind.Line, "bind: %q must appear exactly once in %s.txt, not %d times", before+value+after, f.Name, n)
	}
	return value
}
