package browsertest

import (
	"encoding/json"
	"fmt"
	"net/netip"
	"sync/atomic"
	"testing"
)

// The server limits new rooms, joins and wrong codes by IP address, and all tests share one server. If they also shared an address,
// a test would pass or fail by how many others had just run. So the server trusts the X-Forwarded-For header from localhost, and each
// tab and each call of openRoom sends its own address in it.

var clients atomic.Uint32

// newClientAddress returns an IP address that no other client of the tests has.
func newClientAddress() string {
	n := clients.Add(1)
	return netip.AddrFrom4([4]byte{10, byte(n >> 16), byte(n >> 8), byte(n)}).String()
}

// postsFrom returns a script that makes a page's POST requests to its own site come from an address. DevTools could add the header
// to all requests, but that could add CORS preflights to an embed's cross-origin requests.
func postsFrom(address string) string {
	return `{
		const send = fetch;
		window.fetch = (to, options) => options?.method === 'POST' && new URL(to, location).origin === location.origin
			? send(to, {...options, headers: [...new Headers(options.headers), ['X-Forwarded-For', ` + text(address) + `]]})
			: send(to, options);
	}`
}

func TestOneTabsRateLimitDoesNotAffectAnother(t *testing.T) {
	t.Parallel()
	room, err := json.Marshal(map[string]any{"name": "Ms Okafor", "scenario": election})
	if err != nil {
		t.Fatal(err)
	}
	opensRoom := fmt.Sprintf(`fetch('/rooms', {method: 'POST', headers: {'Content-Type': 'application/json'}, body: %s})`, text(string(room)))

	limited := desktop
	limited.allow = "429"
	open(t, "/healthz", limited).must("the first tab reaches its limit", `(async () => {
		for (let i = 0; i < 100; i++) if ((await `+opensRoom+`).status === 429) return i > 0;
		return false;
	})()`)
	open(t, "/healthz", desktop).must("the second tab opens a room", opensRoom+`.then(response => response.ok)`)
}
