package journal

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"strings"
	"time"

	"github.com/nats-io/nats.go/jetstream"
)

// A code is what people type to join a room. It has no 0, 1, I, L, O and U, which are misread, and there are 30⁷, too many
// to guess.
const (
	codeLetters = "23456789ABCDEFGHJKMNPQRSTVWXYZ"
	codeLength  = 7
)

// ErrNoRoom is returned for a code that leads nowhere.
var ErrNoRoom = errors.New("journal: no room has this code")

// NewCode returns a code that leads to the room and to no other, until it is dropped.
func (j *Journal) NewCode(ctx context.Context, room string) (string, error) {
	if err := checkRoom(room); err != nil {
		return "", err
	}
	for {
		code := randomCode()
		free, err := j.claim(ctx, code, room)
		if err != nil {
			return "", fmt.Errorf("journal: creating a join code for room %s: %w", room, err)
		}
		if free {
			return code, nil
		}
	}
}

// claim makes a code lead to the room, unless it leads somewhere already.
func (j *Journal) claim(ctx context.Context, code, room string) (free bool, err error) {
	// Done twice, the second finds the first, and the code is given up.
	_, err = j.beside.write(ctx, j.beside.message(codeKey(code), []byte(room)), jetstream.WithExpectLastSequencePerSubject(0))
	if wrongRevision(err) {
		return false, nil
	}
	return err == nil, err
}

// RoomOf returns the room that a code leads to, typed in any case and spacing, or ErrNoRoom.
func (j *Journal) RoomOf(ctx context.Context, typed string) (room string, err error) {
	code, ok := ReadCode(typed)
	if !ok {
		return "", ErrNoRoom
	}
	found, err := j.get(ctx, codeKey(code))
	if errors.Is(err, jetstream.ErrKeyNotFound) {
		return "", ErrNoRoom
	}
	if err != nil {
		return "", fmt.Errorf("journal: looking up a join code: %w", err) // which may be a secret
	}
	return string(found.text), nil
}

// DropCode makes a code lead nowhere.
func (j *Journal) DropCode(ctx context.Context, code string) error {
	if err := j.beside.purge(ctx, codeKey(code), everything); err != nil {
		return fmt.Errorf("journal: deleting a join code: %w", err)
	}
	return nil
}

// OnceCode returns a code that Redeem changes into text, once.
func (j *Journal) OnceCode(ctx context.Context, text string) (string, error) {
	code := randomCode()
	if _, err := j.beside.put(ctx, onceKey(code), []byte(text)); err != nil {
		return "", fmt.Errorf("journal: creating a one-time code: %w", err)
	}
	return code, nil
}

// Redeem returns the text for which a code of OnceCode stands, typed in any case and spacing, if that is not older than
// age. Of all who ask with it one gets the text, the others ErrNoRoom.
func (j *Journal) Redeem(ctx context.Context, typed string, age time.Duration) (string, error) {
	code, ok := ReadCode(typed)
	if !ok {
		return "", ErrNoRoom
	}
	found, err := j.get(ctx, onceKey(code))
	if err == nil {
		err = j.take(ctx, onceKey(code), found.revision)
	}
	switch {
	case errors.Is(err, jetstream.ErrKeyNotFound):
		return "", ErrNoRoom
	case err != nil:
		return "", fmt.Errorf("journal: redeeming a code: %w", err)
	case time.Since(found.at) > age:
		return "", ErrNoRoom
	}
	return string(found.text), nil
}

// take removes what has a revision under a key, or returns ErrKeyNotFound when somebody else has done so. What it leaves there is signed,
// so that it knows its own when it has to ask twice.
func (j *Journal) take(ctx context.Context, key string, revision uint64) error {
	m := j.beside.message(key, nil)
	m.Header.Set(operationHeader, "PURGE")
	m.Header.Set(jetstream.MsgRollup, jetstream.MsgRollupSubject)
	m.Header.Set(signature, rand.Text())
	_, err := j.beside.write(ctx, m, jetstream.WithExpectLastSequencePerSubject(revision))
	if !wrongRevision(err) {
		return err
	}
	values, err := j.beside.current(ctx, key)
	if err == nil && values[key].header.Get(signature) != m.Header.Get(signature) {
		err = jetstream.ErrKeyNotFound
	}
	return err
}

const signature = "Quorumlab-Taken"

// Promised returns what Redeem would, and leaves it there.
func (j *Journal) Promised(ctx context.Context, typed string, age time.Duration) (string, error) {
	code, ok := ReadCode(typed)
	if !ok {
		return "", ErrNoRoom
	}
	found, err := j.get(ctx, onceKey(code))
	switch {
	case errors.Is(err, jetstream.ErrKeyNotFound), err == nil && time.Since(found.at) > age:
		return "", ErrNoRoom
	case err != nil:
		return "", fmt.Errorf("journal: looking up a one-time code: %w", err)
	}
	return string(found.text), nil
}

func onceKey(code string) string { return "once." + code }

func codeKey(code string) string { return "code." + code }

func randomCode() string {
	code := make([]byte, 0, codeLength)
	for b := make([]byte, 1); len(code) < codeLength; {
		rand.Read(b)
		if n := int(b[0]); n < 256/len(codeLetters)*len(codeLetters) { // else the first letters come more often
			code = append(code, codeLetters[n%len(codeLetters)])
		}
	}
	return string(code)
}

// ReadCode returns a code as NewCode wrote it, and whether it can be one.
func ReadCode(typed string) (code string, ok bool) {
	code = strings.ToUpper(strings.Join(strings.Fields(typed), ""))
	return code, len(code) == codeLength && strings.Trim(code, codeLetters) == ""
}
