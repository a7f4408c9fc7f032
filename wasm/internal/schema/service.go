package schema

import (
	"errors"
	"slices"

	"quorumlab/protocols/engine"
)

// A Request is a line of words, and optionally a body on the following lines.
type Request struct {
	Verb string
	Args []string // the other words; for a request about a session, those after the session
	Body string

	// Names is the protocol whose machine or host names replace node IDs in the response's strings. It may be nil.
	Names *engine.Protocol
}

// A Response is a pointer to one of this package's structs.
type Response interface {
	// Encode writes the value after key, which is as for the methods of [Writer].
	Encode(w *Writer, key string)
}

// A Service is a table of requests with its implementation. Each table XRequests has a generated function ServeX that returns one.
type Service struct {
	Verbs  []string
	Handle func(*Request) (Response, error) // the response is valid only if the error is nil
}

// Has reports whether the service handles a verb.
func (s Service) Has(verb string) bool { return slices.Contains(s.Verbs, verb) }

func unknown(r *Request) error { return errors.New("unknown request " + engine.Quote(r.Verb)) }

// Verbs adapts services to Bridge.With: V is bridge.Verb.
func Verbs[V ~func(args []string, body string) ([]byte, error)](services ...Service) map[string]V {
	verbs := map[string]V{}
	for _, s := range services {
		for _, verb := range s.Verbs {
			verbs[verb] = func(args []string, body string) ([]byte, error) {
				r := &Request{Verb: verb, Args: args, Body: body}
				response, err := s.Handle(r)
				if err != nil {
					return nil, err
				}
				return Members(response, r.Names), nil
			}
		}
	}
	return verbs
}

// Marshal returns a response as JSON. names is as in [Request].
func Marshal(r Response, names *engine.Protocol) []byte {
	w := NewWriter(nil, names)
	r.Encode(w, "")
	return w.Bytes()
}

// Members is like [Marshal], without the outer braces.
func Members(r Response, names *engine.Protocol) []byte {
	text := Marshal(r, names)
	return text[1 : len(text)-1]
}

// Map converts each item, for a list in a response. The result is never nil.
func Map[From, To any](items []From, convert func(From) To) []To {
	list := make([]To, len(items))
	for i := range items {
		list[i] = convert(items[i])
	}
	return list
}
