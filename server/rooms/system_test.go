package rooms

import (
	"testing"

	"quorumlab/protocols/all"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/protocols/scenario"
)

func TestTheServerChecksActionsOnASystemByItsMachinesNames(t *testing.T) {
	const text = "system\npart db cassandra node=3\nvisitors people\n  on save\n    call db insert key=$id value=x\n"
	r := roomlog.New(all.Protocol)
	for _, e := range []roomlog.Entry{{Is: "open", V: roomlog.LatestVersion, Scenario: text}, {Is: "join", U: "ana", Name: "Ana"}} {
		if out := r.Apply(e); out.Reason != "" {
			t.Fatal(out.Say)
		}
	}
	for line, valid := range map[string]bool{"crash db.n2": true, "command people.1 visit save": true, "crash db.n4": false, "command people.1 visit load": false} {
		if out := r.Try(roomlog.Entry{Is: "act", By: 1, K: 1, Do: line}); (out.Reason == "") != valid {
			t.Errorf("%s: %+v", line, out)
		}
	}
	if !all.Together([]string{scenario.System, scenario.System}) || all.Together([]string{scenario.System, "kafka"}) {
		t.Error("a room can switch between systems, and not from a system to an engine")
	}
}
