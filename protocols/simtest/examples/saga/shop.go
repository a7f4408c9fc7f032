// Package saga is an order saga over HTTP. A shop charges the customer and then reserves an item. If the item is sold
// out, it compensates with a refund.
//
// The bug: a request that times out may still take effect, so a retry without an idempotency key can charge twice.
package saga

import (
	"context"
	"fmt"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"sync"
	"time"
)

// Price is what an item costs, in dollars.
const Price = 20

// The states of an order. The last two are final.
const (
	Charging  = "charging"
	Reserving = "reserving"
	Refunding = "refunding"
	Confirmed = "confirmed"
	Cancelled = "cancelled"
)

// A Shop runs one saga for each order.
type Shop struct {
	Store            Store
	Client           *http.Client
	Logf             func(format string, args ...any)
	NoIdempotencyKey bool // the bug

	mu     sync.Mutex
	orders map[string]string // the state of each
}

// Start resumes the sagas that a crash interrupted, and returns the shop's API.
// POST /orders/{order} places an order unless it exists, and returns its state.
func (s *Shop) Start(ctx context.Context) http.Handler {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.orders = map[string]string{}
	load(s.Store, "orders", &s.orders)
	for _, order := range slices.Sorted(maps.Keys(s.orders)) {
		go s.run(ctx, order, s.orders[order])
	}
	mux := http.NewServeMux()
	mux.HandleFunc("POST /orders/{order}", func(w http.ResponseWriter, r *http.Request) {
		s.mu.Lock()
		defer s.mu.Unlock()
		order := r.PathValue("order")
		if s.orders[order] == "" {
			s.setState(order, Charging)
			go s.run(ctx, order, Charging)
		}
		io.WriteString(w, s.orders[order])
	})
	return mux
}

// setState requires s.mu.
func (s *Shop) setState(order, state string) {
	s.orders[order] = state
	save(s.Store, "orders", s.orders)
	s.Logf("order %s is %s", order, state)
}

// run retries each step until it has a definite result.
func (s *Shop) run(ctx context.Context, order, state string) {
	for state != Confirmed && state != Cancelled && ctx.Err() == nil {
		next, err := s.step(ctx, order, state)
		if err != nil {
			s.Logf("will retry order %s: %v", order, err)
			time.Sleep(200 * time.Millisecond)
			continue
		}
		state = next
		s.mu.Lock()
		s.setState(order, state)
		s.mu.Unlock()
	}
}

func (s *Shop) step(ctx context.Context, order, state string) (next string, err error) {
	query := "?order=" + url.QueryEscape(order)
	switch state {
	case Charging:
		key := "charge-" + order
		if s.NoIdempotencyKey {
			key = ""
		}
		_, err = s.post(ctx, "http://bank/charge"+query, key)
		return Reserving, err
	case Reserving:
		status, err := s.post(ctx, "http://warehouse/reserve"+query, "")
		if status == http.StatusConflict {
			return Refunding, nil
		}
		return Confirmed, err
	default:
		_, err = s.post(ctx, "http://bank/refund"+query, "refund-"+order)
		return Cancelled, err
	}
}

func (s *Shop) post(ctx context.Context, target, idempotencyKey string) (status int, err error) {
	ctx, cancel := context.WithTimeout(ctx, 500*time.Millisecond)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, "POST", target, nil)
	if err != nil {
		return 0, err
	}
	if idempotencyKey != "" {
		request.Header.Set("Idempotency-Key", idempotencyKey)
	}
	response, err := s.Client.Do(request)
	if err != nil {
		return 0, err
	}
	defer response.Body.Close()
	io.Copy(io.Discard, response.Body) // so that the connection is reused
	if response.StatusCode != http.StatusOK {
		err = fmt.Errorf("POST %s: %s", target, response.Status)
	}
	return response.StatusCode, err
}
