package classes

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"

	"github.com/google/uuid"

	"quorumlab/server/internal/coursework/assignments"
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
}

// A meeting is the document of a Meeting.
type meeting struct {
	Meeting
	Columns int `json:"columns,omitempty"` // how many were saved
}

func meetingName(id string) string { return "meeting." + id }

// Start returns the teacher's seat in the meeting in progress. If there is none, it has open create a room for that seat, and sets isNew.
func (s Store) Start(ctx context.Context, r Request, open func(Seat) error) (seat Seat, isNew bool, _ error) {
	defer s.Locks.lock(r.ID)()
	c, err := s.taught(ctx, r)
	if err != nil {
		return seat, false, err
	}
	if _, err := c.settle(ctx); err != nil || c.Live != "" {
		return c.teacherSeat(c.Live), false, err
	}
	held, err := c.meetings(ctx)
	if err != nil || len(held) >= MeetingsMax {
		return seat, false, cmp.Or(err, errMeetings)
	}
	id := uuid.NewString()
	if err := open(c.teacherSeat(id)); err != nil {
		return seat, false, err
	}
	// Until the settings name it, the meeting is not listed and no student can enter it. Its room then expires like any other.
	if err := put(ctx, c, meetingName(id), meeting{Meeting: Meeting{ID: id, Started: c.now(), Topics: []Topic{}}}); err != nil {
		return seat, false, err
	}
	err = c.edit(ctx, func() error {
		c.Live = cmp.Or(c.Live, id) // another server may have been first
		return nil
	})
	return c.teacherSeat(c.Live), c.Live == id, err
}

// Cover notes that the meeting of a teacher's seat has reached a topic.
func (s Store) Cover(ctx context.Context, seat Seat, topic Topic) error {
	topic = Topic{Plan: shorten(topic.Plan), Title: shorten(topic.Title)}
	c := &class{store: s, id: seat.Class}
	return c.editMeeting(ctx, seat.Room, func(m *meeting) error {
		// A detour to the sandbox or the tables of a plan's system has that plan's title.
		listed := slices.ContainsFunc(m.Topics, func(t Topic) bool {
			return t == topic || topic.Plan == "" && t.Title == topic.Title
		})
		if listed || len(m.Topics) == topicsMax {
			return errUnchanged
		}
		m.Topics = append(m.Topics, topic)
		return nil
	})
}

func shorten(title string) string {
	if letters := []rune(title); len(letters) > titleMax {
		return string(letters[:titleMax-1]) + "…"
	}
	return title
}

// Settle records the end of a class's meeting now, for the servers whose copy of its log is behind.
func (s Store) Settle(ctx context.Context, id string) error {
	c, err := s.stored(ctx, id)
	if err == nil {
		_, err = c.settle(ctx)
	}
	return err
}

// settle returns the room of the meeting in progress. If that has ended, it records the end and clears c.Live.
func (c *class) settle(ctx context.Context) (Room, error) {
	for c.Live != "" {
		room, err := c.store.Rooms.Inspect(ctx, c.Live)
		if !room.Ended && !errors.Is(err, ErrRoomGone) {
			return room, err
		}
		if err := c.recordEnd(ctx, c.Live, room); err != nil {
			return Room{}, err
		}
	}
	return Room{}, nil
}

// recordEnd stores who came to a meeting. One without students was a rehearsal: it is dropped, and doesn't close joining.
func (c *class) recordEnd(ctx context.Context, id string, room Room) error {
	rows, err := c.rowsByNumber(ctx, id, room)
	if err != nil {
		return err
	}
	wasRehearsal := room.Ended && len(room.Participants) == 1
	if wasRehearsal {
		err = c.forget(ctx, meetingName(id))
	} else {
		err = c.editMeeting(ctx, id, func(m *meeting) error {
			if m.Ended != 0 {
				return errUnchanged
			}
			m.Ended = c.now()
			for _, p := range slices.Sorted(maps.Keys(rows)) {
				m.Present = append(m.Present, rows[p])
			}
			return nil
		})
	}
	if err := ignore(err, errNoMeeting); err != nil {
		return err
	}
	return c.edit(ctx, func() error {
		if c.Live != id {
			return errUnchanged
		}
		c.Live = ""
		if !wasRehearsal {
			c.Open = cmp.Or(c.Open, new(false))
		}
		return nil
	})
}

// rowsByNumber returns the row of each of a room's participants that has one.
func (c *class) rowsByNumber(ctx context.Context, id string, room Room) (map[int]string, error) {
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
	d, err := read[meeting](ctx, c, meetingName(id))
	if !d.found || !c.wasHeld(d.value) {
		return meeting{}, cmp.Or(err, errNoMeeting)
	}
	return d.value, err
}

// meetings lists the meetings, oldest first.
func (c *class) meetings(ctx context.Context) ([]meeting, error) {
	all, err := readAll[meeting](ctx, c, meetingName("*"))
	maps.DeleteFunc(all, func(_ string, m meeting) bool { return !c.wasHeld(m) })
	return slices.SortedFunc(maps.Values(all), func(a, b meeting) int {
		return cmp.Or(cmp.Compare(a.Started, b.Started), cmp.Compare(a.ID, b.ID))
	}), err
}

func (c *class) wasHeld(m meeting) bool { return m.Ended != 0 || m.ID == c.Live }

func (c *class) editMeeting(ctx context.Context, id string, edit func(*meeting) error) error {
	_, err := update(ctx, c, meetingName(id), func(d *document[meeting]) error {
		if !d.found {
			return errNoMeeting
		}
		return edit(&d.value)
	})
	return err
}
