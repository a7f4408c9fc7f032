package saga

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"time"
)

// A Customer calls the shop and the bank. Its methods retry until ctx ends, and then return "".
type Customer struct{ Client *http.Client }

// Order places an order, and waits for its final state.
func (c Customer) Order(ctx context.Context, order int) string {
	for ; ctx.Err() == nil; time.Sleep(400 * time.Millisecond) {
		state, err := c.call(ctx, "POST", fmt.Sprint("http://shop/orders/", order))
		if err == nil && (state == Confirmed || state == Cancelled) {
			return state
		}
	}
	return ""
}

// Paid returns what the bank has taken for an order, such as "$20".
func (c Customer) Paid(ctx context.Context, order int) string {
	for ; ctx.Err() == nil; time.Sleep(400 * time.Millisecond) {
		if paid, err := c.call(ctx, "GET", fmt.Sprint("http://bank/paid?order=", order)); err == nil {
			return paid
		}
	}
	return ""
}

func (c Customer) call(ctx context.Context, method, target string) (string, error) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	request, err := http.NewRequestWithContext(ctx, method, target, nil)
	if err != nil {
		return "", err
	}
	response, err := c.Client.Do(request)
	if err != nil {
		return "", err
	}
	defer response.Body.Close()
	if response.StatusCode != http.StatusOK {
		return "", fmt.Errorf("%s %s: %s", method, target, response.Status)
	}
	body, err := io.ReadAll(response.Body)
	return string(body), err
}
