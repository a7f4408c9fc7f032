package twophase

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/internal/stagetest"
	"quorumlab/protocols/kit/bank"
)

const plainCluster = "cluster twophase nodes=3 client=0 plain=true fsync=1ms "

// stageText returns everything that a stage says.
func stageText(s *engine.Scene) string {
	var all []string
	for _, c := range s.Cards {
		all = append(all, stagetest.Print(c))
	}
	for _, l := range s.Links {
		all = append(all, fmt.Sprintf("%s>%s %s %s", l.From, l.To, l.Label, l.Note))
	}
	return strings.Join(all, "\n")
}

func TestPlainCardsTellWhatHappensToTheTransfer(t *testing.T) {
	file, err := os.ReadFile("scenarios/two-transfers.txt")
	if err != nil {
		t.Fatal(err)
	}
	voted, _, _ := strings.Cut(string(file), "----")
	const stuck, next = "crash n1 disk=kept\nrun 3s\n", "run 1s\ncommand n1 begin tx=t3 "
	for lines, want := range map[string][]string{
		"":    {"Both said yes.", "“Go ahead”", "n2>n1 said yes", "$100 if it goes through", "n2>n3 $100 not paid"},
		stuck: {"It decided to go ahead,", "but no bank has heard.", "Still locked", "n2>n1 no answer", "n2>n3 Any news?"},

		stuck + "restart n1\nrun 1s":             {"This transfer is over.", "Paid $100", "Received $100", "n2>n3 $100 paid"},
		"crash n1 disk=lost\nrun 1s":             {"It has no record", "Still locked"},
		"crash n1 disk=lost\nrestart n1\nrun 1s": {"It said “Call it off”.", "$100 called off"},
		"crash n3\nrun 1s":                       {"Paid $100", "$100 half done"},

		next + "from=n3.bob to=n2.alice amount=900\nrun 1s": {"Transfer called off", "n3>n2 $900 called off"},
		next + "from=n3.bob to=n2.zoe amount=1\nrun 1s":     {"log, t3"}, // the usual stage
	} {
		got := stageText(stagetest.Text(t, &Protocol, voted+lines+"\n"))
		for _, words := range want {
			if !strings.Contains(got, words) {
				t.Errorf("after %q, the stage lacks %q:\n%s", lines, words, got)
			}
		}
	}
}

// randomLines returns payments in both directions, faults and repairs.
func randomLines(r *rand.Rand) (lines []string) {
	var down [4]bool
	for i := range 12 {
		switch n, kind := 1+r.IntN(3), r.IntN(8); {
		case down[n] && kind == 0:
			lines = append(lines, fmt.Sprintf("lose n%d", n))
		case down[n]:
			down[n] = false
			lines = append(lines, fmt.Sprintf("restart n%d", n))
		case kind < 2:
			down[n] = true
			lines = append(lines, fmt.Sprintf("crash n%d disk=%s", n, []string{"kept", "lost"}[kind]))
		case kind == 2:
			lines = append(lines, fmt.Sprintf("isolate n%d", n), "run 30ms", "heal")
		case kind < 6 && !down[1]:
			way := []string{"from=n2.alice to=n3.bob", "from=n3.bob to=n2.alice"}[r.IntN(2)]
			lines = append(lines, fmt.Sprintf("command n1 begin tx=t%d %s amount=%d", i, way, 1+r.IntN(120)))
		}
		lines = append(lines, "run "+[]string{"12ms", "24ms", "27ms", "36ms", "250ms"}[r.IntN(5)])
	}
	return lines
}

// plainClaims returns, for what a running node's card may say, whether the node's own state bears it out.
func plainClaims(node engine.Node) map[string]bool {
	logged := func(log []bank.Record, kind bank.RecordKind) bool {
		return slices.ContainsFunc(log, func(r bank.Record) bool { return r.Kind == kind })
	}
	if p, ok := node.(*participant); ok {
		locked := len(p.Doubts) > 0
		return map[string]bool{
			"Not locked": !locked, "Account locked": locked, "goes through": locked, "Still locked": locked && p.Doubts[0].Asked,
			"Paid": logged(p.Log, bank.Committing), "Received": logged(p.Log, bank.Committing), "called off": logged(p.Log, bank.Aborting),
		}
	}
	c := node.(*coordinator)
	const both = 0b11
	return map[string]bool{
		"Are you ready":     slices.ContainsFunc(c.txs, func(t tx) bool { return !t.Committed && t.Missing == both }),
		"One bank said yes": slices.ContainsFunc(c.txs, func(t tx) bool { return !t.Committed && t.Missing != both }),
		"Go ahead":          slices.ContainsFunc(c.txs, func(t tx) bool { return t.Committed }),
		"transfer is over":  logged(c.log, bank.Ending),
		"crashed":           false,
	}
}

func checkPlainCards(t *testing.T, text string, s *engine.Scene) {
	t.Helper()
	for i, node := range s.Running.Nodes {
		if node == nil {
			continue
		}
		card := stagetest.Card(t, s, engine.At(s.Running.IDs[i]))
		for words, holds := range plainClaims(node) {
			if strings.Contains(stagetest.Print(card), words) && !holds {
				t.Fatalf("%s wrongly says %q after:\n%s", card.Title, words, text)
			}
		}
		if p, ok := node.(*participant); ok {
			if got, want := card.Widgets[0].Lines[0].Chips[0].Text, fmt.Sprint("$", p.Accounts[0].Amount); got != want {
				t.Fatalf("%s shows %s, want %s, after:\n%s", card.Title, got, want, text)
			}
		}
	}
}

func TestPlainCardsAreTrueUnderRandomFaults(t *testing.T) {
	for seed := range uint64(30) {
		text := fmt.Sprintf("%sgives-up=%v seed=%d\n", plainCluster, seed%5 == 0, seed+1)
		for _, line := range randomLines(rand.New(rand.NewPCG(seed, 0))) {
			text += line + "\n"
			s := stagetest.Text(t, &Protocol, text)
			checkPlainCards(t, text, s)
			if len(s.Violations) > 0 {
				break // the run has ended
			}
		}
	}
}
