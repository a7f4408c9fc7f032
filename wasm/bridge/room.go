package bridge

import (
	"errors"
	"strings"

	"quorumlab/protocols/engine/say"
	"quorumlab/protocols/play/roomlog"
	"quorumlab/wasm/internal/convert"
	"quorumlab/wasm/internal/schema"
)

const (
	roomsMax    = 8       // of one page
	foldMax     = 8 << 20 // bytes of a load: more than a log has
	outcomesMax = 500     // in one answer
)

// A room is a shared room as far as this page knows its log.
type room struct {
	*roomlog.Room
	told [6]string // the lists that the page was last told
}

// rooms implements [schema.RoomRequests].
type rooms struct{ *Bridge }

func (b rooms) Room(r *schema.Request) (*schema.Empty, error) {
	if len(r.Args) == 0 {
		return nil, errors.New("room: expected a room")
	}
	if _, ok := b.rooms[r.Args[0]]; !ok && len(b.rooms) >= roomsMax {
		return nil, say.Errorf("room: too many rooms on this page (limit %d)", roomsMax)
	}
	b.rooms[r.Args[0]] = &room{Room: roomlog.New(b.lookup)}
	return &schema.Empty{}, nil
}

func (b rooms) Leave(r *schema.Request) (*schema.Empty, error) {
	if _, err := b.named(r); err != nil {
		return nil, err
	}
	delete(b.rooms, r.Args[0])
	return &schema.Empty{}, nil
}

func (b rooms) Shown(r *schema.Request) (*schema.ShownResponse, error) {
	room, err := b.named(r)
	if err != nil {
		return nil, err
	}
	t, err := numberOf(r.Args, 1)
	if err != nil {
		return nil, err
	}
	branch, at := room.Shown(room.Moment(t))
	return &schema.ShownResponse{Branch: branch, At: convert.At(at)}, nil
}

// named returns the room that a request's first argument names.
func (b rooms) named(r *schema.Request) (*room, error) {
	if len(r.Args) == 0 {
		return nil, say.Errorf("%s: expected a room", r.Verb)
	}
	return b.room(r.Args, 0)
}

// room is the one that an argument names.
func (b *Bridge) room(args []string, i int) (*room, error) {
	if i < len(args) {
		if r := b.rooms[args[i]]; r != nil {
			return r, nil
		}
	}
	return nil, say.Errorf("expected a room as argument %d", i+1)
}

// Fold takes entries in, and tells what has become of the last of them, or of one participant's.
func (b rooms) Fold(r *schema.Request) (*schema.FoldResponse, error) {
	room, err := b.named(r)
	if err != nil {
		return nil, err
	}
	by := int64(-1)
	if len(r.Args) > 1 {
		p, ok := strings.CutPrefix(r.Args[1], "by=")
		n, err := numberOf([]string{p}, 0)
		if !ok || err != nil {
			return nil, errors.New("fold: expected by= and a participant")
		}
		by = n
	}
	entries, err := roomlog.Parse([]byte(r.Body))
	if err != nil {
		return nil, err
	}
	first := len(entries)
	for n := 0; first > 0 && n < outcomesMax; {
		if first--; by < 0 || by == int64(entries[first].By) {
			n++
		}
	}
	var outcomes []schema.EntryOutcome
	for i := range entries {
		e := &entries[i]
		if o := room.Apply(*e); i >= first && (by < 0 || by == int64(e.By)) {
			outcomes = append(outcomes, entryOutcome(e, o))
		}
	}
	return &schema.FoldResponse{Outcomes: outcomes, Room: room.state()}, nil
}

func (b rooms) Try(r *schema.Request) (*schema.TryResponse, error) {
	room, err := b.named(r)
	if err != nil {
		return nil, err
	}
	entries, err := roomlog.Parse([]byte(r.Body))
	if err != nil {
		return nil, err
	}
	if len(entries) > outcomesMax {
		return nil, say.Errorf("try: expected at most %d entries", outcomesMax)
	}
	outcomes := make([]schema.EntryOutcome, len(entries))
	for i := range entries {
		outcomes[i] = entryOutcome(&entries[i], room.Try(entries[i]))
	}
	return &schema.TryResponse{Outcomes: outcomes}, nil
}

func entryOutcome(e *roomlog.Entry, o roomlog.Outcome) schema.EntryOutcome {
	out := schema.EntryOutcome{N: o.N, By: e.By, K: e.K, Is: e.Is, Branch: o.Branch, At: convert.At(o.At)}
	if o.Reason != "" {
		out.Voided = &schema.Voided{Void: string(o.Reason), Say: o.Say}
	}
	return out
}
