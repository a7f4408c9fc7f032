package stack

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// Client requests, sent directly or through a balancer. Call is the sender's call ID. Order is the order ID, which is unique per item and
// deduplicates retries.
type (
	OpenPage struct {
		Call int `id:"true"`
		Item string
	}
	PlaceOrder struct {
		Call, Order int `id:"true"`
		Item        string
	}
	// Response carries an HTTP status and the number of orders that the page shows.
	Response struct {
		Call         int `id:"true"`
		Status, Sold int
	}
)

// Requests from apps and queues, and their responses. No is a cache miss or a store's rejection.
type (
	Get struct {
		Call int `id:"true"`
		Item string
	}
	Put struct {
		Call, Order int `id:"true"`
		Item        string
	}
	Yes struct {
		Call int `id:"true"`
		Sold int
	}
	No struct {
		Call int `id:"true"`
	}
	// Remember fills the cache with a page.
	Remember struct {
		Item string
		Sold int
	}
)

// Messages between stores. Each leader has its own epoch.
type (
	// Copy replicates all of the leader's orders, and is also its heartbeat.
	Copy struct {
		Epoch int
		Has   books
	}
	// Copied acknowledges Copy with the sender's order count. A later epoch tells the leader that it has been replaced.
	Copied struct{ Epoch, Orders int }
	// Stand requests votes to become leader.
	Stand struct{ Epoch int }
	// Follow is a vote, with the voter's orders.
	Follow struct {
		Epoch int
		Has   books
	}
)

// HTTP status codes.
const (
	ok                 = 200
	serviceUnavailable = 503 // the queue is full, or no backend could handle the request
)

// Label returns the item.
func (m OpenPage) Label() string { return m.Item }

// Label returns the item and the order ID.
func (m PlaceOrder) Label() string { return itemLabel(m.Item, m.Order) }

// Label returns the status.
func (m Response) Label() string { return strconv.Itoa(m.Status) }

// Intent distinguishes success from failure.
func (m Response) Intent() engine.Intent {
	if m.Status == ok {
		return engine.Yes
	}
	return engine.No
}

// Label returns the item.
func (m Get) Label() string { return m.Item }

// Label returns the item and the order ID.
func (m Put) Label() string { return itemLabel(m.Item, m.Order) }

// Label returns the item and the number sold.
func (m Remember) Label() string { return itemLabel(m.Item, m.Sold) }

// Label returns the number of orders.
func (m Copy) Label() string { return strconv.Itoa(m.Has.count()) }

func itemLabel(item string, n int) string { return item + " " + strconv.Itoa(lives.Count(n)) }

// Commands.
type (
	// Look views an item's page.
	Look struct {
		Item string `arg:"true" optional:"true" oneof:"chair lamp sofa table" help:"the product; default: a random one"`
	}
	// Order buys one item.
	Order struct {
		Item string `arg:"true" optional:"true" oneof:"chair lamp sofa table" help:"the product; default: a random one"`
	}
)

// Results.
type (
	// Page shows how many of the item have been sold.
	Page struct{ Sold int }
	// Confirmed acknowledges an order.
	Confirmed struct{}
	// Failed carries the HTTP status of an error, or 0 for a timeout. An order may have been stored anyway.
	Failed struct{ Status int }
)

// Does describes the command in menus.
func (Look) Does() string { return "view a page" }

// Text returns the HTTP status, or "timed out".
func (f Failed) Text() string {
	if f.Status == 0 {
		return "timed out"
	}
	return "HTTP " + strconv.Itoa(f.Status)
}

// Unsure marks the outcome as unknown.
func (Failed) Unsure() {}

// Facts.
type (
	// Kept records that an order is stored, so an app may confirm it. Copied means that a replica also has it.
	Kept struct {
		Item   string
		Order  int `id:"true"`
		Copied bool
	}
	// Thanked records that an app confirmed an order.
	Thanked struct {
		Item  string
		Order int `id:"true"`
	}
	// Restarted records that an app lost its in-memory state.
	Restarted struct{}
	// Leads records that a store became leader in an epoch, with these orders.
	Leads struct {
		Epoch int
		Has   books
	}
)

// Timers.
type (
	// timeout ends the wait for a response.
	timeout struct {
		Call int `arg:"true" id:"true"`
	}
	// again lets one request probe an unavailable node.
	again struct {
		Node engine.NodeID `arg:"true"`
	}
	// written completes a local disk access on an app without a store.
	written struct {
		Worker int `arg:"true"`
	}
	// later makes an app forward the orders that it confirmed early, or a queue retry its first order.
	later struct{}
	// expire evicts a page from a cache.
	expire struct {
		Item string `arg:"true"`
	}
	// renew makes the leader send a heartbeat. silence fires on a replica that has not received one in time.
	renew   struct{}
	silence struct{}
)
