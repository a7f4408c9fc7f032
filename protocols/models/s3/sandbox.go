package s3

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "How many disks can an object lose?",
		Scenario: "cluster s3 client=1 repair=2s slow=200ms latency=20ms seed=1\nregion a d1 d2 d3\nregion b d4 d5 d6\nregion c d7 d8 d9\n" +
			"command c1 put key=cat body=asleep\ncommand c1 put key=dog body=hungry\nload c1 get key=cat think=1s\n",
		Settings: []engine.Setting{
			{Param: "data", Name: "data shards", Choices: []string{"1", "4", "5", "6"}},
			{Param: "parity", Name: "parity shards", Choices: []string{"2", "3", "4"}},
			{Param: "spread", Name: "shard placement", Choices: []string{overZones, anywhere}},
			{Param: "repair", Name: "scrub interval", Choices: []string{"2s", "5s", "1m"}},
		},
		Incidents: []engine.Incident{
			{Title: "Lose zone + 1 disk", Chapter: "A zone and a disk fail", Icon: "disk", Lines: destroy(4)},
			{Title: "Lose a zone", Question: "Does an object survive the loss of a zone?",
				Chapter: "A zone fails", Icon: "disk", Lines: destroy(3)},
			{Title: "Lose a disk", Chapter: "% fails", Icon: "disk", Lines: incident.First(incident.Status("disk"), "lose %")},
			{Title: "Flip a bit", Question: "Is silent corruption found and repaired?",
				Chapter: "A bit flips on %", Icon: "command", Lines: incident.First(intactHolders("cat"), "command % rot key=cat")},
			incident.Asking("Can reads go on without the witness?", incident.Crash("Kill the witness", incident.Role("witness"))),
			incident.Restart("Replace failed nodes"),
		},
		Warmup: 2500 * engine.Millisecond,
		Settle: 6 * engine.Second,
		Fixes:  []string{"data=5 parity=4", "data=1 parity=2", "data=5 parity=4 spread=zones", "data=4 parity=4", "repair=2s"},
	}
}

// destroy returns an incident's lines that destroy count disks, beginning with the first zone in which all disks are running.
func destroy(count int) func(*engine.Snapshot) []string {
	const zoneSize = 3
	return func(s *engine.Snapshot) (lines []string) {
		disks := s.OfRole("disk")
		for first := 0; first+count <= len(disks) && lines == nil; first += zoneSize {
			if hit := disks[first : first+count]; !slices.ContainsFunc(hit, func(id engine.NodeID) bool { return s.Member(id).Down }) {
				for _, id := range hit {
					lines = append(lines, "lose "+id.String())
				}
			}
		}
		return lines
	}
}

// intactHolders targets the disks on which a bit flip would damage a shard of an object. In a corrupt one, it would restore the bit.
func intactHolders(key string) incident.Target {
	return func(s *engine.Snapshot) (ids []engine.NodeID) {
		for id, d := range engine.Each[*disk](s.Running) {
			if p := d.firstShard(key); p != nil && p.intact() {
				ids = append(ids, id)
			}
		}
		return ids
	}
}
