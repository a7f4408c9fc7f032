package gobreaker

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"net/http"
	"os"
	"sync/atomic"

	"github.com/sony/gobreaker/v2"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/models/hystrix"
	"quorumlab/protocols/realtest/internal/runner"
)

// A caller calls the shard through a circuit breaker, and responds with the name of the outcome.
type caller struct {
	breaker *gobreaker.CircuitBreaker[string]
	client  *http.Client
	shard   *runner.Node

	probes, shortCircuited atomic.Int64
}

// newCaller leaves all of gobreaker's settings at their defaults, except for how long the circuit stays open.
func newCaller(r *runner.Run, n *runner.Node, p hystrix.Params) *caller {
	return &caller{
		breaker: gobreaker.NewCircuitBreaker[string](gobreaker.Settings{Timeout: r.Wall(p.SleepWindow)}),
		client:  n.HTTP(r.Wall(p.Timeout)),
		shard:   r.Nodes(shardLetter)[0],
	}
}

func (c *caller) tripped() bool { return c.breaker.State() != gobreaker.StateClosed }

func (c *caller) ServeHTTP(w http.ResponseWriter, _ *http.Request) {
	_, err := c.breaker.Execute(func() (string, error) {
		if c.breaker.State() == gobreaker.StateHalfOpen {
			c.probes.Add(1)
		}
		return get(c.client, c.shard)
	})
	outcome := hystrix.Failure
	switch {
	case err == nil:
		outcome = hystrix.Success
	case errors.Is(err, gobreaker.ErrOpenState), errors.Is(err, gobreaker.ErrTooManyRequests):
		c.shortCircuited.Add(1)
		outcome = hystrix.ShortCircuited
	case os.IsTimeout(err):
		outcome = hystrix.Timeout
	}
	fmt.Fprint(w, outcome)
}

// A shard is the dependency. It fails a call at once, or responds after its service time.
type shard struct {
	run   *runner.Run
	takes engine.Dist
	fails atomic.Int64 // calls per million
}

func (s *shard) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	if rand.Int64N(1_000_000) < s.fails.Load() || !runner.Sleep(r.Context(), s.run.Draw(s.takes)) {
		w.WriteHeader(http.StatusInternalServerError)
	}
}
