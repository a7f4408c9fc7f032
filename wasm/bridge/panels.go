package bridge

import (
	"errors"
	"strings"

	"quorumlab/protocols/analysis/tracing"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/schema"
)

// A runPanel is a panel that is computed from the run on request, rather than filled by nodes.
type runPanel struct {
	engine.Panel

	// rows returns the rows after event k, at time t.
	rows func(s *session, p *engine.Panel, k sim.EventID, t engine.Time) ([]engine.Row, error)
}

// runPanels lists the session's computed panels. Register new ones here.
func (s *session) runPanels() []runPanel {
	var all []runPanel
	for _, p := range s.script.Cluster.Protocol.Panels {
		if p.Curves != nil {
			all = append(all, runPanel{p, curves})
		}
	}
	return append(append(all, traces()...),
		runPanel{sim.Answers(), curves},
	)
}

// traces returns the tracing panels: one waterfall per propagation mode, and the merged logs.
func traces() (all []runPanel) {
	for _, carry := range tracing.Carries() {
		name := "trace"
		if carry != string(tracing.Headers) {
			name += "-" + carry
		}
		all = append(all, runPanel{engine.Panel{Name: name, Kind: engine.WaterfallPanel, Legend: "solid: self time; pale: waiting for child spans"},
			func(s *session, _ *engine.Panel, k sim.EventID, _ engine.Time) ([]engine.Row, error) {
				w, err := s.rec.Seek(k)
				if err != nil {
					return nil, err
				}
				return tracing.SpanRows(w, tracing.Carry(carry))
			}})
	}
	return append(all, runPanel{engine.Panel{Name: "joined-logs", Kind: engine.TablePanel, Legend: "all nodes, sorted by local timestamp"},
		func(s *session, _ *engine.Panel, k sim.EventID, _ engine.Time) ([]engine.Row, error) {
			w, err := s.rec.Seek(k)
			if err != nil {
				return nil, err
			}
			return tracing.LogRows(w)
		}})
}

// Context returns a message's traceparent header.
func (s *session) Context(r *schema.Request) (*schema.ContextResponse, error) {
	if len(r.Args) == 0 {
		return nil, errors.New("context: expected a message")
	}
	if s.script.Cluster.Protocol.Recorded != nil { // headers are not recorded
		return &schema.ContextResponse{}, nil
	}
	var m sim.MsgID
	if err := m.ParseLiteral(r.Args[0]); err != nil {
		return nil, err
	}
	read, err := tracing.Read(s.rec.Head(), tracing.Headers)
	if err != nil {
		return nil, err
	}
	return &schema.ContextResponse{Traceparent: read.Parent(m)}, nil
}

// Panel returns a computed panel. If two have the same name, the protocol's wins.
func (s *session) Panel(r *schema.Request) (*schema.PanelResponse, error) {
	k, t, err := momentOf(r.Args)
	if err != nil {
		return nil, err
	}
	name := strings.Join(r.Args[2:], " ")
	var names []string
	for _, p := range s.runPanels() {
		if p.Name != name {
			names = append(names, p.Name)
			continue
		}
		rows, err := p.rows(s, &p.Panel, k, t)
		if err != nil {
			return nil, err
		}
		panel := panelOf(&p.Panel, nil)
		for i := range rows {
			panel.Rows = append(panel.Rows, s.row(&rows[i], "", 0))
		}
		return &schema.PanelResponse{Panel: panel}, nil
	}
	return nil, say.Errorf("panel: expected %s, not %s", engine.OneOf(names), engine.Quote(name))
}

// curves returns the rows of a time-series panel. Each cell is positioned at the end of its interval.
func curves(s *session, p *engine.Panel, k sim.EventID, t engine.Time) ([]engine.Row, error) {
	all, long, err := s.rec.Head().Curves(*p.Curves, p.Every, k, t)
	if err != nil {
		return nil, err
	}
	rows := make([]engine.Row, 0, len(all))
	for _, c := range all {
		r := engine.Row{Name: c.Name, Unit: c.Goal.Unit()}
		for _, x := range c.Points {
			r.Cells = append(r.Cells, engine.Cell{Text: c.Goal.Number(x.Value), At: (x.Stretch + 1) * int(long/p.Every)})
		}
		rows = append(rows, r)
	}
	return rows, nil
}
