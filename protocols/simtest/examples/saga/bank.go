package saga

import (
	"fmt"
	"net/http"
	"slices"
	"sync"
)

// A payment is saved as one value, so that a crash can't separate a charge from its key.
type payment struct {
	Paid int
	Keys []string // the idempotency keys of the requests that were applied
}

// NewBank returns the bank's API. Each call returns the total paid for an order. onChange is called with each new total.
func NewBank(store Store, onChange func(order string, paid int)) http.Handler {
	var mu sync.Mutex
	add := func(amount int) http.HandlerFunc {
		return func(w http.ResponseWriter, r *http.Request) {
			order, key := r.FormValue("order"), r.Header.Get("Idempotency-Key")
			mu.Lock()
			defer mu.Unlock()
			var p payment
			load(store, order, &p)
			if duplicate := key != "" && slices.Contains(p.Keys, key); amount != 0 && !duplicate {
				p = payment{p.Paid + amount, append(p.Keys, key)}
				save(store, order, p)
				onChange(order, p.Paid)
			}
			fmt.Fprintf(w, "$%d", p.Paid)
		}
	}
	mux := http.NewServeMux()
	mux.Handle("POST /charge", add(Price))
	mux.Handle("POST /refund", add(-Price))
	mux.Handle("GET /paid", add(0))
	return mux
}
