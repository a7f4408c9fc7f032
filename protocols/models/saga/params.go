package saga

import "quorumlab/protocols/engine"

// Params are what a cluster line can set.
type Params struct {
	Style string `help:"how the saga is coordinated: the order service calls each service in turn (orchestrated), or each service reacts to the others' events (choreographed)" oneof:"orchestrated choreographed" fixed:"orders in flight can't change style"`

	Price  int64 `help:"price of a chair" min:"1" max:"1000000"`
	Credit int64 `help:"credit limit of each customer's card; Payment rejects a charge that would exceed it" min:"0" max:"1000000000"`
	Chairs int64 `help:"initial stock of chairs; Inventory rejects an order when none are left" min:"0" max:"1000000"`
	Places int64 `help:"number of parcels that fit on the truck; Shipping rejects an order when it is full" alias:"truck-capacity" min:"0" max:"1000000"`

	Again engine.Duration `help:"how long a service waits for a response before it resends a request or an event" alias:"resend" min:"1ms" max:"1m"`
	Tries int             `help:"attempts at a step before the order service gives up and compensates; 0 means no limit" alias:"attempts MaximumAttempts" min:"0" max:"100"`
	Relay engine.Duration `help:"delay before the relay publishes a new event from the outbox (choreographed only)" min:"0ms" max:"1m"`
	Retry engine.Duration `help:"how long a customer waits for a response before retrying" min:"1ms" max:"1m"`

	Pending bool            `help:"use a semantic lock: show a chair reserved for an unfinished order as pending instead of sold" alias:"semantic-lock"`
	Reread  engine.Duration `help:"delay before a customer who sees no stock rereads it; 0 disables rereading" min:"0ms" max:"1m"`

	NoKeys      bool `mistake:"requests carry no idempotency key, so a retried step is executed again" alias:"no-idempotency-keys"`
	RefundsMore bool `mistake:"compensations are not idempotent, so a retried one is executed again" alias:"repeats-compensation"`
	Forwards    bool `mistake:"steps are compensated in forward order instead of reverse order" alias:"compensates-forward"`
	NoOutbox    bool `mistake:"a service publishes events from memory instead of a transactional outbox (a dual write)"`
}

// The values of Params.Style.
const (
	orchestrated  = "orchestrated"
	choreographed = "choreographed"
)

// defaults let a run read well at the default latency of 8 to 16 ms.
func defaults() Params {
	const ms = engine.Millisecond
	return Params{Style: orchestrated, Price: 40, Credit: 100, Chairs: 1, Places: 10, Again: 100 * ms, Tries: 5, Relay: 5 * ms, Retry: 500 * ms}
}
