package guest

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"net/http"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/wire"
)

// A Refusal is what a server says to whom it does not let in.
type Refusal struct{ wire.Refusal }

// Error is the server's sentence, fit for a terminal.
func (r Refusal) Error() string { return roomlog.Printable(r.Say) }

// Open opens a room at a server, "http://localhost:8080", and returns its teacher's pass.
func Open(ctx context.Context, server string, o wire.Opening) (wire.Pass, error) {
	return ask(ctx, server+"/rooms", o)
}

// Join takes part in the room that a code leads to.
func Join(ctx context.Context, server, code, name string) (wire.Pass, error) {
	return ask(ctx, server+"/rooms/join", wire.Joining{Code: code, Name: name})
}

// Leads tells where a code leads.
func Leads(ctx context.Context, server, code string) (to wire.Leads, err error) {
	return to, post(ctx, server+"/rooms/code", wire.Joining{Code: code}, &to)
}

// Move takes the place in a room that a code gives, which another device was given, or who teaches there. That device is out.
func Move(ctx context.Context, server, code string) (wire.Pass, error) {
	return ask(ctx, server+"/rooms/move", wire.Joining{Code: code})
}

// ask posts what is answered with a pass.
func ask(ctx context.Context, address string, body any) (pass wire.Pass, err error) {
	if err = post(ctx, address, body, &pass); err == nil && pass.Room == "" {
		err = errors.New(address + " returned no room credentials")
	}
	return pass, err
}

func post(ctx context.Context, address string, body, said any) error {
	text, err := json.Marshal(body)
	if err != nil {
		return err
	}
	r, err := http.NewRequestWithContext(ctx, http.MethodPost, address, bytes.NewReader(text))
	if err != nil {
		return err
	}
	r.Header.Set("Content-Type", "application/json")
	answer, err := http.DefaultClient.Do(r)
	if err != nil {
		return err
	}
	defer answer.Body.Close()
	refused := answer.StatusCode >= http.StatusBadRequest
	var no struct {
		Error wire.Refusal `json:"error"`
	}
	if refused {
		said = &no
	}
	if err := json.NewDecoder(answer.Body).Decode(said); err != nil {
		return fmt.Errorf("%s returned %s, which is not a valid room server response: %w", address, answer.Status, err)
	}
	if refused {
		return Refusal{no.Error}
	}
	return nil
}
