package classes

import (
	"context"
	"slices"
	"time"
)

// taughtTime is how long students must have had a plan for it to count as taught, if nothing was done in it.
const taughtTime = 5 * time.Minute

// An openedPlan is the plan that a meeting has added last, while it may still turn out to be a mistake.
type openedPlan struct {
	Plan     string `json:"plan"`
	At       int64  `json:"at"`
	Activity int    `json:"activity"` // of the room at that time
}

// Cover notes that the meeting of a teacher's seat has reached a topic. room is the state of its room, and is empty for a new one.
func (s Store) Cover(ctx context.Context, seat Seat, topic Topic, room Room) error {
	topic.Plan, topic.Title = shorten(topic.Plan, titleMax), shorten(topic.Title, titleMax)
	return s.update(ctx, seat.Class, s.stored(seat.Class), func(ctx context.Context, c *class) error {
		return c.editMeeting(ctx, seat.Room, func(m *meeting) {
			if topic.Plan == "" {
				m.addDetour(topic)
			} else if m.Opened == nil || m.Opened.Plan != topic.Plan {
				m.addPlan(topic, room, c.now())
			}
		})
	})
}

// repeats reports whether a topic without a plan, such as a sandbox or a game, is about the same thing as another.
func (t Topic) repeats(other Topic) bool {
	return t.Plan == "" && (t.Title == other.Title || t.Protocol != "" && t.Protocol == other.Protocol)
}

func (m *meeting) addDetour(topic Topic) {
	if !slices.ContainsFunc(m.Topics, topic.repeats) && len(m.Topics) < topicsMax {
		m.Topics = append(m.Topics, topic)
	}
}

func (m *meeting) addPlan(topic Topic, room Room, now int64) {
	if i := m.mistake(room, now); i >= 0 {
		m.Topics = slices.Delete(m.Topics, i, i+1)
	}
	m.Opened = nil
	m.Topics = slices.DeleteFunc(m.Topics, func(t Topic) bool { return t.repeats(topic) })
	if !slices.ContainsFunc(m.Topics, func(t Topic) bool { return t.Plan == topic.Plan }) && len(m.Topics) < topicsMax {
		m.Topics = append(m.Topics, topic)
		m.Opened = &openedPlan{topic.Plan, now, room.Activity}
	}
}

// leavePlan is for the end of a meeting. If its only topic was a mistake, that still gives the meeting its title.
func (m *meeting) leavePlan(room Room, now int64) {
	if i := m.mistake(room, now); i >= 0 && len(m.Topics) == 1 {
		m.Topics[i].Plan = ""
	} else if i >= 0 {
		m.Topics = slices.Delete(m.Topics, i, i+1)
	}
	m.Opened = nil
}

// mistake returns the index of the plan that the meeting leaves untaught, or -1: no student came, or it was left soon and unused.
func (m *meeting) mistake(room Room, now int64) int {
	if m.Opened == nil || len(room.Participants) == 0 { // a room that is gone can't tell
		return -1
	}
	wasUsed := room.Activity > m.Opened.Activity || now-m.Opened.At >= taughtTime.Milliseconds()
	if wasUsed && len(room.Participants) > 1 {
		return -1
	}
	return slices.IndexFunc(m.Topics, func(t Topic) bool { return t.Plan == m.Opened.Plan })
}
