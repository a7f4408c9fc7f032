package lessontest

import (
	"maps"
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
)

// messageKinds returns the kinds of messages that the figure's runs send. A protocol's types don't tell, since one may have many kinds.
func (s *shown) messageKinds() []string {
	kinds := map[string]bool{}
	for _, r := range s.branches {
		w, trace := r.Recording().Head(), r.Recording().Trace()
		for k := sim.EventID(1); k <= w.Count(); k++ {
			for x := range trace.EffectsOf(trace.Event(k)) {
				if x.Kind != engine.Send && x.Kind != engine.SendUnsynced {
					continue
				}
				if m, _, err := w.Table().Load(trace.Bytes(x.Off, x.Len)); err == nil {
					kinds[engine.KindOf(m)] = true
				}
			}
		}
	}
	return slices.Collect(maps.Keys(kinds))
}

// givenNames checks that each name in a figure's scenario is for one of its nodes or kinds of messages.
func (c *checker) givenNames(s *shown) {
	names := s.script.Names()
	if len(names) == 0 {
		return
	}
	known := s.messageKinds()
	for _, r := range s.branches {
		for _, id := range r.Recording().Head().Global().IDs {
			known = append(known, id.String())
		}
	}
	for _, name := range names {
		if s.script.Cluster.Protocol.System != nil {
			c.problem(s.figure.Name.Line, "%s.txt, line %d: a system's nodes are named after its parts; rename the part", s.figure.Name, name.Line)
		} else if !slices.Contains(known, name.Of) {
			c.problem(s.figure.Name.Line, "%s.txt, line %d: cannot name %s; expected one of %s", s.figure.Name, name.Line, name.Of, strings.Join(distinct(known), ", "))
		}
	}
}
