package pages

import (
	"cmp"
	"slices"
	"strings"

	"quorumlab/protocols/analysis/conformance"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/content/evidence"
)

// EvidenceIndex is the page that lists every engine by its strongest evidence.
type EvidenceIndex struct {
	Frame
	Protocols []catalog.Protocol
}

// EngineEvidence is the page that compares one engine's recorded scenarios with the real program.
type EngineEvidence struct {
	Frame
	Protocol catalog.Protocol
}

// A levelGroup is the engines that have one level of evidence.
type levelGroup struct {
	id        string
	words     LevelWords
	protocols []catalog.Protocol
}

// levelIDs are the anchors of the levels.
var levelIDs = [...]string{
	evidence.Library: "library", evidence.Server: "server", evidence.Source: "source",
	evidence.Paper: "paper", evidence.Documentation: "documentation", evidence.Unclassified: "unclassified",
}

// groups returns the levels that have engines, strongest first.
func (m EvidenceIndex) groups() []levelGroup {
	groups := make([]levelGroup, len(levelIDs))
	for level, id := range levelIDs {
		groups[level] = levelGroup{id: id, words: m.Words.Evidence.level(evidence.Level(level))}
	}
	byTitle := func(a, b catalog.Protocol) int {
		return cmp.Compare(strings.ToLower(a.Title), strings.ToLower(b.Title))
	}
	for _, p := range slices.SortedFunc(slices.Values(m.Protocols), byTitle) {
		g := &groups[p.Evidence.Level()]
		g.protocols = append(g.protocols, p)
	}
	return slices.DeleteFunc(groups, func(g levelGroup) bool { return len(g.protocols) == 0 })
}

// A caseGroup is some recorded scenarios under one heading.
type caseGroup struct {
	id, heading, about string
	cases              []*evidence.Case
}

// groups separates the protocol's listed scenarios from those that exist only in a record.
func (m EngineEvidence) groups() []caseGroup {
	w := m.Words.Evidence
	listed := caseGroup{id: "listed", heading: w.Listed, about: w.ListedAbout}
	extra := caseGroup{id: "extra", heading: w.Extra, about: w.ExtraAbout}
	for _, c := range m.Protocol.Evidence.Cases() {
		if c.Scenario == "" {
			listed.cases = append(listed.cases, &c)
		} else {
			extra.cases = append(extra.cases, &c)
		}
	}
	return slices.DeleteFunc([]caseGroup{listed, extra}, func(g caseGroup) bool { return len(g.cases) == 0 })
}

// ShowsRealRuns reports whether the page compares the scenario with real runs, and so needs evidence.css. It doesn't when two runs are
// shown side by side, or when the comparison would reveal actions that are hidden from a class.
func (m Play) ShowsRealRuns() bool {
	return m.Against == "" && !m.Hidden && m.Protocol.RealRuns(m.Scenario) != nil
}

// evidenceLabel is an engine's evidence in a few words: "Modeled on a paper", "12 scenarios checked against RabbitMQ 4.2.5".
func (f Frame) evidenceLabel(p catalog.Protocol) string {
	w := f.Words.Evidence
	if !p.Evidence.Checked() {
		return w.level(p.Evidence.Level()).Name
	}
	return Put(w.Checked.Of(len(p.Evidence.Cases())), "program", p.Evidence.Programs())
}

// verdictClass colors a verdict. A declared difference is not a failure, so it is not red.
func verdictClass(v conformance.Verdict) string {
	switch v {
	case conformance.Agrees:
		return "good"
	case conformance.Differs:
		return "doubt"
	}
	return "dim"
}

// EvidenceWords is the text of the evidence pages and of the links to them.
type EvidenceWords struct {
	Title, Description, Lede string
	Levels                   string // the accessible name of the links to the levels

	Library, Server, Source, Paper, Documentation, Unclassified LevelWords

	Method, Runs, Compared, Tolerance, Limits string // a heading and its paragraphs

	EngineTitle         string // {protocol}
	EngineDescription   string // {program}
	Checked             Plural // {program}
	BasedOn             string // precedes a checked engine's sources
	AllEngines          string
	Listed, ListedAbout string
	Extra, ExtraAbout   string

	Impossible, ImpossibleAbout string

	Compare                  string // opens the table
	Changed                  string // {program}: replaces the summary once the reader has changed the run
	Comparison               string // the heading of the table
	Original                 string // {scenario}: which run the table is about
	Line, Simulator, Real    string // column headings
	Verdict                  string
	Branch                   string // {name}
	Skipped                  string // {reason}
	NoValue                  string // an unobserved value
	NotChecked, NeverChecked string // of a scenario, and of a whole engine
}

// LevelWords name and explain one level of evidence.
type LevelWords struct{ Name, About string }

func (w EvidenceWords) level(l evidence.Level) LevelWords {
	return [...]LevelWords{
		evidence.Library: w.Library, evidence.Server: w.Server, evidence.Source: w.Source,
		evidence.Paper: w.Paper, evidence.Documentation: w.Documentation, evidence.Unclassified: w.Unclassified,
	}[l]
}
