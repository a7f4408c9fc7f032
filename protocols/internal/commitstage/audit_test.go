package commitstage_test

import (
	"maps"
	"math/rand/v2"
	"slices"
	"strconv"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/kit/bank"
	"quorumlab/protocols/models/threephase"
	"quorumlab/protocols/models/twophase"
)

func TestTheAuditCountsEveryTransferOnALostDisk(t *testing.T) {
	verbs := []string{"lose", "lose", "crash", "crash", "restart", "restart", "restart", "restart", "restart"}
	for _, p := range []*engine.Protocol{&twophase.Protocol, &threephase.Protocol} {
		compared := 0
		for seed := range uint64(60) {
			rec, random := stagetest.Sandbox(t, p, ""), rand.New(rand.NewPCG(seed, 0))
			var lines []string
			for i := 0; i < 12 && rec.Head().Ending() == nil; i++ {
				verb := verbs[random.IntN(len(verbs))]
				stagetest.Press(t, rec, engine.Incident{Title: verb, Lines: func(s *engine.Snapshot) []string {
					ids := s.Select(func(m engine.Member) bool { return m.Down == (verb == "restart") })
					if len(ids) == 0 {
						return nil
					}
					lines = append(lines, verb+" "+ids[int(seed+uint64(i*i))%len(ids)].String())
					return lines[len(lines)-1:]
				}}, 0)
				rec.Run(rec.Head().Now() + engine.Time(random.Int64N(int64(2*engine.Second))))
				s := &stagetest.Answer(rec).Snapshot
				got := map[engine.OpID]bool{}
				for _, h := range s.Lost {
					got[h.Op] = true
				}
				want := undone(s)
				if compared += len(want); !maps.Equal(got, want) {
					t.Errorf("%s, seed %d, %q: the audit finds %v, not %v", p.Name, seed, lines, got, want)
					break
				}
			}
		}
		if compared < 100 {
			t.Errorf("%s: only %d transfers were lost", p.Name, compared)
		}
	}
}

// undone returns the acknowledged transfers that some participant's present disk has neither committed nor is in doubt about, from the
// records that were written and without a look at any balance.
func undone(s *engine.Snapshot) map[engine.OpID]bool {
	names := map[string]string{}
	for _, m := range s.Past.Sent(bank.Prepare{}) {
		e := m.Value.(bank.Prepare)
		names[e.ID.String()] = e.Tx
	}
	lost := map[engine.OpID]bool{}
	for op := range s.Recent(s.History.Count()) {
		b, _ := bank.BeginOf(op.ID, op.In)
		for _, id := range bank.Participants(nil, b.Changes()) {
			wiped := s.Past.Actions().Last(func(m engine.Moment) bool { return m.Name == "lose" && m.Node == id })
			kinds := map[string]bank.RecordKind{} // a coordinator without its disk may run a request again
			for _, m := range s.Past.Remembered("record").From(wiped) {
				if m.Node == id && names[m.Text] == "t"+strconv.Itoa(int(op.ID)) {
					kinds[m.Text] = bank.RecordKind(m.N)
				}
			}
			if op.Acknowledged() && !slices.ContainsFunc(slices.Collect(maps.Values(kinds)), func(k bank.RecordKind) bool { return k != bank.Aborting }) {
				lost[op.ID] = true
			}
		}
	}
	return lost
}
