package rpc

import (
	"cmp"
	"strings"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/kit/backoff"
	"quorumlab/protocols/kit/station"
)

// The values of Params.Transport.
const (
	grpc  = "grpc"
	https = "http"
)

// The values of Params.Keys: where a service stores idempotency keys.
const (
	noKeys   = "none"
	inMemory = "memory"
	onDisk   = "disk"
)

// The values of Params.Shape.
const (
	chain = "chain" // clients call the first service, which calls the next
	fan   = "fan"   // clients call all services in parallel
)

// Params are the settings of a cluster line. The retry, hedging and token settings follow gRFC A6.
type Params struct {
	Transport string          `help:"gRPC has one deadline for all attempts of a call; HTTP has a timeout per attempt" oneof:"grpc http"`
	Deadline  engine.Duration `help:"how long a caller waits for a response; 0ms means no deadline, which is gRPC's default" min:"0ms" max:"1h" alias:"timeout"`
	Propagate bool            `help:"propagates deadlines and cancellations, so a service stops when its caller gives up (gRPC only)"`

	Tries      int               `help:"maximum attempts per call, including the first; a hedged call uses hedges instead" min:"1" max:"5" alias:"maxAttempts retryPolicy.maxAttempts"`
	Backoff    Range             `help:"initial and maximum backoff; by default it doubles with each retry"`
	Jitter     string            `help:"the backoff strategy and its jitter; none retries immediately, and exponential has no jitter" oneof:"none exponential equal full decorrelated grpc"`
	MaxTokens  int               `help:"the retry budget: each failure costs one token, and retries stop when half or fewer remain; 0 disables retry throttling" min:"0" max:"1000" alias:"retryThrottling.maxTokens"`
	TokenRatio engine.PerMillion `help:"fraction of a token that each success restores" min:"0.1%" max:"1000%" alias:"tokenRatio:fraction retryThrottling.tokenRatio:fraction"`
	Hedge      engine.Duration   `help:"hedging delay: how long to wait for a response before sending another attempt; replaces retries; 0ms disables hedging (in gRPC, 0 sends all hedges at once)" min:"0ms" max:"1h" alias:"hedgingDelay hedgingPolicy.hedgingDelay"`
	Hedges     int               `help:"maximum attempts per hedged call, including the first" min:"2" max:"5" alias:"hedgingPolicy.maxAttempts"`
	Throttle   engine.PerMillion `help:"client-side throttling: a client sends about this multiple of its accepted calls and rejects the rest locally; 0% disables it" max:"1000%"`
	Idle       engine.Duration   `help:"how long a subscriber waits for the next message before it resumes the stream" min:"1ms" max:"1h"`

	Shape      string            `help:"whether each service calls the next (chain) or clients call all services in parallel (fan)" oneof:"chain fan" fixed:"a call in flight would reach a service by two routes"`
	Workers    int               `help:"how many calls a service processes concurrently" min:"1" max:"1000"`
	Queue      int               `help:"how many calls a service can queue" min:"0" max:"1000000"`
	Discipline string            `help:"the queue discipline; priority serves c1's calls before c2's" oneof:"fifo lifo priority codel"`
	Takes      engine.Dist       `help:"service time per call" max:"1h" alias:"service-time"`
	Stalls     engine.PerMillion `help:"percentage of calls that stall" max:"100%"`
	Stall      engine.Duration   `help:"service time of a stalled call" min:"0ms" max:"1h"`
	Keys       string            `help:"where a service stores the idempotency keys that it uses to deduplicate charges" oneof:"none memory disk" alias:"idempotency-keys"`

	KeysInMemory  bool `mistake:"a service persists its charges but keeps their idempotency keys only in memory"`
	FreshDeadline bool `mistake:"a service gives each downstream call a fresh deadline instead of the caller's remaining time"`
	KeyATry       bool `mistake:"a caller uses a new idempotency key for each attempt" alias:"key-per-attempt"`

	InitialBackoff    engine.Duration   `help:"replaces the first value of backoff; 0ms leaves it unchanged" min:"0ms" max:"1h" alias:"retryPolicy.initialBackoff"`
	MaxBackoff        engine.Duration   `help:"replaces the second value of backoff; 0ms leaves it unchanged" min:"0ms" max:"1h" alias:"retryPolicy.maxBackoff"`
	BackoffMultiplier engine.PerMillion `help:"each backoff as a percentage of the previous one" min:"100%" max:"1000%" alias:"backoffMultiplier:fraction retryPolicy.backoffMultiplier:fraction"`
}

// defaults come from gRPC and the examples in A6 where those give a value. We chose the server settings.
func defaults() Params {
	const ms = engine.Millisecond
	return Params{Transport: grpc, Propagate: true, Tries: 1, Backoff: Range{100 * ms, engine.Second}, Jitter: backoff.GRPC,
		BackoffMultiplier: 2_000_000, TokenRatio: 100_000, Hedges: 4, Idle: engine.Second,
		Shape: chain, Workers: 4, Queue: 100, Discipline: station.FIFO, Takes: engine.Exponential(10 * ms), Stall: engine.Second, Keys: noKeys}
}

// propagates reports whether deadlines and cancellations reach the server.
func (p *Params) propagates() bool { return p.Propagate && p.Transport == grpc }

func (p *Params) station() station.Rules {
	return station.Rules{Workers: p.Workers, Queue: p.Queue, Order: p.Discipline}
}

// backoff returns the backoff between attempts.
func (p *Params) backoff() backoff.Rules {
	return backoff.Rules{Jitter: p.Jitter, First: cmp.Or(p.InitialBackoff, p.Backoff.First), Cap: cmp.Or(p.MaxBackoff, p.Backoff.Most),
		Multiplier: p.BackoffMultiplier}
}

// A Range is an initial and a maximum duration, written as 100ms..1s.
type Range struct{ First, Most engine.Duration }

func (r Range) String() string { return r.First.String() + ".." + r.Most.String() }

// ParseLiteral parses the format of String.
func (r *Range) ParseLiteral(s string) error {
	first, most, ok := strings.Cut(s, "..")
	if !ok {
		return say.Errorf("expected the initial and maximum backoff, such as 100ms..1s, not %s", engine.Quote(s))
	}
	a, err := engine.ParseDuration(first)
	if err != nil {
		return err
	}
	b, err := engine.ParseDuration(most)
	if err != nil {
		return err
	}
	if a < 0 || b < a || b > engine.Hour {
		return say.Errorf("expected backoffs from 0ms to 1h with the shorter one first, not %s", engine.Quote(s))
	}
	*r = Range{a, b}
	return nil
}
