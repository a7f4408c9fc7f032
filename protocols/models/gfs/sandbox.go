package gfs

import (
	"slices"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/incident"
)

func sandbox() *engine.Sandbox {
	return &engine.Sandbox{
		Question: "Can an appended record appear twice?",
		Scenario: "cluster gfs chunkserver=4 client=1 lease=10s heart-beat=2s silence=6s latency=10ms seed=1\nload c1 append % len=1 think=1s\n",
		Settings: []engine.Setting{
			{Param: "chunkserver", Name: "chunkservers", Choices: []string{"3", "4", "5", "6"}},
			{Param: "replicas", Name: "replicas per chunk", Choices: []string{"2", "3", "4"}},
			{Param: "attempts", Name: "client attempts", Choices: []string{"1", "3", "5"}},
			{Param: "lease", Name: "chunk lease", Choices: []string{"5s", "10s", "1m"}},
			{Param: "silence", Name: "heartbeat timeout", Choices: []string{"6s", "15s"}},
		},
		Incidents: []engine.Incident{
			{Title: "Cut a replica's link", Chapter: "% loses a secondary", Icon: "cut", Lines: cutSecondary, When: hasRoom},
			incident.Asking("How long do appends wait for a new primary?", incident.Crash("Kill the primary", primary)),
			incident.Asking("Can appends go on without a secondary?", incident.Crash("Kill a secondary", secondaries)),
			incident.Asking("Can clients append without the master?", incident.Crash("Kill the master", incident.Role("master"))),
			{Title: "Re-replicate", Chapter: "% re-replicates", Icon: "command", Lines: reReplicate, Repairs: true,
				Question: "How does a chunk get its replicas back?"},
			incident.Between(resetLinks, incident.Repair(), nil),
		},
		Warmup: 3 * engine.Second,
		Settle: 16 * engine.Second,
		Fixes:  []string{"attempts=1"},
	}
}

// lastChunk returns the master's metadata for the chunk to which records are being appended.
func lastChunk(s *engine.Snapshot) *chunk {
	for _, m := range engine.Each[*master](&s.Global) {
		if len(m.chunks) > 0 {
			return &m.chunks[len(m.chunks)-1]
		}
	}
	return new(chunk)
}

func primary(s *engine.Snapshot) []engine.NodeID { return []engine.NodeID{lastChunk(s).Primary} }

func secondaries(s *engine.Snapshot) []engine.NodeID {
	c := lastChunk(s)
	return without(c.has, c.Primary)
}

// cutSecondary cuts the primary off from the secondary that is farthest along the chain. Pushes must still succeed, so if they
// use that link, it loses only the mutations.
func cutSecondary(s *engine.Snapshot) []string {
	c := lastChunk(s)
	at := slices.Index(c.has, c.Primary)
	if s.Impaired || at < 0 || len(c.has) < 2 {
		return nil
	}
	far := c.has[0]
	if 2*at < len(c.has) {
		far = c.has[len(c.has)-1]
	}
	if gap := slices.Index(c.has, far) - at; gap == 1 || gap == -1 {
		return []string{"link " + c.Primary.String() + " " + far.String() + " kind=Mutate loss=100%"}
	}
	return []string{"cut " + c.Primary.String() + " " + far.String()}
}

// hasRoom reports whether the primary has room for a record and its retry.
func hasRoom(s *engine.Snapshot) bool {
	c := lastChunk(s)
	n, up := engine.Find[*chunkserver](s.Running, c.Primary)
	if !up || len(n.chunks) == 0 {
		return false
	}
	k := len(n.chunks) - 1
	return n.isPrimary(k) && n.chunks[k].end() <= perChunk-3
}

// reReplicate applies once the master knows of a chunk that is short of replicas, and of a chunkserver that can take one.
func reReplicate(s *engine.Snapshot) []string {
	for id, m := range engine.Each[*master](s.Running) {
		short := func(c chunk) bool { return len(c.has) > 0 && len(c.has) < min(m.Params.Replicas, len(m.alive)) }
		if m.op == 0 && slices.ContainsFunc(m.chunks, short) {
			return []string{"command " + id.String() + " re-replicate"}
		}
	}
	return nil
}

// resetLinks undoes the message loss of cutSecondary, which healing the network does not.
func resetLinks(s *engine.Snapshot) (lines []string) {
	servers := s.OfRole("chunkserver")
	for i := 0; s.Impaired && i < len(servers); i++ {
		for _, other := range servers[i+1:] {
			lines = append(lines, "link "+servers[i].String()+" "+other.String()+" both=true")
		}
	}
	return lines
}
