package saga

import (
	"net/http"
	"slices"
	"sync"
)

// NewWarehouse returns the API of a warehouse that has stock items. It reserves one for each order, so retries are safe.
func NewWarehouse(store Store, stock int) http.Handler {
	var mu sync.Mutex
	var orders []string
	load(store, "orders", &orders)
	mux := http.NewServeMux()
	mux.HandleFunc("POST /reserve", func(w http.ResponseWriter, r *http.Request) {
		order := r.FormValue("order")
		mu.Lock()
		defer mu.Unlock()
		switch {
		case slices.Contains(orders, order):
		case len(orders) < stock:
			orders = append(orders, order)
			save(store, "orders", orders)
		default:
			http.Error(w, "sold out", http.StatusConflict)
		}
	})
	return mux
}
