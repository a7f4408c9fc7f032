// Package station is a bounded queue with workers, the building block that engines use to model a server. It has no timers of its own: the
// engine sets one for each job's service time.
//
//	worker, refused := n.station.Offer(rules, job, priority, in.Now)
//	… reject the refused jobs …
//	if worker > 0 {
//		out.Work(station.Served{Worker: worker}, takes)
//	}
//
// and when that timer fires,
//
//	case station.Served:
//		done := n.station.At(e.Worker)
//		next, refused := n.station.Done(rules, e.Worker, in.Now)
//		… respond to done and reject the refused jobs; if next, set the timer again …
//
// A capacity of 10 requests means one worker and a queue of 9, because the job in service counts too.
//
// The codel discipline is CoDel (RFC 8289, section 5), with jobs in place of packets. Once queueing delay has stayed above the target for a
// full interval, it drops the job at the head of the queue, then drops more at shrinking intervals until the delay recovers. It reads the
// clock, so it drops nothing under the model checker, where time does not advance.
package station
