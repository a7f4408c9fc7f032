package journal

import (
	"context"
	"crypto/rand"
	"errors"
	"strings"
	"time"
)

// A code is what people type to join a room. It has no 0, 1, I, L, O and U, which are misread, and there are 30⁷, too many
// to guess.
const (
	codeLetters = "23456789ABCDEFGHJKMNPQRSTVWXYZ"
	codeLength  = 7
)

// ErrNoRoom is returned for a code that leads nowhere.
var ErrNoRoom = errors.New("journal: no room has this code")

// The names of a code's records.
const (
	joinName = "code"
	onceName = "once"
)

// NewCode returns a code that leads to the room and to no other, until it is dropped.
func (j *Journal) NewCode(ctx context.Context, room string) (string, error) {
	if err := checkRoom(room); err != nil {
		return "", err
	}
	for {
		code := randomCode()
		if free, err := j.claim(ctx, code, room); free || err != nil {
			return code, err
		}
	}
}

// claim makes a code lead to the room, unless it leads elsewhere.
func (j *Journal) claim(ctx context.Context, code, room string) (free bool, _ error) {
	codes := j.codes()
	err := codes.Update(ctx, code, func(ctx context.Context) error {
		owner, err := codes.Get(ctx, code, joinName)
		free = err == ErrNothing || string(owner) == room
		if !free {
			return nil // any failure of the read fails the transaction
		}
		return codes.Put(ctx, code, joinName, []byte(room))
	})
	return free, err
}

// RestoreCode makes a code lead to its room again if damage has destroyed its record, and otherwise does nothing.
func (j *Journal) RestoreCode(ctx context.Context, code, room string) error {
	codes := j.codes()
	if _, err := codes.Get(ctx, code, joinName); err != ErrLost {
		return nil
	}
	return codes.Update(ctx, code, func(ctx context.Context) error {
		if _, err := codes.Get(ctx, code, joinName); err != ErrLost { // it has just been dropped
			return nil
		}
		return codes.Put(ctx, code, joinName, []byte(room))
	})
}

func (j *Journal) codes() *Bucket { return &Bucket{j, CodesBucket} }

// lookUp returns the record of a code that is typed in any case and spacing, or ErrNoRoom.
func (j *Journal) lookUp(ctx context.Context, typed, name string) (Record, error) {
	code, ok := ReadCode(typed)
	if !ok {
		return Record{}, ErrNoRoom
	}
	r, err := read(ctx, j, func(t *transaction) (Record, error) { return t.get(CodesBucket, code, name) })
	if errors.Is(err, ErrNothing) {
		err = ErrNoRoom
	}
	return r, err
}

// RoomOf returns the room that a code leads to, typed in any case and spacing, or ErrNoRoom.
func (j *Journal) RoomOf(ctx context.Context, typed string) (room string, err error) {
	r, err := j.lookUp(ctx, typed, joinName)
	return string(r.Body), err
}

// DropCode makes a code lead nowhere. It does nothing for "".
func (j *Journal) DropCode(ctx context.Context, code string) error {
	if code == "" {
		return nil
	}
	return j.codes().Forget(ctx, code, joinName)
}

// OnceCode returns a code that Redeem changes into text, once.
func (j *Journal) OnceCode(ctx context.Context, text string) (string, error) {
	code := randomCode()
	return code, j.codes().Put(ctx, code, onceName, []byte(text))
}

// Redeem returns the text for which a code of OnceCode stands, typed in any case and spacing, if that is not older than
// age. Of all who ask with it one gets the text, the others ErrNoRoom.
func (j *Journal) Redeem(ctx context.Context, typed string, age time.Duration) (string, error) {
	text, err := j.Promised(ctx, typed, age)
	if err != nil {
		return "", err
	}
	code, _ := ReadCode(typed)
	marker := Record{Bucket: CodesBucket, Owner: code, Name: onceName, State: Deleted, attempt: randomNumber()}
	err = j.transact(ctx, writing, func(t *transaction) error {
		if _, err := t.own(CodesBucket, code); err != nil {
			return err
		}
		if r, err := t.get(CodesBucket, code, onceName); err != nil && r.attempt != marker.attempt {
			return ErrNoRoom
		}
		return t.put(marker)
	})
	if err != nil {
		return "", err
	}
	return text, nil
}

// Promised returns what Redeem would, and leaves it there.
func (j *Journal) Promised(ctx context.Context, typed string, age time.Duration) (string, error) {
	r, err := j.lookUp(ctx, typed, onceName)
	if err == nil && time.Since(time.UnixMicro(r.Stamp)) > age {
		return "", ErrNoRoom
	}
	return string(r.Body), err
}

// DropOnceCodes deletes the codes of [Journal.OnceCode] that were made or redeemed longer ago than age, or under a wrong clock.
func (j *Journal) DropOnceCodes(ctx context.Context, age time.Duration) error {
	all := selection{`bucket = $1 AND w1 = $2`, []any{CodesBucket, onceName}}
	return j.transact(ctx, writing, func(t *transaction) error {
		codes, err := t.records(all)
		for _, r := range codes {
			if err == nil && time.Since(time.UnixMicro(r.Stamp)).Abs() > age {
				err = t.forget(CodesBucket, r.Owner, onceName)
			}
		}
		return err
	})
}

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
