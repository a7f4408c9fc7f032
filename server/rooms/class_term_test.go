package rooms

import (
	"encoding/json"
	"flag"
	"math/rand/v2"
	"net/http"
	"os"
	"sync/atomic"
	"testing"
	"time"

	"golang.org/x/sync/errgroup"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
)

var termStudents = flag.Int("students", 12, "how many students the class of the term test has")

// teachTerm holds 28 meetings and gives 12 assignments. It calls next for the time of each meeting.
func (d classDriver) teachTerm(students int, next func() time.Time) {
	d.create(next(), students)
	for i := range 28 {
		now := next()
		d.meet()
		if i%2 == 0 && len(d.Homework) < 12 {
			d.assign(now)
		}
	}
}

// sendAll makes calls side by side, and returns those that got no answer or must wait.
func sendAll(t testing.TB, post func(string, any, any) (int, string), calls []call) (again []call) {
	statuses, bodies := make([]int, len(calls)), make([]string, len(calls))
	var requests errgroup.Group
	requests.SetLimit(50)
	for i, c := range calls {
		requests.Go(func() error {
			statuses[i], bodies[i] = post(c.path, c.request, c.into)
			return nil
		})
	}
	_ = requests.Wait() // none returns an error
	for i, status := range statuses {
		if status == 0 || status == http.StatusTooManyRequests {
			again = append(again, calls[i])
		} else if status != http.StatusOK {
			t.Fatalf("%s %.200s: %d %s", calls[i].path, jsonOf(calls[i].request), status, bodies[i])
		}
	}
	return again
}

func sender(t testing.TB, post func(string, any, any) (int, string)) func(...call) {
	return func(calls ...call) {
		(&site{t: t}).until("every request is answered", func() bool {
			calls = sendAll(t, post, calls)
			return len(calls) == 0
		})
	}
}

func TestATermWithRandomKillsLosesNothing(t *testing.T) {
	t.Parallel()
	server, _ := newCourseServer(t, t.TempDir())
	server.start()
	d := classDriver{classModel: &classModel{}, t: t, random: rand.New(rand.NewPCG(*firstSeed, 1)), post: server.post}
	teaching, kills, interrupted := true, 0, 0
	d.send = func(calls ...call) {
		if teaching && d.random.IntN(600) < *faults {
			delay := time.Duration(d.random.IntN(3000*len(calls)+1)) * time.Microsecond
			killed := make(chan struct{})
			time.AfterFunc(delay, func() {
				server.stop(os.Kill)
				close(killed)
			})
			calls = sendAll(t, server.post, calls)
			<-killed
			kills++
			interrupted += len(calls)
			server.start()
		}
		sender(t, server.post)(calls...)
	}
	pass := func(wait time.Duration) time.Time {
		server.Now = server.Now.Add(wait)
		server.expect(http.StatusOK, "/tick", tick{server.Now, wait}, nil)
		return server.Now
	}
	d.teachTerm(*termStudents, func() time.Time { return pass(7 * day / 2) })
	teaching = false
	pass(170 * day)
	pass(8 * day)
	for _, id := range d.Meetings {
		server.expect(http.StatusNotFound, classRoute+"enter", d.teach("enter", classes.Request{Meeting: id}, nil).request, nil)
	}
	if _, damaged := d.check(); damaged > 0 || kills == 0 {
		t.Errorf("%d texts are damaged after %d kills", damaged, kills)
	}
	t.Logf("%d kills interrupted %d requests", kills, interrupted)
}

// driverAt sends requests to each of the servers in turn.
func driverAt(t testing.TB, sites ...*site) classDriver {
	var turn atomic.Int64
	post := func(path string, request, into any) (int, string) {
		status, body := sites[int(turn.Add(1))%len(sites)].rawPost(path, request)
		if into != nil && status == http.StatusOK {
			if err := json.Unmarshal([]byte(body), into); err != nil {
				t.Error(err)
			}
		}
		return status, body
	}
	return classDriver{classModel: &classModel{}, t: t, random: rand.New(rand.NewPCG(1, 2)), post: post, send: sender(t, post)}
}

func TestTwoServersShareAClass(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	d := driverAt(t, a, b)
	d.create(time.Now(), 6)
	for range 4 {
		d.meet()
		d.assign(time.Now())
	}
	if _, damaged := d.check(); damaged > 0 {
		t.Errorf("%d texts are damaged", damaged)
	}
}

// BenchmarkOpeningAGradebook compares the requests that open a term's gradebook for 300 students and for 30.
func BenchmarkOpeningAGradebook(b *testing.B) {
	var drivers [2]classDriver
	for i, students := range []int{30, 300} {
		drivers[i] = driverAt(b, open(b, nil))
		drivers[i].teachTerm(students, time.Now)
	}
	var spent [2]time.Duration
	for b.Loop() {
		for i, d := range drivers {
			began := time.Now()
			d.openGradebook()
			spent[i] += time.Since(began)
		}
	}
	ratio := float64(spent[1]) / float64(spent[0])
	b.ReportMetric(ratio, "times")
	if ratio > 12 {
		b.Errorf("ten times the students take %.1f times as long, want at most 12", ratio)
	}
}

func TestAnOverviewShowsEachChangeThroughAnotherServer(t *testing.T) {
	t.Parallel()
	a, b := pair(t)
	c := a.newClass()
	watching := taughtClass{b, c.Created}
	id, ana, ben := c.assign(), c.join("Ana"), c.join("Ben")
	c.work("hand-in", id, ben, "his work")
	before := watching.overview().Homework[0]
	changes := func(what, counts string) {
		t.Helper()
		now := watching.overview().Homework[0]
		wantJSON(t, what, []any{now.Revision != before.Revision, now.HandedIn, now.ToReview}, "[true,"+counts+"]")
		before = now
	}
	c.work("hand-in", id, ana, "her work")
	changes("a hand-in", "2,2")
	c.do("comment", classes.Request{Homework: id, Student: ana.row, Comment: "Good"})
	changes("a comment", "2,2")
	c.release(id, ana, classes.Score{SHA256: sha("her work"), Of: 10})
	changes("a release", "2,1")
	c.do("merge", classes.Request{Student: ben.row, Into: ana.row})
	changes("a merge", "1,0")
	verb[assignments.Roster](a, "change", assignments.Request{ID: id, Key: c.Key, Due: c.TermEnds})
	changes("a new deadline", "1,0")
}
