package main

import (
	"slices"
	"testing"

	"quorumlab/protocols"
	"quorumlab/protocols/all"
	"quorumlab/protocols/analysis/conformance"
	"quorumlab/server/catalog"
)

func TestEveryRecordedScenarioIsPrerenderedWithRoomForItsStrip(t *testing.T) {
	listed, err := figures()
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range all.Protocols() {
		for _, name := range conformance.Names(protocols.Scenarios(e.Protocol.Name)) {
			key := catalog.FirstKey(catalog.InPlayer, e.Protocol.Name+"/"+name, "", "")
			if !slices.ContainsFunc(listed, func(w wanted) bool {
				_, checked := w.Attributes["data-checked"]
				return checked && w.Key == key
			}) {
				t.Errorf("%s/%s is not prerendered as a checked scenario", e.Protocol.Name, name)
			}
		}
	}
}
