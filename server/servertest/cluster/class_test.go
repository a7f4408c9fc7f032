package cluster

import (
	"bytes"
	"crypto/rand"
	"encoding/json"
	"io"
	"net/http"
	"testing"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classes"
)

// insist posts to one site until the answer is not an outage, and fails unless it has that status.
func (l *lab) insist(site, want int, path string, request, into any) {
	l.t.Helper()
	text, err := json.Marshal(request)
	if err != nil {
		l.t.Fatal(err)
	}
	for end := time.Now().Add(3 * time.Minute); time.Now().Before(end); time.Sleep(100 * time.Millisecond) {
		response, err := http.Post("http://"+l.sites[site%len(l.sites)].Addr+"/rooms/"+path, "application/json", bytes.NewReader(text))
		if err != nil {
			continue
		}
		body, err := io.ReadAll(response.Body)
		response.Body.Close()
		if err != nil || response.StatusCode == http.StatusServiceUnavailable {
			continue
		}
		if response.StatusCode != want || json.Unmarshal(body, &into) != nil {
			l.t.Fatalf("%s: got %d %s, want %d", path, response.StatusCode, body, want)
		}
		return
	}
	l.t.Fatalf("%s: no answer", path)
}

func TestAStudentKeepsOneRowWhileEachNATSServerIsFrozen(t *testing.T) {
	if *rounds == 0 {
		t.Skip("it waits for three elections: make chaos has it")
	}
	const ok = http.StatusOK
	l, due := newLab(t), time.Now().Add(time.Hour).UnixMilli()
	var class classes.Created
	var homework classes.Homework
	var ben classes.Status
	key := rand.Text()
	l.insist(0, ok, "classes/create", classes.Request{Name: "Systems", TermEnds: due}, &class)
	l.insist(1, ok, "classes/assign", classes.Request{ID: class.ID, Key: class.Key, Work: "lab/echo", Due: due}, &homework)
	l.insist(2, ok, "classes/join", classes.Request{Code: class.Code, Name: "Ben", Key: key}, &ben)
	for i := range l.members {
		var work assignments.Own
		l.insist(i, ok, "assignments/hand-in", assignments.Request{ID: homework.ID, Key: key, Text: rand.Text()}, &work)
		thaw := l.freezeMember(i)
		lost := key
		key = rand.Text()
		var phone classes.Status
		l.insist(i+1, ok, "classes/join", classes.Request{Code: class.Code, Name: "Ben", Key: key}, &phone)
		teacher := classes.Request{ID: class.ID, Key: class.Key, Student: phone.Student, Into: ben.Student, Lost: true, Homework: homework.ID,
			Scores: map[string]classes.Score{ben.Student: {SHA256: work.Receipt.SHA256, Points: float64(i), Of: 10}}}
		l.insist(i+2, ok, "classes/merge", teacher, nil)
		l.insist(i+2, ok, "classes/release", teacher, nil)
		thaw()
		for site := range l.sites { // also at the one whose NATS server is behind
			l.insist(site, http.StatusForbidden, "classes/home", classes.Request{ID: class.ID, Key: lost}, nil)
			var home classes.Home
			l.insist(site, ok, "classes/home", classes.Request{ID: class.ID, Key: key}, &home)
			if own := home.Homework[0]; home.Student != ben.Student || own.GradedAttempt != i+1 || own.Grade.Points != float64(i) {
				t.Fatalf("site %d shows %+v", site, home)
			}
		}
	}
}
