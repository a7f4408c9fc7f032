package roomtest

import "testing"

func TestTheRoomClientAgainstARealServer(t *testing.T) {
	s := startSite(t)
	for _, name := range []string{"poll", "gap", "logRestart", "codeChange", "failedFold", "offline", "tables"} {
		t.Run(name, func(t *testing.T) { s.runWithDevices(t, "client.ts", name) })
	}
}
