package rooms

import (
	"crypto/rand"
	"errors"
	"testing"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
)

func TestOneAddressCannotTakeEveryPlace(t *testing.T) {
	t.Parallel()
	c := open(t, nil).newClass()
	// fill joins from an address until the class refuses, and counts the states.
	fill := func(address string) string {
		t.Helper()
		states := map[classes.State]int{}
		for {
			status, err := c.h.joinClass(t.Context(), address, classes.Request{Code: c.Code, Name: rand.Text(), Key: rand.Text()})
			if no, ok := errors.AsType[assignments.Refusal](err); ok && no.Code == "limit" {
				return jsonOf(states)
			} else if err != nil {
				t.Fatal(err)
			}
			states[status.State]++
		}
	}
	want := func(what, got, want string) {
		t.Helper()
		if got != want {
			t.Errorf("%s: got %s, want %s", what, got, want)
		}
	}
	want("a lecture hall or a flood", fill("192.0.2.1"), `{"admitted":499}`)
	want("another address, while the class is full", fill("192.0.2.2"), `{"waiting":10}`)

	c.do("undo-joins", classes.Request{Since: c.Created.Created})
	want("the flood's return", fill("192.0.2.1"), `{"waiting":50}`)
	for _, address := range []string{"192.0.2.3", "192.0.2.4", "192.0.2.5", "192.0.2.6", "192.0.2.7"} {
		want("another address, while the queue is full", fill(address), `{"waiting":10}`)
	}
	want("the reserve's limit", fill("192.0.2.8"), `{}`)
}

func TestUndoingJoinsSparesALatecomer(t *testing.T) {
	t.Parallel()
	c, _, wait := timedClass(t)
	c.do("change", classes.Request{Open: new(true)})
	c.join("First")
	wait(time.Second)
	c.join("Last")
	shown := asMember[classes.Idle](c, c.Key, "idle-joins", classes.Request{Since: c.Created.Created}).Rows
	wait(30 * time.Second)
	c.join("Latecomer")

	burst := classes.Request{Since: shown[0].Joined, Until: shown[1].Joined}
	wantJSON(t, "who would go", asMember[classes.Idle](c, c.Key, "idle-joins", burst).Rows, jsonOf(shown))
	if left := c.do("undo-joins", burst).Students; len(left) != 1 || left[0].Name != "Latecomer" {
		t.Errorf("the class has %s, want only the latecomer", jsonOf(left))
	}
}

func TestUndoingJoinsRemovesOnlyTheIdle(t *testing.T) {
	t.Parallel()
	c, _, wait := timedClass(t)
	c.do("change", classes.Request{Open: new(true)})
	id := c.assign()
	c.join("Earlier")
	wait(time.Minute)
	since := c.overview().Now
	join := func(name string) device {
		wait(time.Second)
		return c.join(name)
	}
	swept := join("Idle")
	c.work("hand-in", id, join("Handed in"), "work")
	c.work("draft", id, join("Drafted"), "draft")
	c.do("comment", classes.Request{Homework: id, Student: join("Commented").row, Comment: "Excused."})
	c.do("merge", classes.Request{Student: join("Phone").row, Into: join("Merged").row})
	meeting := c.start()
	c.seat(join("Came"))
	c.end(meeting)
	c.start()
	c.seat(join("Here"))
	c.do("change", classes.Request{Open: new(false)})
	c.do("admit", classes.Request{Student: join("Admitted").row})
	join("Waiting")
	c.do("change", classes.Request{Open: new(true)})

	for _, name := range []string{"idle-joins", "undo-joins"} {
		c.refuses("pass", swept.key, name, classes.Request{Since: since})
		c.refuses("malformed", c.Key, name, classes.Request{})
	}
	var listed, left []string
	for _, row := range asMember[classes.Idle](c, c.Key, "idle-joins", classes.Request{Since: since}).Rows {
		listed = append(listed, row.Name)
	}
	wantJSON(t, "who would go", listed, `["Idle","Waiting"]`)
	after := c.do("undo-joins", classes.Request{Since: since})
	for _, student := range after.Students {
		left = append(left, student.Name)
	}
	wantJSON(t, "who stays", left, `["Earlier","Handed in","Drafted","Commented","Merged","Came","Here","Admitted"]`)
	wantJSON(t, "joining, and the requests", []any{after.Open, after.Requests}, `[false,[]]`)

	c.refuses("pass", swept.key, "status", classes.Request{})
	again := asMember[classes.Status](c, swept.key, "join", classes.Request{Code: c.Code, Name: "Idle"})
	wantJSON(t, "the same device again", again.State, `"waiting"`)
}
