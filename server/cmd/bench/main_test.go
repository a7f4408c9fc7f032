package main

import (
	"strings"
	"testing"
)

func TestFlagsThatContradictEachOtherAreRefused(t *testing.T) {
	for o, valid := range map[options]bool{
		{}:                              true,
		{scaling: true, record: true}:   true,
		{browser: true, against: "old"}: true,
		{browser: true, against: "old", pages: true}:  true,
		{storage: true, against: "old", data: "kept"}: true,
		{storage: true}: false,
		{storage: true, against: "old", pages: true}:   false,
		{storage: true, against: "old", relay: true}:   false,
		{relay: true, data: "kept"}:                    false,
		{pages: true, relay: true}:                     false,
		{pages: true, scaling: true}:                   false,
		{relay: true, scaling: true}:                   false,
		{against: "old"}:                               false,
		{browser: true, against: "old", relay: true}:   false,
		{browser: true, against: "old", scaling: true}: false,
		{browser: true, against: "old", record: true}:  false,
	} {
		if err := o.check(); (err == nil) != valid {
			t.Errorf("%+v: got %v", o, err)
		}
	}
}

func TestOnlySelectsByNameAndNeverSelectsNothing(t *testing.T) {
	all := []benchmark{{name: "search"}, {name: "native-search"}}
	if got, err := selected(all, "^search"); err != nil || len(got) != 1 || got[0].name != "search" {
		t.Errorf("got %v, %v", got, err)
	}
	for pattern, want := range map[string]string{"serch": `"native-search"`, "(": "-only: "} {
		if _, err := selected(all, pattern); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q: got %v, want an error with %s", pattern, err, want)
		}
	}
}
