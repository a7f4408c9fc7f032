package faults

import (
	"slices"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/sim"
	"quorumlab/wasm/internal/explain/phrase"
)

// An Undo is the actions that end every fault that lasts. A removed node and a schedule of crashes can't be undone.
type Undo struct {
	Title string // an imperative: "Resume n1"
	Icon  string // as in [engine.Incident]
	Lines []string
}

// Undo returns the repair for the faults that are in effect in a world, which has had all of the run's actions. It has no lines if there
// are none.
func (r *Run) Undo(w *sim.World) Undo {
	s := w.Snapshot(nil)
	kinds := []Undo{
		r.ofNodes(s, "Restart", "restart", "restart %", func(m engine.Member) bool { return m.Down && !r.startsWith("crash", m.ID) }),
		r.ofNodes(s, "Resume", "restart", "resume %", func(m engine.Member) bool { return m.Paused }),
		r.ofNodes(s, "Speed up", "heal", "slow % speed=100%", func(m engine.Member) bool { return m.Slow && !r.startsWith("slow", m.ID) }),
		r.ofNodes(s, "Let go of", "restart", "manual % off", func(m engine.Member) bool { return waitsForPerson(w, m) && !r.startsWith("manual", m.ID) }),
		{Title: "Heal the network", Icon: "heal", Lines: slices.Concat(healing(w), r.normalLinks(w))},
		{Title: "Release the messages", Icon: "heal", Lines: releases(w)},
		{Title: "Correct the clocks", Icon: "skew", Lines: r.normalClocks(s)},
	}
	kinds = slices.DeleteFunc(kinds, func(u Undo) bool { return len(u.Lines) == 0 })
	if len(kinds) == 1 {
		return kinds[0]
	}
	all := Undo{Title: "Repair everything", Icon: "heal"}
	for _, u := range kinds {
		all.Lines = append(all.Lines, u.Lines...)
	}
	return all
}

// ofNodes returns the repair that applies a line to each node that matches. The first % in the line stands for the node.
func (r *Run) ofNodes(s *engine.Snapshot, title, icon, line string, match func(engine.Member) bool) Undo {
	u := Undo{Icon: icon}
	var names []string
	for _, id := range s.Select(match) {
		names = append(names, id.String())
		u.Lines = append(u.Lines, strings.Replace(line, "%", id.String(), 1))
	}
	if len(names) > 0 {
		u.Title = title + " " + phrase.Nodes(names)
	}
	return u
}

// waitsForPerson reports whether a node is driven by hand without a limit. One with patience belongs to a student in a room.
func waitsForPerson(w *sim.World, m engine.Member) bool {
	node, _ := w.Node(m.ID)
	return node.Flags&sim.FlagManual != 0 && !w.Passes(m.ID, m.ID)
}

// startsWith reports whether the setup applies an action to a node.
func (r *Run) startsWith(verb string, id engine.NodeID) bool {
	return slices.ContainsFunc(r.setup, func(line string) bool { return verbOf(line) == verb && subjectOf(line) == id.String() })
}

func healing(w *sim.World) []string {
	if slices.ContainsFunc(w.Links(), func(l sim.LinkView) bool { return l.State == sim.LinkCut }) {
		return []string{"heal"}
	}
	return nil
}

func releases(w *sim.World) (lines []string) {
	for _, rule := range w.Rules() {
		lines = append(lines, sim.Line(sim.Release(rule)))
	}
	return lines
}

// linesOf returns the lines with a verb among all changes, in order.
func (r *Run) linesOf(verb string) (lines []string) {
	for i := range r.Changes {
		for _, line := range r.Changes[i].Lines {
			if verbOf(line) == verb {
				lines = append(lines, line)
			}
		}
	}
	return lines
}

// normalLink returns a link line without what makes the link unusual.
func normalLink(line string) string {
	return strings.Join(slices.DeleteFunc(strings.Fields(line), func(word string) bool {
		key, _, isSetting := strings.Cut(word, "=")
		return isSetting && key != "kind" && key != "both"
	}), " ")
}

// normalLinks returns the lines that give the changed links their first settings again. It leaves out those that would do nothing,
// because a link can be named in several ways.
func (r *Run) normalLinks(w *sim.World) (lines []string) {
	changed := slices.DeleteFunc(r.linesOf("link"), r.restores)
	if len(changed) > 0 && w.Clonable() {
		w = w.Checkpoint()
	}
	for _, line := range changed {
		normal := normalLink(line)
		if i := slices.IndexFunc(r.setup, func(first string) bool { return normalLink(first) == normal }); i >= 0 {
			normal = r.setup[i]
		}
		words, _ := engine.Words(normal)
		a, err := w.ParseAction(words)
		if err != nil || slices.Contains(lines, normal) || w.Pointless(a) != nil {
			continue
		}
		if !w.Clonable() || w.Apply(a) == nil {
			lines = append(lines, normal)
		}
	}
	return lines
}

func (r *Run) normalClocks(s *engine.Snapshot) (lines []string) {
	for _, m := range s.Members {
		if line := r.normalClock(m.ID.String()); line != "" {
			lines = append(lines, line)
		}
	}
	return lines
}

// normalClock returns the line that takes back the changes so far to a node's clock, or "" if none is left. The time that a wrong rate
// has gained or lost stays.
func (r *Run) normalClock(node string) string {
	var offset engine.Duration
	wrongRate := false
	for _, line := range r.linesOf("skew") {
		if subjectOf(line) != node {
			continue
		}
		if rate := valueOf(line, "rate"); rate != "" {
			wrongRate = rate != "100%"
		}
		if added, err := engine.ParseDuration(valueOf(line, "offset")); err == nil {
			offset += added
		}
	}
	if !wrongRate && offset == 0 {
		return ""
	}
	line := "skew " + node
	if wrongRate {
		line += " rate=100%"
	}
	if offset != 0 {
		line += " offset=" + max(-offsetMax, min(-offset, offsetMax)).String()
	}
	return line
}

// offsetMax is the most that one action can add to a clock.
const offsetMax = engine.Hour
