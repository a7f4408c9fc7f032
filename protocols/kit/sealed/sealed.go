// Package sealed is symbolic cryptography for engines. It has no ciphers: a Box keeps its content unexported and returns it only to the
// holder of the right secret. What real ciphers guarantee with overwhelming probability always holds here, as in the Dolev-Yao model (On
// the Security of Public Key Protocols, 1983).
package sealed

import "quorumlab/protocols/engine"

// A Secret is a private key, known to one node. The zero value is no key.
type Secret struct {
	of engine.NodeID
	n  int
}

// Of returns a node's nth secret. A node must request only its own. Secret 0 is the long-term key, whose share is in the node's
// certificate.
func Of(id engine.NodeID, n int) Secret { return Secret{id, n} }

// A Share is the public half of a secret.
type Share struct{ of Secret }

// Share returns the secret's public half.
func (s Secret) Share() Share { return Share{s} }

// Certificate returns a node's long-term public key.
func Certificate(id engine.NodeID) Share { return Secret{of: id}.Share() }

// A Box is an encrypted record with an authenticated sequence number. As in Diffie-Hellman, each side derives its key from its own secret
// and the other side's share.
type Box struct {
	from, to Share
	n        int
	content  any
}

// Seal encrypts content as record n for the holder of the secret behind to.
func Seal(own Secret, to Share, n int, content any) Box { return Box{own.Share(), to, n, content} }

// Open decrypts the box. It fails unless the box is record n, sealed by from for own.
func (b Box) Open(own Secret, from Share, n int) (content any, ok bool) {
	if b.from != from || b.to != own.Share() || b.n != n || own == (Secret{}) {
		return nil, false
	}
	return b.content, true
}

// Text describes the box without revealing its content.
func (Box) Text() string { return "an encrypted record" }

// A Signature proves that the holder of a secret signed a value.
type Signature struct {
	by   Share
	text any
}

// Sign signs text, which must be comparable.
func Sign(own Secret, text any) Signature { return Signature{own.Share(), text} }

// By reports whether s is signer's signature of text.
func (s Signature) By(signer Share, text any) bool { return s.by == signer && s.text == text }
