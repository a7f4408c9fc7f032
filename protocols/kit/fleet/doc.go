// Package fleet provides what all service discovery engines share: service instances, and callers that keep a list of them. It is a library
// for engines and declares no protocol.
//
// A registry's view of a service lags behind reality, so a caller's list can contain a dead instance or miss a live one. Registries differ
// in which of these errors they allow, and for how long.
//
// # Using it in an engine
//
// Declare the roles Instances and Callers next to the engine's servers, whose letter is n. Add Messages, Timers, Results, Goals, Statuses,
// Kinds and Panels to the engine's own. Embed a Service in the instance and a Caller in the caller, and offer each input to the embedded
// part first:
//
//	func (i *instance) Step(in engine.Input, out *engine.Out) {
//		if i.Service.Step(i.ID, in, out) {
//			return // it served a call, or has exited
//		}
//		switch in.Event.(type) {
//		case fleet.Stop: // deregister, and call i.Leave(out) once that is acknowledged
//		…
//	}
//
//	func (c *caller) Step(in engine.Input, out *engine.Out) {
//		if c.Caller.Step(c.ID, in, out) {
//			return // a call started or ended
//		}
//		switch e := in.Event.(type) {
//		case fleet.Lookup: // query a server (Ask, then Found) or use the cache: c.Tell(in.Op, c.List(), out)
//		case Changed: // any message that carries a new list
//			c.Learn(c.ID, e.Instances, out)
//		…
//	}
//
// If the engine models connections, a call to a crashed instance fails immediately. After a silent crash it times out.
//
// The engine's audit counts stale reads with StaleLookups and reports lost registrations with LostRegistration.
//
// # Common scenarios
//
// Any two registries can be compared side by side, as in quorumlab run eureka/one-cut --against zookeeper/one-cut. The following scenarios
// therefore use the same nodes, names and times in every engine. Only their comments, expectations and protocol-specific parameters differ.
//
//	all          cluster X server=3 instance=3 caller=2 seed=1
//	             No action before 2m, so that every caller has its list. The run ends at 10m.
//	register     instance=2 caller=1
//	             at 2m  command c1 lookup        returns 10.0.0.1:8080 and 10.0.0.2:8080
//	             The run ends at 3m.
//	dies         at 2m  crash i1
//	             at 2m  load c1 call every=1s    c1 calls the instances in its list round robin
//	says-goodbye at 2m  command i1 stop
//	             at 2m  load c1 call every=1s
//	one-cut      at 2m  partition n1 i1 c1 | n2 n3 i2 i3 c2
//	             at 3m  command c1 lookup
//	             at 3m  command c2 lookup
//	             at 7m  command c1 lookup
//	             at 7m  command c2 lookup
//	             at 8m  heal
//	stale-list   at 2m  partition c1 | n1 n2 n3  c1 can reach the instances but not the registry
//	             at 3m  crash i1
//	             at 3m  load c1 call every=1s
//	             at 7m  heal
//
// An engine-specific scenario that is meant to be compared with one of these uses the same times. For example, eureka/half-are-cut-off,
// with 10 instances, partitions the network at 2m and does its lookups at 3m and 7m.
package fleet
