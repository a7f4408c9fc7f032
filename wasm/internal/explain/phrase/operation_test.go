package phrase_test

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/wasm/internal/explain/phrase"
)

type (
	Put struct {
		Key, Body, Consistency string
		TTL                    engine.Duration
	}
	Get struct {
		Key string
		At  engine.NodeID
	}
	Delete struct{ Key string }
	Remove struct{ Key, Item string }
	Order  struct {
		Item string `arg:"true"`
	}
	Send struct {
		To     string `arg:"true"`
		Amount int    `arg:"true"`
	}
	Look  struct{}
	Found struct{}
)

func (Look) Does() string  { return "view a page" }
func (Found) Text() string { return "found v3" }

func TestCommandsReadAsEnglish(t *testing.T) {
	c1, _ := engine.ParseID("c1")
	n3, _ := engine.ParseID("n3")
	for _, c := range []struct {
		command               any
		clause, request, item string
	}{
		{Put{Key: "cat", Body: "asleep", TTL: engine.Second}, "c1 puts cat=asleep", "put cat=asleep", "cat=asleep"},
		{Put{Key: "x", Body: "a", Consistency: "ALL"}, "c1 puts x=a at ALL", "put x=a at ALL", "x=a"},
		{Get{}, "c1 issues a get", "get", "get"},
		{Get{Key: "x", At: n3}, "c1 gets x at n3", "get x at n3", "get x at n3"},
		{Delete{Key: "x"}, "c1 deletes x", "delete x", "delete x"},
		{Remove{Key: "cart", Item: "milk"}, "c1 removes milk from cart", "remove", "remove milk from cart"},
		{Order{Item: "chair"}, "c1 orders a chair", "order", "chair"},
		{Send{To: "Bob", Amount: 30}, "c1 sends 30 to Bob", "send 30 to Bob", "send 30 to Bob"},
		{Look{}, "c1 views a page", "request", "look"},
	} {
		got := [3]string{phrase.Command(c1, c.command), phrase.Request(c.command), phrase.Item(c.command)}
		if want := [3]string{c.clause, c.request, c.item}; got != want {
			t.Errorf("%s: got %q, want %q", engine.Print(c.command), got, want)
		}
	}
}

func TestTidyRewritesScenarioSyntax(t *testing.T) {
	got := phrase.Tidy("c1's get key=x returned found v3", Get{Key: "x"}, Found{})
	if want := "c1's get x returned v3"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
