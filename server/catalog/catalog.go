// Package catalog is what there is to play: protocols, their built-in scenarios and the figures of lessons, by the names
// that the command line, the pages and the element share.
package catalog

import (
	"cmp"
	"fmt"
	"path"
	"slices"
	"strings"
	"unicode"
	"unicode/utf8"

	"quorumlab/protocols/all"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/server/catalog/reference"
	"quorumlab/server/internal/content/evidence"
)

// A Protocol is what a cluster can run.
type Protocol struct {
	Name      string   // of its folder: "raft"
	Title     string   // "Raft, by etcd/raft"
	About     string   // two or three sentences
	Module    string   // the WebAssembly module that runs it: "core" or "raft"
	Folder    string   // where its sources lie: "protocols/raft"
	Family    string   // what it is about, with others: "Consensus"
	Asked     []string // questions that it answers, for the finder
	Scenarios []Scenario
	Groups    []Group            // of its scenarios without a mistake, in an order that is good to read; New sees that they are all there
	Reference reference.Protocol // what it declares
	Sandbox   *Sandbox           // nil if it has none
	Roleplay  *engine.Roleplay   // nil unless people can play its nodes
	Evidence  *evidence.Engine   // its sources and its runs on real servers; may be nil
	Displaces []Scenario         // for a user's protocol with a built-in one's name: the lessons' figures that need the built-in one
	place     int                // among all, as families has them
	gamePath  string             // see GamePath
}

// IsSystem reports whether this entry stands for the scenarios that compose several engines.
func (p *Protocol) IsSystem() bool { return p.Name == scenario.System && !p.custom() }

// A Group is some of a protocol's scenarios under one heading.
type Group struct {
	Title     string     // "" where one heading is enough for all
	Names     []string   // "raft/leader-crash"
	Scenarios []Scenario // of these names; New fills them in
}

// Gist is what a list says of the protocol: the first sentence about it, without what a colon adds.
func (p *Protocol) Gist() string {
	end := len(p.About)
	for _, stop := range []string{". ", ": "} {
		if i := strings.Index(p.About, stop); i >= 0 {
			end = min(end, i)
		}
	}
	return strings.TrimSuffix(p.About[:end], ".") + "."
}

// Shape is what stands for the protocol in lists: that of its most telling status.
func (p *Protocol) Shape() string {
	for _, shape := range []string{"double", "hexagon", "diamond", "octagon", "square"} {
		for _, s := range p.Reference.Statuses {
			if s.Drawn == shape {
				return shape
			}
		}
	}
	return "circle"
}

// Wrong are the runs with a known mistake, the shortest one last.
func (p *Protocol) Wrong(mistake string) []Scenario {
	var found []Scenario
	for _, shortest := range []bool{false, true} {
		for _, s := range p.Scenarios {
			if s.Mistake == mistake && s.Shortest() == shortest {
				found = append(found, s)
			}
		}
	}
	return found
}

// A Scenario is one text that is played.
type Scenario struct {
	Name     string // "raft/leader-crash", "lesson/elections/split-vote"
	Text     string
	Protocol string // what it runs: "raft"
	Module   string // its protocol's; New fills it in
	Mistake  string // the known mistake that is switched on in it; "" for none
	Beside   string // the scenario that it is best held against, on one clock; "" for none

	besideTitle string // the title of Beside; New fills it in
}

// Title is the text's title or, if it has none, the last part of its name: "leader crash".
func (s Scenario) Title() string {
	title, _ := scenario.CutTitle(s.Text)
	return cmp.Or(title, strings.ReplaceAll(path.Base(s.Name), "-", " "))
}

// Heading is Title for use at the start of a line. A title derived from the name is capitalized. A declared title is left alone, because
// it may begin with a case-sensitive word such as "acks=1".
func (s Scenario) Heading() string {
	if title, _ := scenario.CutTitle(s.Text); title != "" {
		return title
	}
	title := s.Title()
	first, size := utf8.DecodeRuneInString(title)
	return string(unicode.ToUpper(first)) + title[size:]
}

// Other is the title of the scenario to compare with, followed by its protocol if that differs: "order goes on (saga)".
func (s Scenario) Other() string {
	protocol, _, _ := strings.Cut(s.Beside, "/")
	title := cmp.Or(s.besideTitle, Scenario{Name: s.Beside}.Title())
	if protocol != s.Protocol {
		title += " (" + protocol + ")"
	}
	return title
}

// Lesson is the id of the lesson whose figure it is; "" for a protocol's own.
func (s Scenario) Lesson() string {
	name, ok := strings.CutPrefix(s.Name, "lesson/")
	if !ok {
		return ""
	}
	id, _, _ := strings.Cut(name, "/")
	return id
}

// shortest ends the name of a scenario that a search has found for a known mistake: nothing shorter goes wrong.
const shortest = "-shortest"

// Shortest tells whether nothing shorter shows its mistake.
func (s Scenario) Shortest() bool { return s.Mistake != "" && strings.HasSuffix(s.Name, shortest) }

// About is the description: the comment that the text opens with, without the title.
func (s Scenario) About() string {
	lines := s.comment()
	if i := s.commandLine(lines); i >= 0 && i < len(lines)-1 {
		lines[i] += "." // ends the sentence that the command is part of
	}
	return strings.TrimSpace(strings.Join(lines, " "))
}

// Counterexample returns the command that finds a shortest run and the explanation that follows it in the opening comment. For any other
// scenario both are "".
func (s Scenario) Counterexample() (command, explanation string) {
	lines := s.comment()
	i := s.commandLine(lines)
	if i < 0 {
		return "", ""
	}
	return lines[i], strings.TrimSpace(strings.Join(lines[i+1:], " "))
}

// commandLine returns the index of the model checker's command in the comment of a shortest run, or -1.
func (s Scenario) commandLine(comment []string) int {
	if !s.Shortest() {
		return -1
	}
	return slices.IndexFunc(comment, func(line string) bool { return strings.HasPrefix(line, "quorumlab check ") })
}

// comment returns the lines of the opening comment, without the title.
func (s Scenario) comment() []string {
	var said []string
	_, text := scenario.CutTitle(s.Text)
	for line := range strings.Lines(text) {
		comment, ok := strings.CutPrefix(strings.TrimSpace(line), "#")
		if !ok {
			break
		}
		said = append(said, strings.TrimSpace(comment))
	}
	return said
}

// A Catalog holds protocols and finds scenarios by name.
type Catalog struct {
	protocols []Protocol // sorted by name, their scenarios likewise
	scenarios []Scenario // all of them, sorted by name
	systems   Protocol   // holds the built-in systems; it is not an engine, so it is not among the protocols
}

// New makes a catalog of protocols, each with its own scenarios, and of figures, each of one of these protocols.
func New(protocols []Protocol, figures []Scenario) (*Catalog, error) {
	c := &Catalog{protocols: slices.SortedFunc(slices.Values(protocols), func(a, b Protocol) int { return cmp.Compare(a.Name, b.Name) })}
	titles := map[string]string{}
	for _, p := range protocols {
		for _, s := range p.Scenarios {
			titles[s.Name] = s.Title()
		}
	}
	for _, s := range figures {
		titles[s.Name] = s.Title()
	}
	for i := range c.protocols {
		p := &c.protocols[i]
		p.Scenarios = slices.SortedFunc(slices.Values(p.Scenarios), byName)
		for j := range p.Scenarios {
			p.Scenarios[j].Protocol, p.Scenarios[j].Module = p.Name, all.ModuleFor(p.Module, p.Scenarios[j].Text)
			p.Scenarios[j].besideTitle = titles[p.Scenarios[j].Beside]
		}
		c.scenarios = append(c.scenarios, p.Scenarios...)
		if err := p.group(); err != nil {
			return nil, fmt.Errorf("catalog: %w", err)
		}
	}
	if i := slices.IndexFunc(c.protocols, func(p Protocol) bool { return p.IsSystem() }); i >= 0 {
		c.systems = c.protocols[i]
		c.protocols = slices.Delete(c.protocols, i, i+1)
	}
	for i := range c.protocols {
		if g, ok := c.Game(c.protocols[i].Name); ok {
			c.protocols[i].gamePath = g.Path()
		}
	}
	return c.With(slices.DeleteFunc(slices.Clone(figures), c.displaced))
}

// With is a catalog with more figures. The catalog itself stays as it is.
func (c *Catalog) With(figures []Scenario) (*Catalog, error) {
	c = &Catalog{c.protocols, slices.Clone(c.scenarios), c.systems}
	for _, f := range figures {
		p, ok := c.Protocol(f.Protocol)
		if !ok {
			return nil, fmt.Errorf("catalog: scenario %s uses unknown protocol %q", f.Name, f.Protocol)
		}
		f.Module = all.ModuleFor(p.Module, f.Text)
		c.scenarios = append(c.scenarios, f)
	}
	slices.SortFunc(c.scenarios, byName)
	for i, s := range c.scenarios {
		if other, ok := c.Scenario(s.Beside); ok {
			c.scenarios[i].besideTitle = other.Title()
		} else if s.Beside != "" {
			return nil, fmt.Errorf("catalog: scenario %s is compared with unknown scenario %q", s.Name, s.Beside)
		}
	}
	for i := range c.scenarios[min(1, len(c.scenarios)):] {
		if c.scenarios[i].Name == c.scenarios[i+1].Name {
			return nil, fmt.Errorf("catalog: duplicate scenario name %s", c.scenarios[i].Name)
		}
	}
	return c, nil
}

// group fills the groups, and makes one of all where none are given.
func (p *Protocol) group() error {
	rest := slices.DeleteFunc(slices.Clone(p.Scenarios), func(s Scenario) bool { return s.Mistake != "" })
	if len(p.Groups) == 0 {
		if len(rest) > 0 {
			p.Groups = []Group{{Scenarios: rest}}
		}
		return nil
	}
	for i := range p.Groups {
		g := &p.Groups[i]
		for _, name := range g.Names {
			at := slices.IndexFunc(rest, func(s Scenario) bool { return s.Name == name })
			if at < 0 {
				return fmt.Errorf("group %q in %s/scenarios/contents lists %s, which does not exist, is listed twice, "+
					"or turns on an injectable bug (such scenarios are listed automatically)", g.Title, p.Name, name)
			}
			g.Scenarios = append(g.Scenarios, rest[at])
			rest = slices.Delete(rest, at, at+1)
		}
	}
	if len(rest) > 0 && p.IsSystem() {
		p.Groups = append(p.Groups, Group{Title: "More systems", Scenarios: rest})
	} else if len(rest) > 0 {
		return fmt.Errorf("scenario %s is not in any group: add it to %s/scenarios/contents", rest[0].Name, p.Name)
	}
	return nil
}

// SystemFigures returns the lessons' figures whose system has the protocol as a part.
func (c *Catalog) SystemFigures(protocol string) (found []Scenario) {
	if p, _ := c.Protocol(protocol); p.custom() {
		return nil // a part of that name runs the built-in engine
	}
	for _, s := range c.Figures("system") {
		for line := range strings.Lines(s.Text) {
			if words := strings.Fields(line); len(words) > 2 && words[0] == "part" && words[2] == protocol {
				found = append(found, s)
				break
			}
		}
	}
	return found
}

// Figures are the figures of lessons that run a protocol, sorted by name.
func (c *Catalog) Figures(protocol string) []Scenario {
	own, _ := c.Protocol(protocol)
	return slices.DeleteFunc(slices.Clone(c.scenarios), func(s Scenario) bool {
		return s.Protocol != protocol || slices.ContainsFunc(own.Scenarios, func(o Scenario) bool { return o.Name == s.Name })
	})
}

func byName(a, b Scenario) int { return cmp.Compare(a.Name, b.Name) }

// Protocols returns all protocols, sorted by name.
func (c *Catalog) Protocols() []Protocol { return c.protocols }

// Richest returns all protocols, those with most to play first, figures of lessons included.
func (c *Catalog) Richest() []Protocol {
	runs := map[string]int{}
	for _, s := range c.scenarios {
		runs[s.Protocol]++
	}
	return slices.SortedStableFunc(slices.Values(c.protocols), func(a, b Protocol) int { return cmp.Compare(runs[b.Name], runs[a.Name]) })
}

// AndSystems returns a list of protocols with the entry for the built-in systems at its end, if the catalog has one.
func (c *Catalog) AndSystems(protocols []Protocol) []Protocol {
	if !c.systems.IsSystem() {
		return protocols
	}
	return append(slices.Clip(protocols), c.systems)
}

// Scenarios returns all scenarios, the figures of lessons among them, sorted by name.
func (c *Catalog) Scenarios() []Scenario { return c.scenarios }

// Protocol finds a protocol by its name.
func (c *Catalog) Protocol(name string) (Protocol, bool) {
	i, ok := slices.BinarySearchFunc(c.protocols, name, func(p Protocol, name string) int { return cmp.Compare(p.Name, name) })
	if !ok && name == programs.Name {
		return programs, true
	}
	if c.systems.IsSystem() && name == c.systems.Name {
		return c.systems, true
	}
	if !ok {
		return Protocol{}, false
	}
	return c.protocols[i], true
}

// Scenario finds a scenario by its name. It also finds those of sandboxes and records, which no list includes.
func (c *Catalog) Scenario(name string) (Scenario, bool) {
	i, ok := slices.BinarySearchFunc(c.scenarios, name, func(s Scenario, name string) int { return cmp.Compare(s.Name, name) })
	if ok {
		return c.scenarios[i], true
	}
	if s, ok := c.sandboxScenario(name); ok {
		return s, true
	}
	return c.recordedScenario(name)
}
