package rooms

import (
	"context"
	"crypto/rand"
	"errors"
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
	"quorumlab/server/internal/coursework/classload"
	"quorumlab/server/internal/storage/admin"
)

// timedClass returns a class whose server's clock moves only with wait.
func timedClass(t *testing.T) (c taughtClass, server *courseServer, wait func(time.Duration)) {
	server, s := newCourseServer(t, t.TempDir())
	server.start()
	wait = func(d time.Duration) {
		server.Now = server.Now.Add(d)
		server.expect(http.StatusOK, "/tick", tick{server.Now, d}, nil)
	}
	wait(0)
	return s.newClass(), server, wait
}

func TestUndoingAMergeGivesEveryoneTheirOwnWorkBack(t *testing.T) {
	t.Parallel()
	c, _, wait := timedClass(t)
	id, first := c.assign(), c.join("Sam Lee")
	c.work("hand-in", id, first, "first 1")
	c.work("hand-in", id, first, "first 2")
	wait(time.Minute)
	second := c.join("sam  lee")
	c.work("hand-in", id, second, "second 1")
	if asked := c.overview().Requests; len(asked) != 1 || asked[0].Namesake != first.row || !asked[0].Admitted {
		t.Fatalf("the duplicate is listed as %+v", asked)
	}
	counts := func(d device) string {
		return verb[assignments.Submission](c.site, "read", assignments.Request{ID: id, Key: c.Key, Student: d.row}).Text
	}
	c.do("merge", classes.Request{Student: second.row, Into: first.row})
	c.refuses("malformed", c.Key, "merge", classes.Request{Student: first.row, Into: second.row})
	wantJSON(t, "the later submission", []string{counts(first), c.work("own", id, first, "").Text}, `["second 1","second 1"]`)

	wait(time.Minute)
	c.work("draft", id, first, "first draft")
	wait(time.Minute)
	stale := assignments.Request{ID: id, Key: second.key, Text: "second 2", Base: new(sha("second 1"))}
	if _, no, _ := c.post(homework+"hand-in", stale); no.Code != "stale" {
		t.Errorf("replacing the other device's draft unseen gets %+v", no)
	}
	if own := c.work("hand-in", id, second, "second 2"); own.Receipt.Attempt != 3 || own.Draft != nil {
		t.Errorf("the hand-in gets %s", jsonOf(own))
	}
	c.release(id, first, classes.Score{SHA256: sha("second 2"), Points: 8, Of: 10})
	wantJSON(t, "the grades", []float64{c.grade(first).Points, c.grade(second).Points}, `[8,8]`)

	c.do("unmerge", classes.Request{Student: second.row})
	wantJSON(t, "after undoing it", []any{counts(first), c.grade(first), counts(second), c.grade(second).Points}, `["first 2",null,"second 2",8]`)
	if all := c.do("admit", classes.Request{Student: second.row}); len(all.Students) != 2 || len(all.Requests) != 0 {
		t.Errorf("two students with one name are %s", jsonOf(all))
	}
}

func TestAGradeHidesItsSeedsUntilTheDeadlineAndChangesOnlyByRelease(t *testing.T) {
	t.Parallel()
	c, server, wait := timedClass(t)
	id, ben := c.assign(), c.join("Ben")
	comment := func(text string) { c.do("comment", classes.Request{Homework: id, Student: ben.row, Comment: text}) }
	sees := func(comment string, seeds int) {
		t.Helper()
		if got := c.grade(ben); got.Points != 8 || got.Comment != comment || strings.Count(jsonOf(got), "seed=7") != seeds {
			t.Fatalf("Ben sees %s", jsonOf(got))
		}
	}
	c.work("hand-in", id, ben, "one")
	comment("<b>Close</b>")
	wantJSON(t, "before the release", c.grade(ben), "null")
	score := classes.Score{SHA256: sha("one"), Points: 8, Of: 10, Parts: []classes.Part{{Text: "seed=7"}}, Note: "seed=7", Replay: "/play#seed=7"}
	c.release(id, ben, score)
	sees("<b>Close</b>", 0)
	wantJSON(t, "an assignment and a release", asMember[classes.Status](c, ben.key, "status", classes.Request{}).About.News, "2")
	comment("Well done")
	wait(2 * day)
	sees("<b>Close</b>", 3)
	score.Replay = ""
	c.release(id, ben, score)
	sees("Well done", 3)

	verb[assignments.Roster](c.site, "change", assignments.Request{ID: id, Key: c.Key, Due: server.Now.Add(day).UnixMilli()})
	c.work("hand-in", id, ben, "two")
	sees("Well done", 0)
	c.refuses("stale", c.Key, "release", classes.Request{Homework: id, Scores: map[string]classes.Score{ben.row: score}})
	wantJSON(t, "to review", c.overview().Homework[0].ToReview, "1")
}

func TestAMeetingEndsWithoutItsTeacherAndKeepsItsRoomUntilItIsSaved(t *testing.T) {
	t.Parallel()
	c, _, wait := timedClass(t)
	c.end(c.start())
	if all := c.overview(); len(all.Meetings) != 0 || !all.Open {
		t.Fatalf("after a rehearsal, the class is %s", jsonOf(all))
	}
	pass, ben := c.start(), c.join("Ben")
	c.enter(c.seat(ben))
	wait(2 * time.Hour)
	wantJSON(t, "starting again", c.start(), jsonOf(pass))
	c.refuses("malformed", c.Key, "save-meeting", classes.Request{Meeting: pass.Room})
	wait(2 * time.Hour)
	c.refuses("no meeting", ben.key, "enter", classes.Request{})
	wait(90 * day)
	wait(8 * day)
	c.refuses("malformed", c.Key, "save-meeting", classes.Request{Meeting: pass.Room, Columns: 1})
	c.save(pass.Room, "n2")
	wait(time.Hour)
	c.refuses("gone", c.Key, "enter", classes.Request{Meeting: pass.Room})
	results := asMember[classes.Results](c, c.Key, "results", classes.Request{Meeting: pass.Room})
	wantJSON(t, "Ben's answer", results.Columns[0].Cells[ben.row].Text, `"n2"`)
}

func TestAClassIsKeptFor180DaysAfterItsTermUnlessItIsExtended(t *testing.T) {
	t.Parallel()
	c, server, wait := timedClass(t)
	id, ben := c.assign(), c.join("Ben")
	c.work("hand-in", id, ben, "work")
	c.start()
	c.seat(ben)
	_, key, _ := strings.Cut(server.administer("teacher-link", admin.Request{Target: c.Code}).Link, "/classes/"+c.ID+"#teacher=")
	c.refuses("pass", c.Key, "roster", classes.Request{})
	c.Key = key
	wantJSON(t, "the live meeting", c.overview().Live, `""`)
	wait(279 * day)
	c.work("own", id, ben, "")
	wait(2 * day)
	c.refuses("expired", ben.key, "home", classes.Request{})
	server.expect(http.StatusNotFound, homework+"own", assignments.Request{ID: id, Key: ben.key}, nil)
	server.administer("extend", admin.Request{Target: c.ID, Until: server.Now.Add(20 * day)})
	stored := func() (kinds []string) {
		listing, err := admin.Call[admin.Listing](t.Context(), server.access(), "list", admin.Request{})
		server.must(err)
		for _, item := range listing.Items {
			kinds = append(kinds, fmt.Sprint(item.Kind, " ", item.State(), " ", item.Bytes > 0))
		}
		return kinds
	}
	wait(10 * day)
	wantJSON(t, "the work", c.work("own", id, ben, "").Text, `"work"`)
	wantJSON(t, "the list", stored(), `["class active true","assignment active true","room active true"]`)
	wait(11 * day)
	wait(8 * day)
	wantJSON(t, "the list", stored(), "null")
}

func TestAClassRefusesWhatIsOverItsLimits(t *testing.T) {
	t.Parallel()
	c := open(t, nil).newClass()
	over := func(name string, r classes.Request) {
		t.Helper()
		c.refuses("limit", c.Key, name, r)
	}
	over("create", classes.Request{Name: "Long", TermEnds: time.Now().Add(370 * day).UnixMilli()})
	over("change", classes.Request{Deletes: time.Now().Add(700 * day).UnixMilli()})
	over("assign", classes.Request{Work: classload.Work, Due: c.Deletes + 1})
	c.refuses("malformed", "", "create", classes.Request{Name: " ", TermEnds: c.TermEnds})
	c.refuses("malformed", "", "create", classes.Request{Name: "No term"})

	id, ben := c.assign(), c.join(strings.Repeat("é", 70)+" Okafor 12")
	pass := c.start()
	c.seat(ben)
	wantJSON(t, "a long name", c.results(pass).People[1].Name, jsonOf(strings.Repeat("é", 25)+" O."))
	c.work("hand-in", id, ben, "work")
	over("comment", classes.Request{Homework: id, Student: ben.row, Comment: strings.Repeat("x", classes.CommentMax+1)})
	for _, size := range []int{130 << 10, 513 << 10} {
		over("release", classes.Request{Homework: id, Scores: map[string]classes.Score{ben.row: {SHA256: sha("work"), Replay: strings.Repeat("x", size)}}})
	}
	for i := range classes.HomeworkMax - 1 {
		c.do("assign", classes.Request{Work: classload.Work, Due: c.TermEnds + int64(i)})
	}
	over("assign", classes.Request{Work: classload.Work, Due: c.TermEnds - 1})

	fill := func(n int) {
		for range n {
			asMember[classes.Status](c, rand.Text(), "join", classes.Request{Code: c.Code, Name: rand.Text()})
		}
		c.refuses("limit", rand.Text(), "join", classes.Request{Code: c.Code, Name: "One more"})
	}
	c.do("change", classes.Request{Open: new(false)})
	fill(classes.WaitingMax)
	waiting := c.do("change", classes.Request{Open: new(true)}).Requests
	fill(classes.StudentsMax - 1)
	over("admit", classes.Request{Student: waiting[0].Student})
	c.do("merge", classes.Request{Student: waiting[0].Student, Into: ben.row, Lost: true}) // a full class can still replace a phone
}

func TestAClassAtItsLimitOfMeetingsKeepsThemAll(t *testing.T) {
	t.Parallel()
	c, server, _ := timedClass(t)
	ana := c.join("Ana")
	for held := 1; held <= classes.MeetingsMax; held++ {
		pass := c.start()
		c.seat(ana)
		c.end(pass)
		if held%25 == 0 { // a restart resets the limit of 30 new rooms an hour
			server.stop(os.Kill)
			server.start()
		}
	}
	if _, no, _ := c.post("/rooms", c.opening(c.Key)); no.Code != "limit" || !strings.Contains(no.Say, "100 meetings") {
		t.Errorf("one more meeting is refused with %+v", no)
	}
	if got := len(c.overview().Meetings); got != classes.MeetingsMax {
		t.Errorf("the class has %d meetings, want %d", got, classes.MeetingsMax)
	}
}

func TestDeletedAndRefusedRowsDontUseUpAClass(t *testing.T) {
	t.Parallel()
	c := open(t, nil).newClass()
	bucket, owner := c.h.journal.Coursework(), classes.Owner(c.ID)
	err := bucket.Update(t.Context(), owner, func(ctx context.Context) (err error) {
		for i := range 1000 {
			deleted, refused := fmt.Sprintf("student.%024d", i), fmt.Sprintf("student.f%023d", i)
			err = errors.Join(err, bucket.Delete(ctx, owner, deleted, deleted), bucket.Put(ctx, owner, refused, []byte(`{"state":"refused"}`)))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	c.join("Ana")
	c.do("change", classes.Request{Open: new(false)})
	stranger := c.join("Stranger")
	c.do("refuse", classes.Request{Student: stranger.row})
	wantJSON(t, "the students", len(c.do("admit", classes.Request{Student: c.join("Ben").row}).Students), "2")
	wantJSON(t, "the stranger", asMember[classes.Status](c, stranger.key, "status", classes.Request{}).State, `"refused"`)
	wantJSON(t, "the refused rows", strings.Count(c.documents(owner), `"refused"`), "200")
}

func TestOnlyCreatingAClassNeedsTheAccessKey(t *testing.T) {
	t.Parallel()
	c := taughtClass{site: open(t, func(c *Config) { c.OpenKey = "sesame" })}
	r := classes.Request{Name: "Systems", TermEnds: time.Now().Add(day).UnixMilli()}
	c.refuses("key", "", "create", r)
	r.Access = "sesame"
	c.Created = asMember[classes.Created](c, "", "create", r)
	c.start()
	c.assign()
}

func TestAScoredColumnHasTheCellsOfEachOfAMergedStudentsDevices(t *testing.T) {
	t.Parallel()
	c := open(t, nil).newClass()
	pass, phone, laptop := c.start(), c.join("Ben"), c.join("Ben")
	c.seat(laptop)
	c.seat(phone)
	c.end(pass)
	cells := map[string]classes.Cell{"2": {Text: "laptop"}, "3": {Text: "phone", Actions: 2}}
	c.do("save-column", classes.Request{Meeting: pass.Room, Column: classes.Column{Cells: cells, Scoring: &classes.Scoring{Of: "challenge", Number: 1}}})
	c.do("save-meeting", classes.Request{Meeting: pass.Room, Columns: 1})
	for _, step := range [][2]string{{"merge", `["laptop",[{"verdict":"","text":"phone","values":null,"actions":2}]]`}, {"unmerge", `["phone",null]`}} {
		c.do(step[0], classes.Request{Student: laptop.row, Into: phone.row})
		column := asMember[classes.Results](c, c.Key, "results", classes.Request{Meeting: pass.Room}).Columns[0]
		wantJSON(t, step[0], []any{column.Cells[phone.row].Text, column.Later[phone.row]}, step[1])
	}
}

func TestOfTwoMergedAnswersThatOfTheFirstToEnterCounts(t *testing.T) {
	t.Parallel()
	c := open(t, nil).newClass()
	pass, phone, laptop := c.start(), c.join("Ben"), c.join("Ben")
	c.seat(laptop)
	c.seat(phone)
	c.end(pass)
	column := classes.Column{Cells: map[string]classes.Cell{"2": {Text: "laptop"}, "3": {Text: "phone"}}}
	c.do("save-column", classes.Request{Meeting: pass.Room, Column: column})
	c.do("save-meeting", classes.Request{Meeting: pass.Room, Columns: 1})
	for _, step := range [][2]string{{"merge", `["laptop",""]`}, {"unmerge", `["phone","laptop"]`}} {
		c.do(step[0], classes.Request{Student: laptop.row, Into: phone.row})
		cells := asMember[classes.Results](c, c.Key, "results", classes.Request{Meeting: pass.Room}).Columns[0].Cells
		wantJSON(t, step[0], []string{cells[phone.row].Text, cells[laptop.row].Text}, step[1])
	}
}

func TestClosingHomeworkMakesLaterWorkLateUntilTheDeadlineIsRestored(t *testing.T) {
	t.Parallel()
	c, _, wait := timedClass(t)
	id, ana, ben := c.assign(), c.join("Ana"), c.join("Ben")
	before := c.overview()
	change := func(r assignments.Request) assignments.Roster {
		r.ID, r.Key = id, c.Key
		return verb[assignments.Roster](c.site, "change", r)
	}
	c.work("hand-in", id, ana, "Ana's")
	closed := change(assignments.Request{Close: true})
	c.work("hand-in", id, ben, "Ben's")
	wantJSON(t, "who is late", []bool{c.own(ana).Late > 0, c.own(ben).Late > 0}, "[false,true]")
	wantJSON(t, "the students' news", c.overview().News-before.News, "1")
	wait(time.Hour)
	wantJSON(t, "the deadline after closing again", change(assignments.Request{Close: true}).Due, jsonOf(closed.Due))
	change(assignments.Request{Due: before.Homework[0].Due})
	wantJSON(t, "who is late after undoing it", []bool{c.own(ana).Late > 0, c.own(ben).Late > 0}, "[false,false]")
}
