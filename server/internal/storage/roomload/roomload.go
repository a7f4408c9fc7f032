// Package roomload makes the entries that clients send in the chaos tests of shared rooms.
package roomload

import (
	"fmt"
	"slices"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/scenario"
)

// playingKinds are the kinds of entry in the load of a version 5 room.
var playingKinds = []string{"act", "incident", "revise", "script", "pace", "scenario"}

// Entry returns a client's entry k for a room that it has read so far. In a version 5 room, the client must be allowed to drive, and one
// client must teach.
func Entry(r *roomlog.Room, k int) roomlog.Entry {
	e := roomlog.Entry{Is: "act", Do: fmt.Sprintf("command n%d acquire", k%3+1)}
	if r.Version() < roomlog.PlayingVersion {
		return e
	}
	e.B, e.Upto = r.Branch(), r.Len()
	if k%2 == 0 { // claims to know every act; under load, an honest revise or pace is nearly always stale
		e.Upto = roomlog.EntriesMax
	}
	p, at := r.Scenario(e.B).Cluster.Protocol, r.Stands(e.B)
	switch k % 11 {
	case 2:
		e.Is, e.At, e.Do = "incident", &at, scenario.IncidentName(&p.Sandbox.Incidents[k%len(p.Sandbox.Incidents)])
	case 4:
		e.Is, e.At, e.Do, e.Spans = "pace", &at, "", []int{20_000, 300, 500_000, 1000}
	case 6:
		e.Is, e.At, e.Do = "script", &at, []string{roomlog.SkipGoal, roomlog.StopScript, roomlog.SkipGoal}[k%3]
	case 8:
		e.Is, e.Do = "revise", ""
		e.Scenario = fmt.Sprintf("cluster mutex nodes=3 seed=%d\nload n1,n2,n3 acquire every=50ms\nrun until=inside\nrun 200ms\ncrash n3\n", k)
	case 10:
		e = roomlog.Entry{Is: "scenario", Build: r.Build(), Auto: true, Scenario: fmt.Sprintf("cluster twophase nodes=3 seed=%d\nat 300ms crash n3\n", k)}
	default:
		if p.Name != "mutex" {
			e.Do = []string{"crash n2", "restart n2"}[k%2]
		}
	}
	return e
}

// Missing returns the kinds of entry in a room's load that are not among those that have taken effect.
func Missing(r *roomlog.Room, counted map[string]int) []string {
	kinds := []string{"act"}
	if r.Version() >= roomlog.PlayingVersion {
		kinds = slices.Clone(playingKinds)
	}
	return slices.DeleteFunc(kinds, func(is string) bool { return counted[is] > 0 })
}
