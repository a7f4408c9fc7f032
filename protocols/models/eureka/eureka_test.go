package eureka

import (
	"testing"

	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

func TestConformance(t *testing.T) {
	var configs []any
	for _, change := range []func(p *Params){
		func(*Params) {},
		func(p *Params) { p.Known, p.SelfPreservation = false, false },
		func(p *Params) { p.LeaseBug, p.WaitWhenSyncEmpty = false, 0 },
	} {
		p := defaults()
		change(&p)
		configs = append(configs, p)
	}
	enginetest.Run(t, &Protocol, enginetest.Params(configs...), enginetest.Reconfigures(), recovery(1), recovery(2))
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestNoOrderOfRenewalsLeasesAndSweepsEvictsTooMany(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}
