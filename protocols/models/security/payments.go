package security

import (
	"strconv"

	"quorumlab/protocols/engine"
)

// payments is the service that executes transfers for the gateways.
type payments struct {
	service
	paid   []Payment      // persisted
	nonces map[Asked]bool // the nonces in paid
}

// A Payment is a completed transfer.
type Payment struct {
	User   engine.NodeID
	N      int // its nonce; 0 if there is none
	To     string
	Amount int
}

const onDiskPaid = "paid"

func (s *payments) Step(in engine.Input, out *engine.Out) {
	switch e := in.Event.(type) {
	case engine.Start:
		s.start(e, out)
		s.paid = engine.Records[Payment](e.Disk, onDiskPaid)
		s.nonces = map[Asked]bool{}
		for _, p := range s.paid {
			s.index(p)
		}
		return
	case Leak:
		s.leak(in, out)
		return
	}
	if r, l := s.ready(in, out); r != nil {
		s.pay(r, l, out)
	}
}

func (s *payments) index(p Payment) {
	if p.N > 0 {
		s.nonces[Asked{p.User, p.N}] = true
	}
}

func (s *payments) pay(r *Request, l serverConn, out *engine.Out) {
	t, is := r.Terms.What.(Transfer)
	n, user := r.Terms.N, r.Terms.User
	switch {
	case !is || s.Params.Nonce && n == 0:
		s.reject(l, Unauthorized{"the request has no nonce"}, out)
		return
	case !s.Params.NoNonce && s.nonces[Asked{user, n}]:
		out.Note("% has already paid %’s transfer with %, so it does not pay again.", s.ID, user, nonceText(n))
		out.Chapter("A used nonce is detected")
		out.Remember(stopped, "it has already paid this nonce", 0)
	default:
		p := Payment{user, n, t.To, t.Amount}
		s.paid = append(s.paid, p)
		s.index(p)
		out.Append(onDiskPaid, p)
		out.Remember(paymentMade, transferName(user, t), 0)
		out.Observe(Moved{user, n, s.Params.Signed})
		out.Note("% pays $% to % from %’s account.", s.ID, strconv.Itoa(t.Amount), t.To, user)
	}
	s.respond(l, Paid{}, out)
}
