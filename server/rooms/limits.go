package rooms

import (
	"net"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"time"

	"golang.org/x/time/rate"

	"quorumlab/server/rooms/wire"
)

// limits are how much one address may ask for. A school is one address: a class has to get in at once,
// and each of its students may press Invite.
type limits struct {
	openings, joins, keys, sockets *meter
	guesses                        *guessLimiter

	creations, enrollments  *meter // of classes, and into them
	meetings                *meter // by class
	classJoins              *meter // by class and address
	handIns, drafts, others *meter // by an assignment's key, so that one student can't use up a class's share
}

func newLimits() limits {
	return limits{
		openings: newMeter(rate.Every(2*time.Minute), 60),
		joins:    newMeter(10, 200),
		keys:     newMeter(rate.Every(3*time.Second), 20),
		sockets:  newMeter(50, 1000),
		guesses:  &guessLimiter{each: map[string]*guessState{}},

		creations:   newMeter(rate.Every(2*time.Minute), 60),
		meetings:    newMeter(rate.Every(2*time.Minute), 60),
		enrollments: newMeter(10, 1000),
		classJoins:  newClassJoins(),
		handIns:     newMeter(rate.Every(2*time.Second), 20),
		drafts:      newMeter(rate.Every(2*time.Second), 10),
		others:      newMeter(50, 1200),
	}
}

var (
	errOpenings = refused(http.StatusTooManyRequests, "rate", "Too many new rooms from your IP address: the limit is 30 per hour. Use an existing room, or try again later.")
	errMeetings = refused(http.StatusTooManyRequests, "rate", "Too many new meetings of this class: the limit is 30 per hour. Try again in two minutes.")
	errJoins    = refused(http.StatusTooManyRequests, "rate", "Too many joins from your IP address: the limit is 10 per second. Try again in a moment.")
	errWrong    = refused(http.StatusTooManyRequests, "rate", "Too many wrong codes from your IP address: the limit is 20 per minute. Check the code and try again in a minute.")
	errKeys     = refused(http.StatusTooManyRequests, "rate", "Too many wrong keys from your IP address: the limit is 20 per minute. Check the key and try again in a minute.")
	errSockets  = refused(http.StatusTooManyRequests, "rate", "Too many connections from your IP address: the limit is 50 per second. Try again in a moment.")
	errManyLost = farewell{wire.TooMuch, "Too many wrong codes from your IP address: the limit is 20 per minute. Check the code and try again in a minute.", 60_000}
)

// A meter counts what each address does.
type meter struct {
	often rate.Limit
	burst int

	mu    sync.Mutex
	each  map[string]*rate.Limiter
	swept time.Time
}

func newMeter(often rate.Limit, burst int) *meter {
	return &meter{often: often, burst: burst, each: map[string]*rate.Limiter{}}
}

// of is what counts for an address.
func (m *meter) of(address string) *rate.Limiter {
	m.mu.Lock()
	defer m.mu.Unlock()
	if time.Since(m.swept) > time.Minute {
		m.swept = time.Now()
		for a, l := range m.each {
			if l.Tokens() >= float64(m.burst) {
				delete(m.each, a)
			}
		}
	}
	l := m.each[address]
	if l == nil {
		l = rate.NewLimiter(m.often, m.burst)
		m.each[address] = l
	}
	return l
}

// ClientAddress is where a request comes from: the nearest address that is not a trusted proxy's.
func (h *Rooms) ClientAddress(r *http.Request) string {
	host, _, err := net.SplitHostPort(r.RemoteAddr)
	if err != nil {
		host = r.RemoteAddr
	}
	hops := strings.Split(strings.Join(r.Header.Values("X-Forwarded-For"), ","), ",")
	for i := len(hops) - 1; i >= 0 && h.trusted(host) && strings.TrimSpace(hops[i]) != ""; i-- {
		host = strings.TrimSpace(hops[i])
	}
	return host
}

// address is the client's address for limits. Of an IPv6 address it is the network, since whoever has one has all of it.
func (h *Rooms) address(r *http.Request) string {
	host := h.ClientAddress(r)
	a, err := netip.ParseAddr(host)
	if err != nil {
		return host
	}
	if a = a.Unmap(); a.Is6() {
		if p, err := a.WithZone("").Prefix(64); err == nil {
			return p.String()
		}
	}
	return a.String()
}

func (h *Rooms) trusted(host string) bool {
	a, err := netip.ParseAddr(host)
	if err != nil {
		return false
	}
	for _, p := range h.Proxies {
		if p.Contains(a.Unmap()) {
			return true
		}
	}
	return false
}
