package simtest

import (
	"cmp"
	"context"
	"errors"
	"io"
	"net"
	"net/http"
	"net/url"
	"time"
)

// newTransport returns a plain *http.Transport, so that users can configure it, with two hooks.
func newTransport(n *Node) *http.Transport {
	t := &http.Transport{DialContext: n.DialContext, ForceAttemptHTTP2: true, IdleConnTimeout: 90 * time.Second}
	// Unlike the dial, this runs in the caller's goroutine, so an unknown host is reported at the caller's line.
	t.Proxy = func(r *http.Request) (*url.URL, error) {
		return nil, n.process.CheckAddress(net.JoinHostPort(r.URL.Hostname(), cmp.Or(r.URL.Port(), "80")))
	}
	t.RegisterProtocol("http", failureLogger{n})
	return t
}

const httpFailureLog = "HTTP client: "

// A failureLogger logs the requests that get no response. The network shows neither a timeout nor a request that never connected,
// and retry bugs are made of those.
type failureLogger struct{ node *Node }

// RoundTrip passes the request back to the transport, with a mark in its context so that it is then sent as usual.
func (l failureLogger) RoundTrip(r *http.Request) (*http.Response, error) {
	if r.Context().Value(l) != nil {
		return nil, http.ErrSkipAltProtocol
	}
	began := time.Now()
	response, err := l.node.transport.RoundTrip(r.WithContext(context.WithValue(r.Context(), l, true)))
	l.node.process.Freeze()
	if err != nil {
		l.node.Logf(httpFailureLog+"%s %s%s failed after %v: %s", cmp.Or(r.Method, "GET"), r.URL.Host, r.URL.RequestURI(),
			time.Since(began).Round(time.Millisecond), whyFailed(r.Context(), err))
		return nil, err
	}
	response.Request = r
	return response, nil
}

// whyFailed does not quote the errors of net/http, because they can contain a header.
func whyFailed(ctx context.Context, err error) string {
	deadline, limited := ctx.Deadline()
	switch op, fromNetwork := errors.AsType[*net.OpError](err); {
	case limited && !time.Now().Before(deadline), errors.Is(err, context.DeadlineExceeded):
		return "timeout"
	case ctx.Err() != nil:
		return "canceled"
	case fromNetwork:
		return op.Err.Error()
	case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
		return "the server closed the connection"
	}
	return "no valid response"
}
