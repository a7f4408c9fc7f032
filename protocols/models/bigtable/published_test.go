package bigtable

import (
	"os"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/scenario"
	"quorumlab/protocols/scenario/scenariotest"
)

// §5.1: with 1 KB METADATA rows and 128 MB tablets, the location hierarchy can address 2³⁴ tablets, or 2⁶¹ bytes.
func TestTheLocationHierarchyAddressesAsManyTabletsAsInThePaper(t *testing.T) {
	text, err := os.ReadFile("scenarios/cold.txt")
	if err != nil {
		t.Fatal(err)
	}
	script, err := scenario.Parse(string(text), scenariotest.Only(&Protocol))
	if err != nil {
		t.Fatal(err)
	}
	res, err := scenario.Run(script)
	if err != nil {
		t.Fatal(err)
	}
	c, _ := engine.Find[*client](res.Main().Recording().Head().Global(), engine.ID('c', 1))
	const row, tablet = 1 << 10, 1 << 27
	tablets := 1
	for range c.roundTrips - 1 { // the first round trip is to Chubby; each of the others reads one level of the hierarchy
		tablets *= tablet / row
	}
	if tablets != 1<<34 || tablets*tablet != 1<<61 {
		t.Errorf("the hierarchy addresses %d tablets, want 2^34", tablets)
	}
}
