package staged

import (
	"testing"

	"quorumlab/protocols/models/s3"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestSceneNeedsAZoneForEachRegion(t *testing.T) {
	for regions, want := range map[string]bool{"": true, "region a d1 d2\nregion b d3": true, "region a d1 d2 d3\nregion b c1": false} {
		script, err := scenario.Parse("cluster s3 disk=3\n"+regions+"\n", scenariotest.Only(&s3.Protocol))
		if err != nil {
			t.Fatal(err)
		}
		res, err := scenario.Run(script)
		if err != nil {
			t.Fatal(err)
		}
		if got := Scene(res.Main().Recording().Head(), nil) != nil; got != want {
			t.Errorf("%q: has a scene: %t, want %t", regions, got, want)
		}
	}
}
