package sealed

import (
	"testing"

	"quorumlab/protocols/engine"
)

func TestABoxOpensOnlyWithTheRightKeysAndSequenceNumber(t *testing.T) {
	alice, bob, eve := Of(engine.ID('c', 1), 1), Of(engine.ID('g', 1), 7), Of(engine.ID('x', 1), 1)
	b := Seal(alice, bob.Share(), 3, "hello")
	if got, ok := b.Open(bob, alice.Share(), 3); !ok || got != "hello" {
		t.Errorf("expected hello, got %v, %v", got, ok)
	}
	for name, open := range map[string]func() (any, bool){
		"another sequence number": func() (any, bool) { return b.Open(bob, alice.Share(), 4) },
		"another secret":          func() (any, bool) { return b.Open(eve, alice.Share(), 3) },
		"another sender":          func() (any, bool) { return b.Open(bob, eve.Share(), 3) },
		"an old secret":           func() (any, bool) { return b.Open(Of(engine.ID('g', 1), 8), alice.Share(), 3) },
		"an empty box":            func() (any, bool) { return Box{}.Open(Secret{}, Share{}, 0) },
	} {
		if got, ok := open(); ok || got != nil {
			t.Errorf("%s: expected nothing, got %v", name, got)
		}
	}
}

func TestASignatureVerifiesOnlyForItsTextAndSigner(t *testing.T) {
	alice, bob := engine.ID('c', 1), engine.ID('c', 2)
	s := Sign(Of(alice, 0), "pay")
	if !s.By(Certificate(alice), "pay") {
		t.Error("the signature does not verify with the signer's certificate")
	}
	if s.By(Certificate(bob), "pay") || s.By(Certificate(alice), "pay more") || (Signature{}).By(Certificate(alice), "pay") {
		t.Error("a signature verifies although it is empty, or for another text or node")
	}
}
