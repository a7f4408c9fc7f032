package chubby

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
)

func TestConformance(t *testing.T) {
	var configs []any
	for _, change := range []func(p *Params){
		func(*Params) {},
		func(p *Params) { p.Checks, p.LockDelay = checksCell, 5*engine.Second },
		func(p *Params) { p.Lease, p.Grace, p.Work = 3*engine.Second, 5*engine.Second, 2*engine.Second },
	} {
		p := defaults()
		change(&p)
		configs = append(configs, p)
	}
	enginetest.Run(t, &Protocol, enginetest.Within(3*engine.Minute), enginetest.Params(configs...), enginetest.Draw(randomCommand),
		enginetest.Reconfigures(), enginetest.Recovers(enginetest.Recovery{
			Scenario: "cluster chubby nodes=3 lease=3s election=1s..2s seed=1\nrun until=master\n" +
				"load c1 write-file v% every=1s\nload c2 read-file every=1s\nrun 8s",
			Within: 2*2*engine.Second + 3*engine.Second + 6*defaults().Timeout, // two elections, a lease, and two rounds over the replicas
		}))
}

// randomCommand returns a random command that completes even if no lock is released: each client blocks only on its own lock.
func randomCommand(r *engine.Rand, to engine.NodeID, _ []engine.NodeID) any {
	if to.Letter() != 'c' {
		return nil
	}
	switch r.IntN(6) {
	case 0:
		return Acquire{Lock: "of-" + to.String()}
	case 1:
		return TryAcquire{}
	case 2:
		return Release{}
	case 3:
		return ReadFile{}
	case 4:
		return WriteFile{Value: string(rune('a' + r.IntN(26)))}
	}
	return Write{Value: string(rune('a' + r.IntN(26)))}
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestFaultsHaveTheExpectedOutcome(t *testing.T) {
	scenariotest.Folder(t, "testdata/*.txt", scenariotest.Only(&Protocol))
}
