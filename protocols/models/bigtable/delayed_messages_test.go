package bigtable

import (
	"strings"
	"testing"

	"quorumlab/protocols/scenario/scenariotest"
)

const (
	oneTablet = `cluster bigtable server=2 client=1 borders="" lease=3s poll=500ms latency=10ms seed=1` + "\n"
	written   = "ok  expect acknowledged c1 = 1"
)

func TestASplitFinishedByAServerDeclaredDeadViolatesNoInvariant(t *testing.T) {
	scenariotest.Says(t, &Protocol, oneTablet+`run 100ms
command m1 split m
run 15ms
hold from=s2 to=m1
pause s2
run 4s
resume s2
run 100ms
release
run 5s
command c1 write a x 1
run 10s
expect acknowledged c1 = 1
`, written)
}

func TestTheMasterAcceptsNoTabletFromAServerDeclaredDead(t *testing.T) {
	scenariotest.Says(t, &Protocol, oneTablet+`run 100ms
command m1 split m
run 15ms
hold from=g1 to=s1 kind=Files
pause s2
run 4s
resume s2
run 100ms
release
run 5s
command c1 write a x 1
run 10s
expect acknowledged c1 = 1
`, written)
}

func TestATabletLoadedByAServerDeclaredDeadViolatesNoInvariant(t *testing.T) {
	scenariotest.Says(t, &Protocol, strings.Replace(oneTablet, "server=2", "server=3", 1)+`run 100ms
hold from=g1 to=s3 kind=Files
command m1 move last to=s3
run 200ms
pause s3
run 6s
command c1 write a x 1
run 2s
release
resume s3
run 1s
expect acknowledged c1 = 1
command c1 write a x 2
run 1s
expect acknowledged c1 = 2
`, "ok  expect acknowledged c1 = 2")
}

func TestATabletHasOneSplitInProgressAtATime(t *testing.T) {
	scenariotest.Says(t, &Protocol, oneTablet+`run 100ms
hold from=g1 to=s2
command m1 split n
run 50ms
crash m1
restart m1
run 300ms
command m1 split k
run 50ms
release
run 1s
crash s2
run 10s
command c1 write a x 1
run 10s
expect acknowledged c1 = 1
`, written)
}

func TestARestartedMasterAssignsNoTabletUntilTheLogIsSealed(t *testing.T) {
	scenariotest.Says(t, &Protocol, oneTablet+`run 100ms
hold from=m1 to=g1
pause s1
run 4s
crash m1
restart m1
run 2s
release
run 1s
`, "6160ms     s2 loads tablet root and starts serving it.")
}
