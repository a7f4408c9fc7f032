package cli

import (
	"context"
	"encoding/json"
	"flag"
	"fmt"
	"slices"
	"strings"
	"text/tabwriter"

	"quorumlab/protocols/scenario"
	"quorumlab/server/catalog"
)

// A listItem is a protocol, a scenario or an experiment.
type listItem struct {
	Name      string   `json:"name"`
	Protocol  string   `json:"protocol,omitempty"`
	Title     string   `json:"title"`
	About     string   `json:"about"`
	Scenarios []string `json:"scenarios,omitempty"`

	// Only for protocols.
	Parameters []jsonField `json:"parameters,omitzero"`
	Mistakes   []jsonField `json:"mistakes,omitzero"`
	Goals      []jsonGoal  `json:"goals,omitzero"`

	Decisions []jsonDecision `json:"decisions,omitempty"`

	untitled bool // Title only repeats Name, so the table shows About
}

// list defines the command that lists protocols, scenarios or experiments.
func (m *Main) list() (*flag.FlagSet, Action) {
	flags := flag.NewFlagSet("list", flag.ContinueOnError)
	asJSON := flags.Bool("json", false, "")
	return flags, func(_ context.Context, args []string) int {
		lists := map[string]func() ([]listItem, error){"protocols": m.protocolList, "scenarios": m.scenarioList, "experiments": m.experimentList}
		if len(args) != 1 {
			return m.Usage("list", "specify one list: protocols, scenarios or experiments")
		}
		if lists[args[0]] == nil {
			return m.Usage("list", "unknown list %q; choose protocols, scenarios or experiments", args[0])
		}
		list, write := lists[args[0]], m.writeTable
		if *asJSON {
			write = m.writeJSON
		}
		all, err := list()
		if err == nil {
			err = write(all)
		}
		if err != nil {
			return m.Fail("list", err)
		}
		return ExitOK
	}
}

func (m *Main) protocolList() ([]listItem, error) {
	library, err := m.library()
	if err != nil {
		return nil, err
	}
	var all []listItem
	for _, e := range m.Entries {
		p := e.Protocol
		if p.System != nil { // a language, not an engine
			continue
		}
		l := listItem{Name: p.Name, Title: p.Title, About: p.About}
		for _, name := range library.Names() {
			if strings.HasPrefix(name, p.Name+"/") {
				l.Scenarios = append(l.Scenarios, name)
			}
		}
		if err := l.declare(p); err != nil {
			return nil, err
		}
		all = append(all, l)
	}
	slices.SortFunc(all, func(a, b listItem) int { return strings.Compare(a.Name, b.Name) })
	return all, nil
}

func (m *Main) scenarioList() ([]listItem, error) {
	library, err := m.library()
	if err != nil {
		return nil, err
	}
	var all []listItem
	for _, name := range library.Names() {
		text, _ := library.Text(name)
		protocol, _, _ := strings.Cut(name, "/")
		if m.protocol(protocol) == nil { // a lesson's scenario, whose name doesn't include the protocol
			script, err := scenario.Parse(text, m.lookup)
			if err != nil {
				return nil, fmt.Errorf("%s: %w", name, err)
			}
			protocol = script.Cluster.Protocol.Name
		}
		all = append(all, listedText(name, protocol, text))
	}
	return all, nil
}

func (m *Main) experimentList() ([]listItem, error) {
	library, err := m.experiments()
	if err != nil {
		return nil, err
	}
	var all []listItem
	for _, name := range library.Names() {
		text, _ := library.Text(name)
		protocol, _, _ := strings.Cut(name, "/")
		all = append(all, listedText(name, protocol, text))
	}
	return all, nil
}

// listedText describes a scenario or an experiment.
func listedText(name, protocol, text string) listItem {
	s := catalog.Scenario{Name: name, Text: text}
	title, _ := scenario.CutTitle(text)
	return listItem{Name: name, Protocol: protocol, Title: s.Title(), About: s.About(), untitled: title == ""}
}

func (m *Main) writeTable(all []listItem) error {
	t := tabwriter.NewWriter(m.Stdout, 0, 0, 2, ' ', 0)
	for _, l := range all {
		said := l.Title
		if l.untitled {
			said = l.About
		}
		if _, err := fmt.Fprintf(t, "%s\t%s\n", l.Name, said); err != nil {
			return err
		}
	}
	return t.Flush()
}

func (m *Main) writeJSON(all []listItem) error {
	out := json.NewEncoder(m.Stdout)
	out.SetIndent("", "  ")
	out.SetEscapeHTML(false)
	return out.Encode(all)
}
