package edit

import (
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/scenario"
)

// The canvas keeps what only the diagram shows in comments, so that it changes no run. They come last, so that they move no other line.
const (
	titleComment  = "# Title: "
	layoutComment = "# Layout: " // api=220,0 db=440,0
	noteComment   = "# Note "    // note1: TEXT

	maxCoordinate = 100_000
	maxTitle      = 100
	maxNote       = 300
)

// A Point is the center of a box or a note, in the diagram's pixels.
type Point struct{ X, Y int }

// A Note is a comment that the diagram shows.
type Note struct {
	Name, Text string
	Position   *Point
	Rewrite    string // the gesture, without the new text
	Remove     string

	line int
}

type placed struct {
	name string
	at   Point
}

func parsePoint(text string) (p Point, ok bool) {
	x, y, _ := strings.Cut(text, ",")
	var errX, errY error
	p.X, errX = strconv.Atoi(x)
	p.Y, errY = strconv.Atoi(y)
	return p, errX == nil && errY == nil && min(p.X, p.Y) >= -maxCoordinate && max(p.X, p.Y) <= maxCoordinate
}

// layout reads the positions, and ignores any that it can't read.
func (d *document) layout() (all []placed) {
	for _, line := range d.lines {
		if entries, ok := strings.CutPrefix(line, layoutComment); ok {
			for entry := range strings.FieldsSeq(entries) {
				name, at, _ := strings.Cut(entry, "=")
				if p, ok := parsePoint(at); ok {
					all = withPosition(all, name, p)
				}
			}
		}
	}
	return all
}

func withPosition(all []placed, name string, at Point) []placed {
	if i := slices.IndexFunc(all, func(p placed) bool { return p.name == name }); i >= 0 {
		all[i].at = at
		return all
	}
	return append(all, placed{name, at})
}

func positionOf(all []placed, name string) *Point {
	if i := slices.IndexFunc(all, func(p placed) bool { return p.name == name }); i >= 0 {
		return &all[i].at
	}
	return nil
}

// setLayout replaces the positions.
func (d *document) setLayout(all []placed) {
	for i, line := range d.lines {
		if strings.HasPrefix(line, layoutComment) {
			d.dropped[i+1] = true
		}
	}
	for chunk := range slices.Chunk(all, 12) { // keeps the lines well below their limit
		entries := make([]string, len(chunk))
		for i, p := range chunk {
			entries[i] = p.name + "=" + strconv.Itoa(p.at.X) + "," + strconv.Itoa(p.at.Y)
		}
		d.insert(d.lastWritten(), layoutComment+strings.Join(entries, " "))
	}
}

// forget removes a name's position.
func (d *document) forget(name string) {
	if all := d.layout(); positionOf(all, name) != nil {
		d.setLayout(slices.DeleteFunc(all, func(p placed) bool { return p.name == name }))
	}
}

// lastWritten is the last line that is not blank, before any recorded output.
func (d *document) lastWritten() (last int) {
	for i, line := range d.lines {
		if line = strings.TrimSpace(line); line == "----" {
			break
		} else if line != "" {
			last = i + 1
		}
	}
	return last
}

// place moves boxes and notes. Each word is NAME=X,Y.
func (d *document) place(words []engine.Word) error {
	all := d.layout()
	for _, w := range words {
		p, ok := parsePoint(w.Value)
		if !ok || w.Key == "" {
			return say.Errorf("expected NAME=X,Y with whole numbers of at most %d, not %s", maxCoordinate, w)
		}
		if !d.has(w.Key) {
			return unknown(w.Key)
		}
		all = withPosition(all, w.Key, p)
	}
	d.setLayout(all)
	return nil
}

// has reports whether a box or a note has a name.
func (d *document) has(name string) bool {
	return d.plan.Part(name) != nil || d.plan.Service(name) != nil || d.note(name) != nil
}

// noteOn reads a line as a note. Its name has a number, which tells it from a comment that starts with "Note that".
func noteOn(line string) (name, text string, ok bool) {
	rest, isNote := strings.CutPrefix(line, noteComment)
	name, text, named := strings.Cut(rest, ":")
	number := strings.TrimPrefix(name, "note")
	return name, strings.TrimSpace(text), isNote && named && number != name && number != "" && strings.Trim(number, "0123456789") == ""
}

func (d *document) notes() (all []Note) {
	layout := d.layout()
	for i, line := range d.lines {
		if name, text, ok := noteOn(line); ok && !slices.ContainsFunc(all, func(n Note) bool { return n.Name == name }) {
			all = append(all, Note{Name: name, Text: text, Position: positionOf(layout, name), Rewrite: "note " + name, Remove: "remove " + name, line: i + 1})
		}
	}
	return all
}

func (d *document) note(name string) *Note {
	all := d.notes()
	if i := slices.IndexFunc(all, func(n Note) bool { return n.Name == name }); i >= 0 {
		return &all[i]
	}
	return nil
}

func (d *document) addNote() string {
	n := 1
	for d.has("note" + strconv.Itoa(n)) {
		n++
	}
	name := "note" + strconv.Itoa(n)
	d.insert(d.lastWritten(), noteComment+name+": Note")
	return name
}

// oneLine makes a text fit into a comment.
func oneLine(what, text string, limit int) (string, error) {
	text = strings.Join(strings.Fields(scenario.Text(text)), " ")
	if n := len([]rune(text)); n > limit {
		return "", say.Errorf("the %s is too long: %d characters (limit %d)", what, n, limit)
	}
	return text, nil
}

func (d *document) rewriteNote(name, text string) (err error) {
	n := d.note(name)
	if n == nil {
		return say.Errorf("there is no note %s", engine.Quote(name))
	}
	text, err = oneLine("note", text, maxNote)
	d.lines[n.line-1] = noteComment + name + ": " + text
	return err
}

func (d *document) setTitle(title string) (err error) {
	if title, err = oneLine("name", title, maxTitle); err == nil && title == "" {
		err = say.Errorf("expected a name for the design")
	}
	if _, rest := scenario.CutTitle(d.lines[0]); rest == "" && d.lines[0] != "" {
		d.lines[0] = titleComment + title
	} else {
		d.lines[0] = titleComment + title + "\n" + d.lines[0]
	}
	return err
}

// run is the text without its title, notes and positions, on the same lines.
func (d *document) run() string {
	lines := slices.Clone(d.lines)
	for i, line := range lines {
		if _, _, isNote := noteOn(line); isNote || strings.HasPrefix(line, layoutComment) {
			lines[i] = ""
		}
	}
	_, lines[0] = scenario.CutTitle(lines[0])
	return strings.TrimRight(strings.Join(lines, "\n"), "\n") + "\n"
}
