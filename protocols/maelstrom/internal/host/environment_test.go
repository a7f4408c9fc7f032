package host

import (
	"fmt"
	"testing"
)

func TestAGuestGetsOnlyTheSettingsThatItsCodeNames(t *testing.T) {
	code := []byte("\x00asm…SIGTERMGOSSIP_MSBATCH_DELAYGOGCHOME_PATH")
	environment := []string{"TERM=xterm", "GOSSIP_MS=5", "SHLVL=2", "BATCH_DELAY=a=b", "GOGC=off", "HOME=/root", "_=/bin/x", "PATH=/bin"}
	variables, names := variablesFor(code, environment)
	wantEqual(t, fmt.Sprint(variables, names), "[BATCH_DELAY=a=b GOSSIP_MS=5] [BATCH_DELAY GOSSIP_MS]")
}

func TestASettingReachesTheGuest(t *testing.T) {
	t.Setenv("NOT_IN_THE_CODE", "1")
	t.Setenv("BATCH_DELAY", "30")
	d := startGuest(t, load(t), 1)
	wantEqual(t, d.step("settings NOT_IN_THE_CODE"), "30 \n")
}
