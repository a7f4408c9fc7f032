package classes

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"strings"

	"github.com/google/uuid"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms/journal"
)

// Rooms are the rooms in which classes meet. A method returns ErrRoomGone for one that is deleted, expired or damaged.
type Rooms interface {
	// Inspect first ends a room whose teacher left long ago.
	Inspect(ctx context.Context, room string) (Room, error)
	// End returns once this server has the room's log up to its end. It can be repeated.
	End(ctx context.Context, room string) error
	Remove(ctx context.Context, room string) error
	// Forget deletes the name, answers and attempts of those participants that the room has.
	Forget(ctx context.Context, room string, participants []string) error
	// Recheck closes the connections whose passes are no longer valid, at every server. It doesn't wait for that.
	Recheck(room string)
	// ShowCode tells the teacher and the projector the class's new code.
	ShowCode(room, code string)
}

// A Room is the state of a meeting's room.
type Room struct {
	Ended        bool
	Participants []string // their IDs, in the order of their numbers
	Activity     int      // how many polls, challenges, actions and choices its log has
}

// A meeting is the document of a Meeting.
type meeting struct {
	Meeting
	Columns int         `json:"columns,omitempty"` // how many were saved
	Opened  *openedPlan `json:"opened,omitempty"`

	lostColumn bool
}

func meetingName(id string) string { return "meeting." + id }

// Start returns the teacher's seat in the meeting in progress. If there is none, it has open create a room for that seat, and sets isNew.
func (s Store) Start(ctx context.Context, r Request, open func(Seat) error) (seat Seat, isNew bool, _ error) {
	c, _, err := s.settled(ctx, s.taught(r))
	if err != nil {
		return seat, false, err
	}
	if c.Live != "" {
		return c.teacherSeat(c.Live), false, nil
	}
	if err := c.mayMeet(ctx); err != nil {
		return seat, false, err
	}
	// Until the settings name the room, no student can enter it, and it expires like any other.
	id := uuid.NewString()
	if err := open(c.teacherSeat(id)); err != nil {
		return seat, false, err
	}
	err = s.update(ctx, r.ID, s.taught(r), func(ctx context.Context, c *class) error {
		err := c.begin(ctx, id)
		seat = c.teacherSeat(c.Live)
		return err
	})
	if err == nil && seat.Room != id {
		err = s.Rooms.Remove(ctx, id)
	}
	return seat, seat.Room == id, err
}

// begin makes a room the meeting in progress, unless another request was first.
func (c *class) begin(ctx context.Context, id string) error {
	if c.Live != "" {
		return nil
	}
	if err := c.mayMeet(ctx); err != nil {
		return err
	}
	if err := c.put(ctx, meetingName(id), meeting{Meeting: Meeting{ID: id, Started: c.now(), Topics: []Topic{}}}); err != nil {
		return err
	}
	c.Live = id
	return c.keepSettings(ctx)
}

func (c *class) mayMeet(ctx context.Context) error {
	held, err := c.meetings(ctx)
	if len(held) >= MeetingsMax {
		return errMeetings
	}
	return err
}

// tellMeeting calls tell with the meeting in progress, if there is one, once the transaction has committed.
func (c *class) tellMeeting(tell func(room string)) {
	c.onCommit(func(context.Context) error {
		if c.Live != "" {
			tell(c.Live)
		}
		return nil
	})
}

func shorten(title string, lettersMax int) string {
	if letters := []rune(title); len(letters) > lettersMax {
		return string(letters[:lettersMax-1]) + "…"
	}
	return title
}

// Settle records the end of a class's meeting now, for the servers whose copy of its log is behind.
func (s Store) Settle(ctx context.Context, id string) error {
	_, _, err := s.settled(ctx, s.stored(id))
	return err
}

// settled loads a class with the room of its meeting in progress. If that has ended, it records the end first. It asks the room, so it
// can't be part of a transaction.
func (s Store) settled(ctx context.Context, load loader) (*class, Room, error) {
	for {
		c, err := load(ctx)
		if err != nil || c.Live == "" {
			return c, Room{}, err
		}
		id := c.Live
		room, err := s.Rooms.Inspect(ctx, id)
		if !room.Ended && !errors.Is(err, ErrRoomGone) {
			return c, room, err
		}
		err = s.update(ctx, c.id, load, func(ctx context.Context, c *class) error { return c.recordEnd(ctx, id, room) })
		if err != nil {
			return nil, Room{}, err
		}
	}
}

// recordEnd stores who came to a meeting. One without students was a rehearsal: it is dropped, and doesn't close joining.
func (c *class) recordEnd(ctx context.Context, id string, room Room) error {
	if c.Live != id { // another request was first
		return nil
	}
	rows, err := c.rowsByNumber(ctx, id, room)
	if err != nil {
		return err
	}
	if wasRehearsal := room.Ended && len(room.Participants) == 1; wasRehearsal {
		err = c.forget(ctx, meetingName(id))
	} else {
		c.Open = cmp.Or(c.Open, new(false))
		err = c.editMeeting(ctx, id, func(m *meeting) {
			m.leavePlan(room, c.now())
			m.Ended, m.Present = c.now(), nil
			for _, p := range slices.Sorted(maps.Keys(rows)) {
				m.Present = append(m.Present, rows[p])
			}
		})
	}
	if err := ignore(err, errNoMeeting); err != nil {
		return err
	}
	c.Live = ""
	return c.keepSettings(ctx)
}

// rowsByNumber returns the row of each of a room's participants that has one.
func (c *class) rowsByNumber(ctx context.Context, id string, room Room) (map[int]string, error) {
	if len(room.Participants) == 0 {
		return nil, nil
	}
	numbers := map[string]int{}
	for i, who := range room.Participants {
		numbers[who] = i + 1
	}
	all, err := c.readRows(ctx)
	rows := map[int]string{}
	for _, row := range all {
		if p := numbers[participantID(id, row)]; p != 0 {
			rows[p] = row
		}
	}
	return rows, err
}

func (c *class) meeting(ctx context.Context, id string) (meeting, error) {
	if !assignments.IsID(id) {
		return meeting{}, errNoMeeting
	}
	m, err := read[meeting](ctx, c, meetingName(id))
	if err != nil || !c.wasHeld(m) {
		return meeting{}, cmp.Or(ignore(err, journal.ErrNothing), errNoMeeting)
	}
	lost, err := c.lost(ctx, columnName(id, "*"))
	m.lostColumn = len(lost) > 0
	return m, err
}

// meetingIDs includes the meetings whose documents are lost.
func (c *class) meetingIDs(ctx context.Context) ([]string, error) { return c.ids(ctx, meetingName) }

// meetings lists the meetings, oldest first.
func (c *class) meetings(ctx context.Context) ([]meeting, error) {
	all, errRead := readAll[meeting](ctx, c, meetingName("*"))
	lost, errLost := c.lost(ctx, columnName("*", "*"))
	for id, m := range all {
		m.lostColumn = slices.ContainsFunc(lost, func(name string) bool { return strings.HasPrefix(name, columnName(id, "")) })
		all[id] = m
	}
	maps.DeleteFunc(all, func(_ string, m meeting) bool { return !c.wasHeld(m) })
	return slices.SortedFunc(maps.Values(all), func(a, b meeting) int {
		return cmp.Or(cmp.Compare(a.Started, b.Started), cmp.Compare(a.ID, b.ID))
	}), errors.Join(errRead, errLost)
}

func (c *class) wasHeld(m meeting) bool { return m.Ended != 0 || m.ID == c.Live }

func (c *class) editMeeting(ctx context.Context, id string, edit func(*meeting)) error {
	m, err := read[meeting](ctx, c, meetingName(id))
	if err != nil {
		return cmp.Or(ignore(err, journal.ErrNothing), errNoMeeting)
	}
	edit(&m)
	return c.put(ctx, meetingName(id), m)
}
