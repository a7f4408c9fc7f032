package phrase_test

import (
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/wasm/internal/explain/phrase"
)

func TestActionsAreNamedAfterTheMostSignificant(t *testing.T) {
	for lines, want := range map[string]string{
		"heal;crash n1 disk=lost":              "n1 crashes",
		"crash n1;crash n2":                    "n1 and n2 crash",
		"pause n1;pause n2;pause n3":           "3 nodes pause",
		"cut n1 n2 both=true":                  "Link from n1 to n2 is cut",
		"cut n1 n2;cut n1 n3":                  "n1 is cut off",
		"cut n1 n2;cut n3 n4":                  "Network partition",
		"slow n1 speed=100%":                   "n1 is back to full speed",
		"skew n1 rate=100%":                    "n1's clock runs at the normal rate",
		"skew n1 rate=90%":                     "n1's clock is skewed",
		"set loss=10%":                         "Setting changes: loss=10%",
		"fail n1 every=15s count=1":            "A crash is scheduled",
		"fail n1,n2 every=15s count=1":         "Crashes are scheduled",
		"fail n1 every=exp(10m)":               "Random crashes begin",
		"decide n2 doubt abort about=t1":       "n2 will choose “abort”",
		"decide n2 vote no;decide n3 vote no":  "n2 and n3 will choose “no”",
		"decide n2 vote no;decide n3 vote yes": "Decisions are set for n2 and n3",
		"decide n2 vote no;crash n1":           "n1 crashes",
		"lose a":                               "region a loses its disk",
		"choose n1 0;drop n1.4;heal":           "The network heals",
		"deliver n1.3;drop n1.4;reseed":        "A message from n1 is dropped",
	} {
		if got := phrase.Actions(strings.Split(lines, ";"))[0].Title; got != want {
			t.Errorf("%s: got %q, want %q", lines, got, want)
		}
	}
	if all := phrase.Actions([]string{"region eu n1", "drop n1.4", "decide n2 vote no"}); !all[0].Fault || all[1].Fault || all[2].Fault {
		t.Errorf("only the move is a fault: %+v", all)
	}
}

func TestNamesReplaceOnlyWholeNodeIDs(t *testing.T) {
	got := phrase.Names{"n1": "Payment"}.Replace("n1's peer n10 drops n1.4 (n1), sets to=n1 and /n1 on n1.")
	if want := "Payment's peer n10 drops n1.4 (Payment), sets to=n1 and /n1 on Payment."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestAPluralTitleTakesABareApostrophe(t *testing.T) {
	got := phrase.Names{"c1": "Orders", "n1": "Payment"}.Replace("c1's get fails, and n1's timer fires")
	if want := "Orders' get fails, and Payment's timer fires"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}

func TestOnlyNamedCardsGiveNames(t *testing.T) {
	names := phrase.Names{}
	names.AddFrom(&engine.Scene{Cards: []*engine.Card{
		{End: "c1", Title: "Shoppers", Icon: engine.UsersIcon, IsNamed: true},
		{End: "n1", Title: "Broker"},
		{End: "n2", Title: "Payments", IsNamed: true},
		{End: "n3", Title: "Twin", IsNamed: true},
		{End: "n4", Title: "Twin", IsNamed: true},
	}})
	got := names.Replace("c1 orders from n1 and n2. c1's request reaches n3, which tells c1.")
	if want := "A shopper orders from n1 and Payments. A shopper's request reaches n3, which tells a shopper."; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
