package transactions

import (
	"strings"
	"testing"

	"quorumlab/protocols/internal/stagetest"
)

// An incident at the very start, which is where an embed opens, replaces the opening statements.
func TestTheDiskCanBeLostOnceTheReaderHasRunAStatement(t *testing.T) {
	box := Protocol.Sandbox
	withoutOpening, _, _ := strings.Cut(box.Scenario, "\n")
	for _, text := range []string{box.Scenario, withoutOpening + "\n"} {
		for lines, want := range map[string]bool{
			"run 1s\n": false,
			"run 1s\ncommand c1 sql \"UPDATE doctors SET on_call = false\"\nrun 1ms\n": false,
			"run 1s\ncommand c1 sql \"UPDATE doctors SET on_call = false\"\nrun 1s\n":  true,
		} {
			snapshot := stagetest.WarmedUp(t, &Protocol, text+lines).Head().Snapshot(nil)
			if got := len(loseServersDisk(snapshot)) > 0; got != want {
				t.Errorf("the incident applies: %t, want %t, after\n%s", got, want, text+lines)
			}
		}
	}
}
