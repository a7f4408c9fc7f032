package simtest_test

import (
	"net/http"
	"sync/atomic"
	"testing"
	"time"

	"quorumlab/protocols/simtest"
)

var t *testing.T // stands for the parameter of your test function

// A bank crashes after it charges an order, but before it responds. The shop retries, and must not be charged again.
func ExampleRun() {
	simtest.Run(t, simtest.Options{Runs: 3}, func(c *simtest.Cluster) {
		var requests, charges atomic.Int32
		c.Server("bank", func(n *simtest.Node) {
			http.Serve(n.Listen(80), http.HandlerFunc(func(_ http.ResponseWriter, r *http.Request) {
				requests.Add(1)
				if order := r.FormValue("order"); n.Load(order) == nil {
					n.Save(order, []byte("charged")) // survives the crash
					charges.Add(1)
				}
				time.Sleep(2 * time.Second) // simulated time
			}))
		})
		c.Client("shop", retryingShop)

		time.Sleep(time.Second)
		c.Do("crash bank")
		c.Do("restart bank")
		time.Sleep(time.Minute)
		if requests.Load() != 2 || charges.Load() != 1 {
			c.Failf("got %d requests and %d charges, want 2 and 1", requests.Load(), charges.Load())
		}
	})
}

func retryingShop(n *simtest.Node) {
	client := n.HTTPClient()
	client.Timeout = 5 * time.Second
	for {
		if response, err := client.Post("http://bank/charge?order=1", "", nil); err == nil {
			response.Body.Close()
			return
		}
		time.Sleep(time.Second)
	}
}
