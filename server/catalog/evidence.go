package catalog

import (
	"strings"

	"quorumlab/server/internal/content/evidence"
)

// EvidencePath returns the URL path of the protocol's recorded scenarios or, if it has none, of its entry in the list of all engines.
func (p *Protocol) EvidencePath() string {
	if p.Evidence.Checked() {
		return "/evidence/" + p.Name
	}
	return "/evidence#engine-" + p.Name
}

// RecordedScenario returns the scenario of one of the protocol's records.
func (p *Protocol) RecordedScenario(c *evidence.Case) Scenario {
	return Scenario{Name: p.Name + "/" + c.Name, Text: c.Text, Protocol: p.Name, Module: p.Module}
}

// RealRuns returns the record of a scenario's real runs, or nil if there is none for exactly this text.
func (p *Protocol) RealRuns(s Scenario) *evidence.Case {
	if c := p.Evidence.Case(strings.TrimPrefix(s.Name, p.Name+"/")); c.Covers(s.Text) {
		return c
	}
	return nil
}

// recordedScenario finds a scenario that exists only in a record.
func (c *Catalog) recordedScenario(name string) (Scenario, bool) {
	protocol, name, _ := strings.Cut(name, "/")
	p, _ := c.Protocol(protocol)
	if recorded := p.Evidence.Case(name); recorded != nil {
		return p.RecordedScenario(recorded), true
	}
	return Scenario{}, false
}
