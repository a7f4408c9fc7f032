package security

import (
	"testing"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/enginetest"
	"quorumlab/protocols/scenario/scenariotest"
	"quorumlab/protocols/search"
)

func params(change func(*Params)) Params {
	p := defaults()
	change(&p)
	return p
}

func TestConformance(t *testing.T) {
	enginetest.Run(t, &Protocol, enginetest.Draw(randomCommand), enginetest.Reconfigures(), enginetest.Recovers(recovery()), enginetest.Params(defaults(),
		params(func(p *Params) { p.Nonce = true }),
		params(func(p *Params) { p.Channel, p.Signed, p.Nonce = plain, true, true }),
		params(func(p *Params) { p.Channel, p.Token, p.Nonce = mtls, noToken, true }),
		params(func(p *Params) { p.Channel, p.Token, p.Nonce, p.Early = mtls, bound, true, true }),
		params(func(p *Params) { p.Channel, p.Deputy, p.Expires = plain, ownRights, 0 })))
}

// randomCommand returns a plausible command for a user or the attacker, or nil for other nodes.
func randomCommand(r *engine.Rand, to engine.NodeID, _ []engine.NodeID) any {
	switch to.Letter() {
	case 'c':
		return []any{Transfer{"Bob", 1 + r.IntN(9)}, Compile{"c1/prog", "c1/out"}, Compile{"c2/prog", bills}}[r.IntN(3)]
	case 'x':
		return []any{Replay{}, Replay{Packet: 1 + r.IntN(40)}, Forge{Amount: 100}, Forge{Amount: 100, At: forPayments}, Drop{1 + r.IntN(40)}}[r.IntN(5)]
	}
	return nil
}

func TestScenariosRunAsTheySay(t *testing.T) {
	scenariotest.Folder(t, "scenarios/*.txt", scenariotest.Only(&Protocol))
}

func TestNoNetworkAttackPaysASignedTransferTwice(t *testing.T) {
	search.Exhaustive(t, &Protocol, search.Options{})
}

func TestNoNetworkAttackDuplicatesOrForgesAPaymentWithExpiryOrMutualTLS(t *testing.T) {
	signed := exploration().Params.(Params)
	signed.Expires = 5 * engine.Minute
	search.Exhaustive(t, &Protocol, search.Options{Params: signed, Faults: &engine.Faults{Timeouts: 2},
		Commands: []engine.Asked{{To: engine.ID('c', 1), Event: Transfer{"Bob", 10}}, {To: engine.ID('x', 1), Event: Replay{}}}})
	search.Exhaustive(t, &Protocol, search.Options{Params: params(func(p *Params) {
		p.Channel, p.Token, p.Nonce, p.Expires = mtls, noToken, true, 0
	})})
}
