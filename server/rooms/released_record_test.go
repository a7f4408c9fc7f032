package rooms

import (
	"archive/zip"
	"bufio"
	"bytes"
	"crypto/rand"
	"encoding/json"
	"errors"
	"flag"
	"log/slog"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/internal/coursework/classload"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

var releaseBinary = flag.String("record", "", "let this `binary` write testdata/released-new: see testdata/README.md")

// A releaseRecorder fills the data directory of a release's server, and notes what that server reads back.
type releaseRecorder struct {
	*site
	contents releasedContents
}

// recordRelease writes a release's folder with that release's binary.
func recordRelease(t *testing.T, binary, folder string) {
	data := t.TempDir()
	url, stop := serveRelease(t, binary, data)
	r := &releaseRecorder{site: &site{t: t, url: url}}
	room := r.holdClass()
	r.collectHomework(room)
	r.teachClass()
	r.contents.Written = r.serverTime()
	c := r.enterAs(hello(r.contents.Student))
	c.has(len(r.contents.Log))
	r.contents.Events = firstSecond(t, c.room) // this checkout is the release's
	stop()

	contents, err := json.MarshalIndent(r.contents, "", "\t")
	if err != nil {
		t.Fatal(err)
	}
	err = errors.Join(
		os.MkdirAll(folder, 0o755),
		os.WriteFile(filepath.Join(folder, releasedDataFile), zipWithoutModules(t, data), 0o644),
		os.WriteFile(filepath.Join(folder, releasedContentsFile), append(contents, '\n'), 0o644),
	)
	if err != nil {
		t.Fatal(err)
	}
}

// serveRelease starts a binary's server. stop ends it as an administrator would.
func serveRelease(t *testing.T, binary, data string) (url string, stop func()) {
	server := exec.CommandContext(t.Context(), binary, "serve", "--addr", "127.0.0.1:0", "--admin-addr", "", "--data", data)
	server.Stderr = os.Stderr
	out, err := server.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := server.Start(); err != nil {
		t.Fatal(err)
	}
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatalf("the server printed no address: %v", err)
	}
	return strings.TrimSpace(strings.TrimPrefix(line, "Quorumlab is at ")), func() {
		if err := errors.Join(server.Process.Signal(os.Interrupt), server.Wait()); err != nil {
			t.Fatal(err)
		}
	}
}

// zipWithoutModules packs a data directory without its WebAssembly modules, which have over 20 MB, and without its backups.
func zipWithoutModules(t *testing.T, data string) []byte {
	j, err := journal.Open(t.Context(), journal.Config{Dir: data, Log: slog.New(slog.NewTextHandler(t.Output(), nil))})
	if err != nil {
		t.Fatal(err)
	}
	builds, err := j.Builds(t.Context())
	for build := range builds {
		err = errors.Join(err, j.DropBuild(t.Context(), build))
	}
	j.Close()
	var packed bytes.Buffer
	w := zip.NewWriter(&packed)
	if err := errors.Join(err, os.RemoveAll(filepath.Join(data, "backups")), w.AddFS(os.DirFS(data)), w.Close()); err != nil {
		t.Fatal(err)
	}
	return packed.Bytes()
}

// note records a request that only reads.
func (r *releaseRecorder) note(path string, request any, status int) {
	r.t.Helper()
	got, response := r.rawPost(path, request)
	if got != status {
		r.t.Fatalf("%s: got %d %s, want %d", path, got, response, status)
	}
	r.contents.Exchanges = append(r.contents.Exchanges, exchange{path, []byte(jsonOf(request)), status, []byte(response)})
}

// holdClass leaves a paused room with a revised scenario, actions, a named poll and an attempt at a challenge. It returns the room's ID.
func (r *releaseRecorder) holdClass() string {
	const script = "cluster mutex nodes=3 seed=1\ncommand n1 acquire\nrun until=inside\ncommand n2 acquire\nrun 200ms\n"
	pass, teacher, student := r.playing(script)
	teacher.must(revise(0, script+"crash n1\nrun 100ms\nrestart n1\n"))
	teacher.must(`"is":"seek","at":[100000]`)
	student.must(`"is":"act","b":1,"do":"command n3 acquire"`)
	teacher.must(`"is":"play"`)
	time.Sleep(500 * time.Millisecond) // so that the run depends on the log's timestamps
	student.must(`"is":"act","b":1,"do":"crash n2"`)
	teacher.must(`"is":"pause"`)
	teacher.must(`"is":"seek","at":[1000000]`)
	student.did(2)

	teacher.must(askNamed + withReview)
	student.answers(1, "it depends")
	teacher.closePoll(1)
	teacher.must(setChallenge)
	student.attempts(1, "at 1ms command n1 acquire")
	r.contents.Student = r.joined(pass.Code, "Zoë")
	teacher.has(r.results(pass).N)
	if teacher.room.Version() != roomlog.PlayingVersion {
		r.t.Fatalf("the room has version %d", teacher.room.Version())
	}
	r.contents.Log = teacher.log
	r.note("/rooms/results", pass, http.StatusOK)
	r.note("/rooms/attempt", wire.AttemptRequest{Pass: pass, C: 1, P: student.p}, http.StatusOK)
	return pass.Room
}

// collectHomework leaves an assignment with a replaced submission, a draft, late work, a student without work and a deleted one.
func (r *releaseRecorder) collectHomework(room string) {
	const timeToWork = 5 * time.Second
	due := r.serverTime().Add(timeToWork)
	created := verb[assignments.Created](r.site, "create", assignments.Request{Work: classload.Work, Due: due.UnixMilli(), Class: room})
	teacher := assignments.Request{ID: created.ID, Key: created.Key}
	join := func(name string) assignments.Request {
		key := rand.Text()
		own := verb[assignments.Own](r.site, "join", assignments.Request{ID: teacher.ID, Name: name, Key: key})
		return assignments.Request{ID: teacher.ID, Student: own.Student.Student, Key: key}
	}
	send := func(name string, student assignments.Request, text string) {
		student.Text = text
		verb[assignments.Own](r.site, name, student)
	}
	about := func(student assignments.Request, late bool) assignments.Request {
		return assignments.Request{ID: teacher.ID, Key: teacher.Key, Student: student.Student, Late: late}
	}

	twice, drafting, late, idle, deleted := join("Zoë O'Brien"), join("ليلى حداد"), join("=李雷+1"), join("Idle"), join("Deleted")
	send("hand-in", twice, "# first try\n")
	send("hand-in", twice, "# second try: é 🦀 \"quotes\" <b>&</b> \\ \r\n\tpass\n")
	send("hand-in", drafting, "# مرحبا\npass\n")
	send("draft", drafting, "# a later draft\n")
	send("hand-in", late, "# on time\n")
	send("hand-in", deleted, "# deleted\n")
	verb[assignments.Roster](r.site, "remove", about(deleted, false))
	time.Sleep(timeToWork)
	send("hand-in", late, "# late\n")

	const path = "/rooms/assignments/"
	r.note(path+"roster", teacher, http.StatusOK)
	for _, student := range []assignments.Request{twice, drafting, late} {
		r.note(path+"read", about(student, false), http.StatusOK)
		r.note(path+"own", student, http.StatusOK)
	}
	r.note(path+"read", about(late, true), http.StatusOK)
	r.note(path+"own", idle, http.StatusOK)
	r.note(path+"own", deleted, http.StatusForbidden)
}

// serverTime reads the server's clock, to the second.
func (r *releaseRecorder) serverTime() time.Time {
	response, err := http.Head(r.url + "/healthz")
	if err != nil {
		r.t.Fatal(err)
	}
	defer response.Body.Close()
	now, err := http.ParseTime(response.Header.Get("Date"))
	if err != nil {
		r.t.Fatal(err)
	}
	return now
}
