// Package locks is the state machine of a lock service: its sessions, locks and lock holders. It is a building block for engines, not a
// protocol. It sends no messages and sets no timers, so an engine can run it on one node or replicate it through a log.
//
// It models Chubby's locks (Burrows, "The Chubby lock service for loosely-coupled distributed systems", OSDI 2006, §2.4 and §2.8):
//
//   - A lock has at most one holder, which must have a session. When the session ends, its locks are released.
//   - Acquiring a lock returns a [Sequencer], a fencing token with the lock's name and generation. Other servers can check whether it is
//     still valid.
//   - If the holder fails, the lock can stay unavailable for a lock-delay, because the holder's requests may still be in flight. The holder
//     chooses the delay when it acquires the lock.
//
// A session lasts as long as its lease (package lease). The engine tells this package when a session or a lock-delay expires:
//
//	case lease.Over:
//		n.leases.End(e)
//		freed := n.locks.End(e.Holder)
//		for _, l := range freed.Closed {
//			out.SetTimer(delayed{l.Name}, l.Delay) // then n.locks.Open(l.Name)
//		}
//		for _, g := range freed.Granted {
//			out.Send(g.To, Acquired{g.Sequencer})
//		}
//
// Locks are exclusive. The paper's shared locks are not modeled.
package locks
