// Package saga models the saga pattern, which microservices use to update several databases without a distributed transaction. The example
// is an order for a chair: Payment charges a card, Inventory reserves the chair and Shipping sends the parcel. Each service commits its
// local transaction immediately. If a step is rejected, compensating transactions undo the earlier ones.
//
// # Guarantees
//
//   - An order either completes at every service or is fully compensated. If step i fails, the compensations for steps i−1 down to 1 run in
//     that order, and each takes effect once. This holds despite lost, duplicated and delayed messages, and despite crashes, as long as
//     services keep their disks.
//   - There is no isolation. Other customers can see, and act on, changes that are later compensated.
//   - Compensation is not a rollback. The card is charged and then refunded, and a shipped parcel does not come back.
//
// # What is modeled
//
// Orchestration (style=orchestrated). The order service calls each service in turn and records each response in its saga log before it
// continues. After a crash, it retries the step at which the log ends.
//
// Idempotency. The order number and the step form a request's idempotency key. A service that has seen the key returns its earlier response
// without repeating the step.
//
// Failures. A rejection (Refused) is final, whereas a transient failure (Failed) is retried. If a step runs out of attempts, its outcome is
// unknown, so it is compensated too. A service with nothing to undo records the compensation and rejects the step if its request arrives
// later. Compensations are retried until they succeed. The command truck room=0 makes Shipping reject every order from then on.
//
// The pivot transaction. Shipping the parcel is the point of no return. A customer who cancels after it still gets a refund, but the chair
// is not restocked.
//
// Choreography (style=choreographed). There is no orchestrator. Each service reacts to another's event, and writes its own event to a
// transactional outbox atomically with its update. A relay publishes each event until it is acknowledged, so delivery is at least once and
// services deduplicate.
//
// Countermeasures. A customer may see no chairs in stock because of a reservation that is later released, which is a dirty read. Two
// countermeasures are available: a semantic lock (semantic-lock=true) shows such a chair as pending, and with reread the customer checks
// again before giving up.
//
// # Decisions
//
// A person can make these decisions in place of the protocol, as in decide n2 duplicate do about=o1. The subject is always the order.
// A service decides:
//
//   - step: the first request for an order arrives, and the service is able to carry it out. It can do the step or decline. Both are safe.
//   - duplicate: the request arrives again. The protocol's choice is to repeat the response. To do the step again violates once. To
//     decline leaves the step in effect in an order that may then be canceled.
//   - late: the request arrives after its compensation. The protocol's choice is to decline, because no compensation would follow do.
//   - compensation: Payment or Inventory is asked to compensate its step. It must undo the step the first time, and skip any repetition.
//     It responds Done either way.
//   - early: a compensation arrives for an order that the service has never seen. The protocol's choice is to record it. With skip, a
//     late request looks new. With undo, the service refunds money that it never took, or releases a chair that it never reserved.
//     Shipping has nothing that it could undo, so it treats undo as record.
//
// The orchestrator decides:
//
//   - timeout: a step's response is overdue. It is safe to retry, or to compensate that step and the earlier ones. It is not safe to
//     abandon the step, which compensates only the earlier ones, or to continue as if it had succeeded.
//   - rejection: a service has rejected the order. The protocol's choice is to compensate the earlier steps. It is not safe to cancel
//     the order without that, or to continue.
//
// In "Play a node", the seats are Payment, the Order service, Inventory and Shipping, and each round has two orders. In the first round,
// the truck has room for only one. In the second, each service's reply is lost once. The third has one of several faults, such as a
// request that its compensation overtakes.
//
// # Simplifications
//
//   - Slow payments, partial refunds, orders of several chairs and parallel steps are not modeled.
//   - There is no message broker: events go directly from service to service.
//   - Idempotency keys never expire, so memory grows by one entry per order.
//   - A choreographed order cannot be canceled by its customer, and its semantic lock is never released.
//
// # Audit
//
// The audit counts lost and duplicated orders. It does not count stale reads.
//
// # Injectable bugs
//
//   - no-keys: requests carry no idempotency key, so a retry can charge the card twice.
//   - refunds-more: a retried compensation is executed again.
//   - forwards: steps are compensated in forward order.
//   - no-outbox: a service commits its update and then publishes the event from memory (a dual write). A crash in between loses the event,
//     and the order is stuck forever.
//
// # Sources
//
//   - Garcia-Molina and Salem, Sagas, SIGMOD 1987, sections 2 and 5.
//   - Richardson, Microservices Patterns, 2018, chapter 4, for the pivot transaction.
//   - Frank and Zahle, Semantic ACID Properties in Multidatabases, 1998, for the countermeasures.
package saga
