package cli

import (
	"io"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/play/link"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/sim"
)

// An HTMLWriter writes one HTML file that holds the player and a run of a protocol, and opens at a moment of that run.
type HTMLWriter func(w io.Writer, p *engine.Protocol, moment link.Link) error

// htmlFormat is the value of run's --format that uses [Main.HTML].
const htmlFormat = "html"

// printHTML prints a file that opens at the start of a scenario, with all its branches, or at the evidence of a recording's failure.
func (m *Main) printHTML(r *scenario.Result) error {
	at, _ := scenario.RecordedEvidence(r.Script.Cluster.Protocol)
	start, err := r.Main().Recording().Replay(sim.EventID(at.Event))
	if err != nil {
		return err
	}
	script := *r.Script
	script.Golden, script.HasGolden = "", false
	return m.HTML(m.Stdout, script.Cluster.Protocol, link.Link{
		Branch: r.Main().Branch().Name, Event: start.Count(), Time: at.At, Hash: start.Hash(), Text: script.String(),
	})
}

// printLinkHTML prints a file that opens at a share link's moment.
func (m *Main) printLinkHTML(l *link.Link) error {
	script, err := scenario.Parse(l.Text, m.lookup)
	if err != nil {
		return err
	}
	return m.HTML(m.Stdout, script.Cluster.Protocol, *l)
}
