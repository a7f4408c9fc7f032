package protocols

import (
	"io/fs"
	"strings"
	"testing"
)

func TestContentsHaveAHeadingAndFilesThatExist(t *testing.T) {
	groups, err := ContentsIn(Scenarios("raft"), "raft")
	if err != nil || len(groups) < 2 || groups[0].Title != "Leader election" || groups[0].Names[0] != "election" {
		t.Fatalf("got %+v, %v", groups, err)
	}
	for _, g := range groups {
		for _, name := range g.Names {
			if _, err := fs.Stat(Scenarios("raft"), "scenarios/"+name+".txt"); err != nil {
				t.Errorf("%s: %v", g.Title, err)
			}
		}
	}
	if groups, err = ContentsIn(Scenarios("twophase"), "twophase"); err != nil || groups[1].Names[4] != "order-blocked" || groups[1].Beside["order-blocked"] != "saga/order-goes-on" {
		t.Errorf("beside another: got %+v, %v", groups, err)
	}
	if groups, err := ContentsIn(Scenarios("mutex"), "mutex"); err != nil || groups != nil {
		t.Errorf("mutex has no contents: got %+v, %v", groups, err)
	}
}

func TestTheDocumentationOfAProtocolIsAtHand(t *testing.T) {
	if doc, err := Doc("mutex"); err != nil || !strings.Contains(doc, "// Package mutex models two classic algorithms for distributed mutual exclusion") {
		t.Errorf("got %q, %v", doc, err)
	}
	if _, err := Doc("no-such"); err == nil || !strings.Contains(err.Error(), "no-such/doc.go") {
		t.Errorf("got %v", err)
	}
}
