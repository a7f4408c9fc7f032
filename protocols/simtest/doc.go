// Package simtest runs ordinary Go code on a simulated network, under crashes and network partitions, in go test.
//
// The code keeps its goroutines, package time, net/http and its libraries. It only has to take a listener and a dial function from
// its [Node]:
//
//	func TestCheckout(t *testing.T) {
//		simtest.Run(t, simtest.Options{}, func(c *simtest.Cluster) {
//			c.Server("bank", func(n *simtest.Node) { http.Serve(n.Listen(80), newBank(n)) })
//			c.Server("shop", func(n *simtest.Node) { http.Serve(n.Listen(80), newShop(n.HTTPClient())) })
//			c.Client("customer", buy)
//			c.RandomFaults(10 * time.Second)
//		})
//	}
//
// A test that exercised nothing fails as not checked. A failure prints the [Cluster.Do] lines that it needs, for a regression test.
//
// Every failure is saved in the folder simtest-failures as a recording, which Quorumlab's player steps through. A seed chooses the
// faults, but doesn't fix Go's scheduler: it repeats exactly only with [Options.Exact], and only for an unchanged test binary.
//
// The guide, protocols/docs/simtest.md, has a complete example, the flags and the limits.
package simtest
