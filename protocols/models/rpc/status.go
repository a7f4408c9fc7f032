package rpc

import "strconv"

// A Status is the outcome of an attempt: a gRPC status code or, from 200 up, an HTTP one.
type Status uint16

// The gRPC status codes that the model uses.
const (
	statusOK               Status = 0
	statusDeadlineExceeded Status = 4
	statusExhausted        Status = 8
	statusAborted          Status = 10
	statusUnavailable      Status = 14
	firstHTTPCode          Status = 200
)

// codes maps between gRPC and HTTP status codes.
var codes = [...]struct {
	grpc, http Status
	name       string
}{
	{statusOK, 200, "OK"},
	{statusDeadlineExceeded, 504, "DEADLINE_EXCEEDED"},
	{statusExhausted, 429, "RESOURCE_EXHAUSTED"},
	{statusAborted, 412, "ABORTED"},
	{statusUnavailable, 503, "UNAVAILABLE"},
}

// forTransport converts a gRPC status to the given transport's code.
func (s Status) forTransport(transport string) Status {
	if transport != https {
		return s
	}
	for i := range codes {
		if s == codes[i].grpc {
			return codes[i].http
		}
	}
	return s
}

// asGRPC converts a status to its gRPC code.
func (s Status) asGRPC() Status {
	for i := range codes {
		if s == codes[i].http {
			return codes[i].grpc
		}
	}
	return s
}

func (s Status) String() string {
	if s >= firstHTTPCode {
		return strconv.Itoa(int(s))
	}
	for _, c := range codes {
		if s == c.grpc {
			return c.name
		}
	}
	return strconv.Itoa(int(s))
}

// statusNamed returns the gRPC status with the given name, or UNAVAILABLE if there is none.
func statusNamed(name string) Status {
	for _, c := range codes {
		if c.name == name {
			return c.grpc
		}
	}
	return statusUnavailable
}

// result returns the client's result for a status.
func (s Status) result() any {
	code := 0
	if s >= firstHTTPCode {
		code = int(s)
	}
	switch s.asGRPC() {
	case statusOK:
		return OK{code}
	case statusDeadlineExceeded:
		return DeadlineExceeded{code}
	case statusExhausted:
		return ResourceExhausted{code}
	case statusAborted:
		return Aborted{code}
	}
	return Unavailable{code}
}

// Client results, named after gRPC's status codes. HTTP is the HTTP status code, or 0 over gRPC.
type (
	OK                struct{ HTTP int }
	DeadlineExceeded  struct{ HTTP int }
	Unavailable       struct{ HTTP int }
	ResourceExhausted struct{ HTTP int }
	Aborted           struct{ HTTP int }
)

// Indeterminate is the result of a charge or an update that failed but may have been applied. UNAVAILABLE does not say whether the
// connection broke before or after the work.
type Indeterminate struct{ Status Status }

func (r Indeterminate) Text() string { return r.Status.String() }

// Unsure marks the outcome as unknown.
func (Indeterminate) Unsure() {}

// statusText formats a result's status as its transport would.
func statusText(http int, s Status) string {
	if http > 0 {
		s = Status(http)
	}
	return s.String()
}

func (r OK) Text() string                { return statusText(r.HTTP, statusOK) }
func (r DeadlineExceeded) Text() string  { return statusText(r.HTTP, statusDeadlineExceeded) }
func (r Unavailable) Text() string       { return statusText(r.HTTP, statusUnavailable) }
func (r ResourceExhausted) Text() string { return statusText(r.HTTP, statusExhausted) }
func (r Aborted) Text() string           { return statusText(r.HTTP, statusAborted) }

// Unsure marks the outcome as unknown: the work may have been done.
func (DeadlineExceeded) Unsure() {}

// Refuses marks these results as definite failures.
func (Unavailable) Refuses()       {}
func (ResourceExhausted) Refuses() {}
func (Aborted) Refuses()           {}
