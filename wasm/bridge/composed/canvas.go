package composed

import (
	"strings"

	"quorumlab/protocols/compose/edit"
	"quorumlab/wasm/internal/schema"
)

func (*designer) Describe(r *schema.Request) (*schema.DesignDescription, error) {
	v, err := edit.Describe(r.Body)
	if err != nil {
		return nil, err
	}
	return &schema.DesignDescription{
		Components:  schema.Map(v.Components, componentOf),
		Connections: schema.Map(v.Connections, connectionOf),
		Offers:      schema.Map(v.Offers, offerOf),
		Loads:       schema.Map(v.Loads, loadOf),
		Incidents:   schema.Map(v.Incidents, incidentOf),
		Targets:     schema.Map(v.Targets, targetOf),
		Regions:     schema.Map(v.Regions, regionOf),
		Notes:       schema.Map(v.Notes, noteOf),
		Title:       v.Title,
		Run:         v.Run,
		End:         v.End,
		Audited:     v.Audited,
		Next:        schema.DesignStep(v.Next),
	}, nil
}

func (*designer) Edit(r *schema.Request) (*schema.EditedDesign, error) {
	gesture, text, _ := strings.Cut(r.Body, "\n")
	edited, err := edit.Apply(text, gesture)
	if err != nil {
		return nil, err
	}
	return &schema.EditedDesign{Text: edited.Text, Added: edited.Added}, nil
}

func componentOf(c edit.Component) schema.DesignComponent {
	return schema.DesignComponent{Name: c.Name, Role: c.Role, Title: c.Title, Engine: c.Engine, Help: c.Help, Line: c.Line,
		Machines: c.Machines, Settings: schema.Map(c.Settings, settingOf), Remove: c.Remove, Summary: c.Summary,
		Position: (*schema.DesignPoint)(c.Position), Handlers: schema.Map(c.Handlers, handlerOf),
		Placement: schema.Map(c.Placement, settingOf), Faults: schema.Map(c.Faults, faultOf), Rename: c.Rename,
		AddRoute: c.AddRoute}
}

func handlerOf(h edit.Handler) schema.DesignHandler {
	return schema.DesignHandler{Name: h.Name, Title: h.Title, Settings: schema.Map(h.Settings, settingOf),
		Remove: h.Remove, Statements: schema.Map(h.Statements, statementOf)}
}

func connectionOf(c edit.Connection) schema.DesignConnection {
	return schema.DesignConnection{From: c.From, To: c.To, Title: c.Title, Line: c.Line,
		Settings: schema.Map(c.Settings, settingOf), Remove: c.Remove, Also: c.Also, ID: c.ID, Via: c.Via, Handler: c.Handler,
		Label: c.Label, Detail: c.Detail, Order: c.Order}
}

func offerOf(o edit.Offer) schema.DesignOffer {
	return schema.DesignOffer{From: o.From, To: o.To, Title: o.Title, Help: o.Help, Gesture: o.Gesture, Handler: o.Handler}
}

func loadOf(l edit.Load) schema.DesignLoad {
	return schema.DesignLoad{Visitors: l.Visitors, Route: l.Route, Title: l.Title,
		Settings: schema.Map(l.Settings, settingOf), Start: l.Start, End: l.End, Rate: l.Rate}
}

func incidentOf(in edit.Incident) schema.DesignIncident {
	return schema.DesignIncident{Title: in.Title, Machine: in.Machine, Remove: in.Remove, Line: in.Lines[0],
		Label: in.Label, Box: in.Box, Start: in.Start, End: in.End, Move: in.Move}
}

func targetOf(t edit.Target) schema.DesignTarget {
	return schema.DesignTarget{Line: t.Line, Goal: t.Goal, Title: t.Title, Bound: (*schema.DesignSetting)(t.Bound)}
}

func regionOf(r edit.Region) schema.DesignRegion {
	return schema.DesignRegion{Name: r.Name, Machines: r.Machines}
}

func noteOf(n edit.Note) schema.DesignNote {
	return schema.DesignNote{Name: n.Name, Text: n.Text, Position: (*schema.DesignPoint)(n.Position), Rewrite: n.Rewrite,
		Remove: n.Remove}
}

func settingOf(s edit.Setting) schema.DesignSetting { return schema.DesignSetting(s) }

func statementOf(s edit.Statement) schema.DesignStatement { return schema.DesignStatement(s) }

func faultOf(f edit.Fault) schema.DesignFault { return schema.DesignFault(f) }
