package zuul

import (
	"strconv"

	"quorumlab/protocols/engine"
	"quorumlab/protocols/kit/lives"
)

// Messages between clients and gateways. Call is the client's request ID; Status is an HTTP status code.
type (
	Request struct {
		Call     int `id:"true"`
		Path     string
		Priority int // from 1 (most important) to 100
	}
	Response struct {
		Call   int `id:"true"`
		Status int
	}
)

// Messages between gateways and origins. Request is the gateway's request ID, and Attempt starts at 1.
type (
	Connect struct {
		Request int `id:"true"`
		Attempt int
	}
	Connected struct {
		Request int `id:"true"`
		Attempt int
	}
	ProxyRequest struct {
		Request  int `id:"true"`
		Attempt  int
		Priority int
	}
	ProxyResponse struct {
		Request         int `id:"true"`
		Attempt, Status int
	}
)

// Register tells a gateway about an origin that was added during the run. It stands for service discovery.
type Register struct{}

// HTTP status codes.
const (
	ok              = 200
	notFound        = 404 // no route matches
	tooManyRequests = 429 // shed
	badGateway      = 502 // could not connect
	unavailable     = 503 // the connection pool is exhausted, the route is over its concurrency limit, or the origin's queue is full
	gatewayTimeout  = 504 // a read timeout or a reset
)

// Label returns the path and request number.
func (m Request) Label() string {
	return engine.Plain(m.Path) + " " + strconv.Itoa(lives.Count(m.Call))
}

// Label returns the request number and status.
func (m Response) Label() string {
	return strconv.Itoa(lives.Count(m.Call)) + " " + strconv.Itoa(m.Status)
}

// Label returns the request number.
func (m ProxyRequest) Label() string { return strconv.Itoa(lives.Count(m.Request)) }

// Label returns the request number and status.
func (m ProxyResponse) Label() string {
	return strconv.Itoa(lives.Count(m.Request)) + " " + strconv.Itoa(m.Status)
}

// Intent reports success or failure.
func (m Response) Intent() engine.Intent { return intentOf(m.Status) }

// Intent reports success or failure.
func (m ProxyResponse) Intent() engine.Intent { return intentOf(m.Status) }

func intentOf(status int) engine.Intent {
	if status == ok {
		return engine.Yes
	}
	return engine.No
}

// Ask makes a client request a page.
type Ask struct {
	Path     string `help:"the request path" min:"1" max:"40"`
	Priority int    `help:"from 1 (most important) to 100 (least important)" min:"1" max:"100"`
}

// Does names the command in menus.
func (Ask) Does() string { return "request a page" }

// Results of a client's request.
type (
	// Page is a successful response.
	Page struct{}
	// Failed is an error response.
	Failed struct{ Status int }
	// GaveUp means that the client timed out or the gateway crashed.
	GaveUp struct{}
)

// Refuses marks the result as a failure.
func (Failed) Refuses() {}

// Unsure marks the outcome as unknown: an origin may have processed the request.
func (GaveUp) Unsure() {}

// Timers. Request is a gateway's request ID, and Call is a client's.
type (
	// filtered fires when a filter finishes.
	filtered struct {
		Request int `arg:"true" id:"true"`
	}
	// connectTimeout and readTimeout fail an attempt that is waiting for a connection or a response.
	connectTimeout struct {
		Request int `arg:"true" id:"true"`
	}
	readTimeout struct {
		Request int `arg:"true" id:"true"`
	}
	// tripOver ends the time for which an origin is avoided. Origin is its position in the list.
	tripOver struct {
		Origin int `arg:"true"`
	}
	// refresh is when an added origin registers again.
	refresh struct{}
	// patience is the client's timeout.
	patience struct {
		Call int `arg:"true" id:"true"`
	}
	// again ends a device's backoff.
	again struct {
		Call int `arg:"true" id:"true"`
	}
)
