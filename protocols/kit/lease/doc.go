// Package lease implements time-limited leases for engines. The holder can rely on a lease without contacting the grantor. The grantor
// waits for the lease to expire before granting it to another node, even if the holder is unreachable.
//
// Clocks need not be synchronized. Each side measures elapsed time with its own timer:
//
//   - The holder starts its timer when it sends the request, and the grantor when it responds, so the holder always starts first.
//   - The holder shortens its lease by the assumed clock drift (Terms.Drift), so it expires first even if the holder's clock is slow.
//
// This is the leader lease from Ongaro's thesis (2014, §6.4.1): "start + election timeout / clock drift bound", where "no server's
// clock increases more than this bound times any other". A clock that exceeds the bound silently breaks the guarantee.
//
// # The holder
//
// Each request has a unique ID, which the grant echoes. A grant that arrives after its request's timer has fired is ignored.
//
//	n.beat++
//	n.lease.Ask(n.beat, terms, out)
//	out.Send(master, HeartBeat{n.beat})
//	…
//	case Grant:
//		n.lease.Granted(e.Beat, out)
//	case lease.Mine:
//		if n.lease.RunOut(e) { … stop acting as the holder … }
//
// After a crash, a grant for a previous incarnation may still be in flight. Request IDs must therefore continue from a persisted
// counter, or include something unique to the incarnation, such as a session ID. With engine.Assumptions.Connections, such a grant is
// never delivered.
//
// Checking Holds does not protect a later action: a holder that pauses between the check and the action can act after its lease expires.
//
// # The grantor
//
//	case HeartBeat:
//		if n.leases.Other(in.From) == 0 { // the lease is exclusive
//			n.leases.Grant(in.From, terms, out)
//			out.Send(in.From, Grant{e.Beat})
//		}
//	case lease.Over:
//		n.leases.End(e)
//
// A grantor that crashes forgets its grants. On restart it calls Grant for every possible holder, without sending anything, and so
// waits one full lease period before granting to another node.
//
// # Model checking
//
// An engine declares both timers and lists them in its exploration, so the model checker expires a lease at the holder first:
//
//	Timers:  []any{lease.Mine{}, lease.Over{}, …},
//	Explore: engine.Exploration{Due: []any{lease.Mine{}, lease.Over{}}, …},
package lease
