package edit

import (
	"slices"
	"strings"

	"quorumlab/protocols/compose/internal/plan"
	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/sim"
)

// A Region is a named group of machines.
type Region struct {
	Name     string
	Machines []string

	line int
}

// regionLatency is the one-way latency between a new region and the others.
const regionLatency = "40ms"

// regions lists the region lines.
func (d *document) regions() (all []Region) {
	for _, m := range d.timeline() {
		if declared, ok := m.action().(sim.Region); ok {
			r := Region{Name: declared.Name, line: m.Line}
			for _, id := range declared.Nodes {
				r.Machines = append(r.Machines, d.plan.Machine(id).Name)
			}
			all = append(all, r)
		}
	}
	return all
}

// placement offers a region for each machine.
func placement(regions []Region, machines []*plan.Machine) (all []Setting) {
	choices := []string{none, "eu", "us", "asia"}
	for _, r := range regions {
		if !slices.Contains(choices, r.Name) {
			choices = append(choices, r.Name)
		}
	}
	for _, m := range machines {
		s := Setting{Name: m.Name, Help: "a new region is " + regionLatency + " from the others", Value: none, Choices: choices, Gesture: "region " + m.Name}
		if i := slices.IndexFunc(regions, func(r Region) bool { return slices.Contains(r.Machines, m.Name) }); i >= 0 {
			s.Value = regions[i].Name
		}
		all = append(all, s)
	}
	return all
}

func (d *document) writeRegion(r Region) {
	var words []engine.Word
	for _, value := range append([]string{"region", r.Name}, r.Machines...) {
		words = append(words, engine.Word{Value: value})
	}
	d.rewrite(r.line, words)
}

// leaveRegions takes machines out of their regions. An empty region stays, since other lines may name it.
func (d *document) leaveRegions(leaves func(machine string) bool) {
	for _, r := range d.regions() {
		if slices.ContainsFunc(r.Machines, leaves) {
			r.Machines = slices.DeleteFunc(r.Machines, leaves)
			d.writeRegion(r)
		}
	}
}

func (d *document) setRegion(machine, name string) error {
	if d.machine(machine) == nil {
		return say.Errorf("there is no machine %s", engine.Quote(machine))
	}
	regions, after := d.regions(), d.declared(d.plan.Design.Lines)
	d.leaveRegions(func(m string) bool { return m == machine })
	lines := []string{"region " + engine.Quote(name) + " " + machine}
	for _, r := range regions {
		if r.Name == name {
			if !slices.Contains(r.Machines, machine) {
				r.Machines = append(r.Machines, machine)
			}
			d.writeRegion(r)
			return nil
		}
		after, lines = r.line, append(lines, strings.Join([]string{"link", r.Name, engine.Quote(name), "latency=" + regionLatency, "both=true"}, " "))
	}
	if name != none {
		d.insert(after, lines...)
	}
	return nil
}
