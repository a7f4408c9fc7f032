package rpc

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/backoff"
)

func TestTheKeysOfARetryPolicySetTheBackoff(t *testing.T) {
	words, _ := engine.Words("jitter=exponential initialBackoff=0.2s maxBackoff=0.5s backoffMultiplier=1.5")
	form, err := engine.ParseForm(defaults(), "cluster", words)
	if err != nil {
		t.Fatal(err)
	}
	p, pauses := form.(Params), backoff.Pauses{}
	for _, want := range []string{"200ms", "300ms", "450ms", "500ms"} {
		if got := pauses.Next(p.backoff(), nil).String(); got != want {
			t.Errorf("got %s, want %s", got, want)
		}
	}
}
