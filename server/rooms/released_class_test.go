package rooms

import (
	"net/http"
	"strconv"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/coursework/classload"
)

// teachClass leaves a class with a saved meeting, graded homework, a comment that is not yet released, a merged student and
// a join request.
func (r *releaseRecorder) teachClass() {
	c := taughtClass{site: r.site}
	c.Created = asMember[classes.Created](c, "", "create", classes.Request{
		Name: "Distributed systems <b>", TermEnds: r.serverTime().Add(100 * day).UnixMilli(),
	})
	students := []device{c.join("Zoë O'Brien"), c.join("ليلى حداد"), c.join("=李雷+1")}
	newPhone := c.join("Zoë on a new phone")
	meeting := r.holdMeeting(c, students[:2])
	homework := r.gradeHomework(c, students)
	c.do("merge", classes.Request{Student: newPhone.row, Into: students[0].row})
	c.do("change", classes.Request{Open: new(false)})
	waiting := c.join("Late Comer")

	read := func(verb, key string, request classes.Request) {
		request.ID, request.Key = c.ID, key
		r.note(classRoute+verb, request, http.StatusOK)
	}
	read("overview", c.Key, classes.Request{})
	read("results", c.Key, classes.Request{Meeting: meeting})
	read("reviews", c.Key, classes.Request{Homework: homework})
	read("home", newPhone.key, classes.Request{})
	read("status", waiting.key, classes.Request{})
	for _, student := range students {
		read("home", student.key, classes.Request{})
		r.note("/rooms/assignments/read", assignments.Request{ID: homework, Key: c.Key, Student: student.row}, http.StatusOK)
	}
}

// holdMeeting saves one poll's results for the students who are present. It returns the meeting's ID.
func (r *releaseRecorder) holdMeeting(c taughtClass, present []device) string {
	pass := c.start()
	for _, student := range present {
		c.seat(student)
	}
	c.end(pass)
	column := classes.Column{Kind: "Poll", Title: "Who holds the lock?", Counts: true, Cells: map[string]classes.Cell{}}
	for p, student := range asMember[classes.Results](c, c.Key, "results", classes.Request{Meeting: pass.Room}).Participants {
		column.Cells[strconv.Itoa(p)] = classes.Cell{Verdict: "right", Text: "the answer of " + student}
	}
	if len(column.Cells) != len(present) {
		r.t.Fatalf("the meeting has %d students, want %d", len(column.Cells), len(present))
	}
	c.do("save-column", classes.Request{Meeting: pass.Room, Column: column})
	c.do("save-meeting", classes.Request{Meeting: pass.Room, Columns: 1, Headline: "2 of 2"})
	return pass.Room
}

// gradeHomework releases a grade for each student, and then corrects the first. It returns the homework's ID.
func (r *releaseRecorder) gradeHomework(c taughtClass, students []device) string {
	due := r.serverTime().Add(7 * day).UnixMilli()
	id := asMember[classes.Homework](c, c.Key, "assign", classes.Request{Work: classload.Work, Due: due}).ID
	scores := map[string]classes.Score{}
	for i, student := range students {
		text := "# solution " + strconv.Itoa(i) + ": é 🦀\r\npass\n"
		c.work("hand-in", id, student, text)
		c.do("comment", classes.Request{Homework: id, Student: student.row, Comment: "Comment <i> " + strconv.Itoa(i)})
		scores[student.row] = classes.Score{SHA256: sha(text), Points: float64(i) + 0.5, Of: 10}
	}
	c.do("release", classes.Request{Homework: id, Scores: scores})
	corrected := scores[students[0].row]
	corrected.Points = 9
	scores[students[0].row] = corrected
	c.do("release", classes.Request{Homework: id, Scores: scores})
	c.do("comment", classes.Request{Homework: id, Student: students[1].row, Comment: "For the next release"})
	return id
}
