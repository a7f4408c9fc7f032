package classes

import (
	"cmp"
	"context"
	"slices"

	"github.com/google/uuid"
)

// A Seat is a member's place in a meeting. With their key as the secret, it is their pass for its room.
type Seat struct {
	Class, Code string
	Room, Who   string
	Name        string // to join the room with; "" if they have joined it
}

// teacherRow stands for the teacher where a row is needed.
const teacherRow = "teacher"

// participantID is different in each room, and doesn't reveal the row.
func participantID(room, row string) string {
	return uuid.NewSHA1(uuid.Nil, []byte(room+" "+row)).String()
}

func participantIDs(room string, rows []string) (ids []string) {
	for _, row := range rows {
		ids = append(ids, participantID(room, row))
	}
	return ids
}

func (c *class) teacherSeat(room string) Seat {
	return Seat{Class: c.id, Code: c.Code, Room: room, Who: participantID(room, teacherRow)}
}

// Enter returns a member's seat. All of a student's devices get the one that was taken first, so that they answer only once.
func (s Store) Enter(ctx context.Context, r Request) (Seat, error) {
	c, room, err := s.settled(ctx, s.current(r.ID))
	if err != nil {
		return Seat{}, err
	}
	if c.TaughtWith(r.Key) {
		return c.enterAsTeacher(ctx, r.Meeting)
	}
	m, own, err := c.MemberWith(ctx, r.Key, "")
	if err != nil || c.Live == "" {
		return Seat{}, cmp.Or(err, errNotLive)
	}
	seat := Seat{Class: c.id, Code: c.Code, Room: c.Live}
	theirs := participantIDs(c.Live, m.Rows)
	if i := slices.IndexFunc(room.Participants, func(who string) bool { return slices.Contains(theirs, who) }); i >= 0 {
		seat.Who = room.Participants[i]
	} else {
		seat.Who, seat.Name = participantID(c.Live, own), shortName(m.Name)
	}
	return seat, nil
}

func (c *class) enterAsTeacher(ctx context.Context, id string) (Seat, error) {
	id = cmp.Or(id, c.Live)
	if id == "" {
		return Seat{}, errNotLive
	}
	_, err := c.meeting(ctx, id)
	return c.teacherSeat(id), err
}

// A Gate checks passes for the meetings of a class, as it was at one moment.
type Gate struct{ class *class }

// Gate returns the gate of a class. For many passes, it reads all rows at once.
func (s Store) Gate(ctx context.Context, id string, many bool) (Gate, error) {
	c, err := s.current(id)(ctx)
	if err == nil && many {
		_, err = c.readRows(ctx)
	}
	return Gate{c}, err
}

// Admits reports whether a key may be that participant of one of the class's rooms.
func (g Gate) Admits(ctx context.Context, room, who, key string) (bool, error) {
	if g.class.TaughtWith(key) {
		return who == participantID(room, teacherRow), nil
	}
	m, _, err := g.class.MemberWith(ctx, key, "")
	return slices.Contains(participantIDs(room, m.Rows), who), ignore(err, errStudentKey, errNotAdmitted)
}
