package sharding

import (
	"testing"

	"quorumlab/protocols/search"
)

func TestNoOrderOfEventsOrCrashLosesAMigratingKey(t *testing.T) {
	for _, via := range []string{viaClient, viaRouter} {
		p := Protocol.Explore.Params.(Params)
		p.Via = via
		search.Exhaustive(t, &Protocol, search.Options{Params: p})
	}
}

func TestASearchFindsTheViolationThatEachBugCauses(t *testing.T) {
	for broken, bugs := range map[string][]func(*Params){
		"arrives":      {func(p *Params) { p.MigratingFirst = true }, func(p *Params) { p.SourceFirst = true }},
		"linearizable": {func(p *Params) { p.KeepsWriting = true }, func(p *Params) { p.Replaces = true }},
	} {
		for i, change := range bugs {
			p := Protocol.Explore.Params.(Params)
			change(&p)
			s, err := search.New(&Protocol, search.Options{Params: p})
			if err != nil {
				t.Fatal(err)
			}
			s.Run(t.Context())
			if v := s.Result().Violation; v == nil || v.Name != broken {
				t.Errorf("%s, bug %d: found %+v", broken, i+1, v)
			}
		}
	}
}
