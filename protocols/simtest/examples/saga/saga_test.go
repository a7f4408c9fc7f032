package saga

import (
	"flag"
	"fmt"
	"net/http"
	"testing"
	"time"

	"quorumlab/protocols/simtest"
)

var bug = flag.Bool("bug", false, "retry charges without an idempotency key")

func TestOrders(t *testing.T) {
	run(t, func(c *simtest.Cluster) { c.RandomFaults(10 * time.Second) })
}

func run(t *testing.T, faults func(*simtest.Cluster)) {
	simtest.Run(t, simtest.Options{}, func(c *simtest.Cluster) {
		c.Server("shop", func(n *simtest.Node) {
			shop := &Shop{Store: n, Client: n.HTTPClient(), Logf: n.Logf, NoIdempotencyKey: *bug}
			http.Serve(n.Listen(80), shop.Start(n.Context()))
		})
		c.Server("bank", func(n *simtest.Node) {
			http.Serve(n.Listen(80), NewBank(n, func(order string, paid int) {
				n.Show("last payment", fmt.Sprintf("order %s: $%d", order, paid))
				if paid > Price {
					n.Failf("order %s was charged twice", order)
				}
			}))
		})
		c.Server("warehouse", func(n *simtest.Node) { http.Serve(n.Listen(80), NewWarehouse(n, 3)) })
		done := make(chan struct{})
		c.Client("customer", func(n *simtest.Node) { buy(n); close(done) })
		faults(c)
		select {
		case <-done:
		case <-time.After(time.Minute):
			c.Failf("the orders did not finish within a minute of the last fault")
		}
	})
}

// buy places orders, and checks that the customer pays for exactly those that are confirmed.
func buy(n *simtest.Node) {
	customer, due := Customer{n.HTTPClient()}, map[string]string{Confirmed: "$20", Cancelled: "$0"}
	for order := 1; order <= 20; order++ {
		state := customer.Order(n.Context(), order)
		if paid := customer.Paid(n.Context(), order); paid != due[state] {
			n.Failf("order %d is %s, but the customer paid %s", order, state, paid)
		}
	}
}
