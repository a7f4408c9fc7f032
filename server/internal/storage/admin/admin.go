// Package admin connects `quorumlab admin` to a running server.
//
// Each request is a POST of a [Request] to /admin/VERB on the server's admin address, with the secret from the data directory as a bearer
// token. A refusal is plain text. The protocol is private to one version of the program.
package admin

import (
	"context"
	"crypto/subtle"
	"encoding/json"
	"io"
	"net/http"
	"time"
)

// A Request has the members of every request.
type Request struct {
	Target     string    `json:"target,omitempty"` // an ID, a join code, or a link that contains one
	Until      time.Time `json:"until,omitzero"`
	AcceptLoss bool      `json:"acceptLoss,omitempty"`
}

// The kinds of items.
const (
	Room       = "room"
	Assignment = "assignment"
	Class      = "class"
)

// An Item is a class, a room or an assignment.
type Item struct {
	ID       string    `json:"id"`
	Kind     string    `json:"kind"`
	Title    string    `json:"title"`           // a room's is its join code
	Class    string    `json:"class,omitempty"` // the ID of the class whose meeting or homework it is
	Students int       `json:"students"`
	Bytes    int64     `json:"bytes"` // set only in a Listing
	Created  time.Time `json:"created,omitzero"`
	Due      time.Time `json:"due,omitzero"`
	Expires  time.Time `json:"expires,omitzero"`
	Hidden   bool      `json:"hidden"`
	Damage   []string  `json:"damage,omitempty"`   // a sentence for each loss
	Accepted bool      `json:"accepted,omitempty"` // the administrator has accepted those losses; set only in a Verdict
	Link     string    `json:"link,omitempty"`     // the path of a new teacher link
}

// State returns "damaged", "hidden" or "active".
func (i Item) State() string {
	switch {
	case i.Hidden:
		return "hidden"
	case len(i.Damage) > 0:
		return "damaged"
	}
	return "active"
}

// A Listing is everything that a server stores.
type Listing struct {
	Items  []Item           `json:"items"`
	Usage  map[string]int64 `json:"usage"`           // bytes, by kind of data
	Free   *uint64          `json:"free,omitempty"`  // bytes on the disk, if known
	Backup time.Time        `json:"backup,omitzero"` // when the newest daily backup was taken
}

// A Verdict is the result of verifying a store.
type Verdict struct {
	Faults   []string `json:"faults"` // what a repair would deal with; while there are any, the items are not checked
	Lost     []string `json:"lost"`   // what earlier damage has destroyed
	Items    []Item   `json:"items"`
	External bool     `json:"external"` // the data is in PostgreSQL, whose own files were not checked
}

// A Service carries out the requests.
type Service interface {
	List(context.Context, Request) (Listing, error)
	Delete(context.Context, Request) (Item, error)
	Extend(context.Context, Request) (Item, error)
	TeacherLink(context.Context, Request) (Item, error)
	Verify(context.Context, Request) (Verdict, error)
	Repair(context.Context, Request) (Verdict, error)
	Backup(context.Context, io.Writer) error
}

const requestMax = 16 << 10 // bytes

// Handler serves /admin/. With an empty secret, it refuses everything.
func Handler(secret string, s Service) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("POST /admin/list", verb(s.List))
	mux.Handle("POST /admin/delete", verb(s.Delete))
	mux.Handle("POST /admin/extend", verb(s.Extend))
	mux.Handle("POST /admin/teacher-link", verb(s.TeacherLink))
	mux.Handle("POST /admin/verify", verb(s.Verify))
	mux.Handle("POST /admin/repair", verb(s.Repair))
	mux.Handle("POST /admin/backup", backup(s))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		matches := subtle.ConstantTimeCompare([]byte(r.Header.Get("Authorization")), []byte("Bearer "+secret)) == 1
		if secret == "" || !matches {
			http.Error(w, "this needs the secret from the server's data directory; run `quorumlab admin --data DIR`", http.StatusForbidden)
			return
		}
		_ = http.NewResponseController(w).SetWriteDeadline(time.Time{}) // a large store takes minutes; without support there is no deadline
		mux.ServeHTTP(w, r)
	})
}

func verb[A any](do func(context.Context, Request) (A, error)) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		var request Request
		if err := json.NewDecoder(http.MaxBytesReader(w, r.Body, requestMax)).Decode(&request); err != nil {
			http.Error(w, "invalid request: "+err.Error(), http.StatusBadRequest)
			return
		}
		answer, err := do(r.Context(), request)
		if err != nil {
			http.Error(w, err.Error(), http.StatusConflict)
			return
		}
		w.Header().Set("Content-Type", "application/json")
		_ = json.NewEncoder(w).Encode(answer) // an error means that the client has disconnected
	}
}

// failureTrailer reports an error that occurs once a backup is being sent.
const failureTrailer = "Quorumlab-Error"

func backup(s Service) http.HandlerFunc {
	return func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "application/gzip")
		w.Header().Set("Trailer", failureTrailer)
		w.WriteHeader(http.StatusOK)
		if err := s.Backup(r.Context(), w); err != nil {
			w.Header().Set(failureTrailer, err.Error())
		}
	}
}
