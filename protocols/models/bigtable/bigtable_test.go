package bigtable

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestConformance(t *testing.T) {
	short := defaults()
	short.Lease, short.Poll, short.Memtable, short.Tables = 3*engine.Second, 500*engine.Millisecond, 2, 2
	one := short
	one.Borders, one.Bloom = nil, false
	enginetest.Run(t, &Protocol, enginetest.Within(3*engine.Minute), enginetest.Params(defaults(), short, one), enginetest.Draw(randomCommand),
		enginetest.Reconfigures(), enginetest.Recovers(enginetest.Recovery{
			Scenario: "cluster bigtable lease=3s poll=500ms seed=1\nload c1 write a x v% every=500ms\nload c2 read z every=500ms\nrun 2s",
			Within:   short.Lease + engine.Duration(short.Attempts+2)*short.Poll + 5*short.Retry, // a retry at each level of the location tree
			Blocks: func(o enginetest.Outage, client string) string {
				switch {
				case o.Returned:
				case o.Role == "chubby":
					return "no server serves without its lock"
				case o.Role == "gfs" && client == "c1":
					return "a write needs the commit log"
				}
				return ""
			},
		}))
}

// randomCommand returns a random command on a small set of rows.
func randomCommand(r *engine.Rand, to engine.NodeID, members []engine.NodeID) any {
	row, column := string(rune('k'+r.IntN(4))), string(rune('x'+r.IntN(2)))
	switch to.Letter() {
	case 'm':
		if r.IntN(3) == 0 {
			return Split{row}
		}
		var servers []engine.NodeID
		for _, id := range members {
			if id.Letter() == 's' {
				servers = append(servers, id)
			}
		}
		return Move{[]string{rootTablet, metadataTablet, lastTablet, "m"}[r.IntN(4)], servers[r.IntN(len(servers))]}
	case 's':
		return []any{Minor{}, Merging{}, Major{}}[r.IntN(3)]
	}
	switch r.IntN(5) {
	case 0:
		return Delete{row, column}
	case 1:
		return Scan{}
	case 2:
		return Read{Row: row}
	}
	return Write{row, column, string(rune('1' + r.IntN(9)))}
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestFaultsHaveTheExpectedOutcome(t *testing.T) {
	scenariotest.Folder(t, "testdata/*.txt", scenariotest.Only(&Protocol))
}
