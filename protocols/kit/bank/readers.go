package bank

import (
	"slices"

	"quorumlab/protocols/engine"
)

// A Reader is a client that waits until an account is unlocked.
type Reader struct {
	Client  engine.NodeID
	Op      engine.OpID
	Account string
}

// Read answers a client, unless a transaction in doubt has the account locked: what is on it is not settled then.
func (k *Keeper) Read(from engine.NodeID, e ReadRequest, out *engine.Out) {
	r := Reader{from, e.Op, e.Account}
	if slices.Contains(k.Readers, r) {
		out.Aside("% still cannot answer %: % is locked.", k.self.id, from, e.Account)
		return
	}
	k.Readers = slices.DeleteFunc(k.Readers, func(r Reader) bool { return r.Client == from }) // it has one read open at a time
	d := k.Lock(e.Account)
	if d == nil {
		k.answer(r, out)
		return
	}
	out.Note("%'s read of % blocks: % holds the lock until % learns the decision.", from, e.Account, d.Tx, k.self.id)
	k.Readers = append(k.Readers, r)
}

func (k *Keeper) answer(r Reader, out *engine.Out) {
	h := k.Account(r.Account)
	if h == nil {
		out.Note("% tells % that it has no account named %.", k.self.id, r.Client, r.Account)
		out.Send(r.Client, ReadReply{Op: r.Op, None: true})
		return
	}
	out.Note("% sends % the balance of %: %.", k.self.id, r.Client, h.Name, h.Amount)
	out.Send(r.Client, ReadReply{Op: r.Op, Amount: h.Amount})
}

// AnswerReaders answers those whose accounts are unlocked now.
func (k *Keeper) AnswerReaders(out *engine.Out) {
	k.Readers = slices.DeleteFunc(k.Readers, func(r Reader) bool {
		free := k.Lock(r.Account) == nil
		if free {
			k.answer(r, out)
		}
		return free
	})
}
