package routes

import (
	"bytes"
	"compress/gzip"
	"encoding/base64"
	"errors"
	"fmt"
	"html"
	"io"
	"maps"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/rooms/wire"
)

// A routeList records the patterns of the routes that are added to it.
type routeList []string

func (l *routeList) Handle(pattern string, _ http.Handler) { *l = append(*l, pattern) }
func (l *routeList) HandleFunc(pattern string, _ func(http.ResponseWriter, *http.Request)) {
	*l = append(*l, pattern)
}

var (
	wildcard    = regexp.MustCompile(`\{[^}]*\}`)
	base64Run   = regexp.MustCompile(`[A-Za-z0-9+/_-]{16,}`)
	rightOption = regexp.MustCompile(`\\*"right\\*":|data-right|class="good">`)
)

// pathsOf fills a route's wildcards with every combination of their values.
func pathsOf(t *testing.T, pattern string, values map[string][]string) []string {
	t.Helper()
	name := wildcard.FindString(pattern)
	if name == "" {
		return []string{pattern}
	}
	if values[name] == nil {
		t.Fatalf("%s: add values for %s that could lead to a teacher's answers", pattern, name)
	}
	var paths []string
	for _, value := range values[name] {
		paths = append(paths, pathsOf(t, strings.Replace(pattern, name, value, 1), values)...)
	}
	return paths
}

// readable returns a text followed by what its escapes, base64 and gzip hide.
func readable(text string) string {
	text = html.UnescapeString(text)
	var all strings.Builder
	all.WriteString(text)
	for _, run := range append(base64Run.FindAllString(text, -1), text) {
		data := []byte(run)
		if run != text {
			data, _ = base64.RawStdEncoding.DecodeString(strings.NewReplacer("-", "+", "_", "/").Replace(run))
			all.Write(data)
		}
		if z, err := gzip.NewReader(bytes.NewReader(data)); err == nil {
			_, _ = io.Copy(&all, z) // what it read before an error counts too
		}
	}
	return all.String()
}

// expectNoAnswer fails if a response has a marker or, if it is about the teacher's lesson, says which option is right.
func expectNoAnswer(t *testing.T, path, response string) {
	t.Helper()
	text := readable(response)
	page, _, _ := strings.Cut(path, "?")
	found := strings.Index(text, secretMarker)
	if isLesson := page == "/lessons/week-3" || page == "/lessons/week-3/de"; found < 0 && !isLesson {
		found = strings.Index(text, feedbackMarker)
		if at := rightOption.FindStringIndex(text); at != nil && strings.Contains(text, "After 200 ms, how many") {
			found = at[0]
		}
	}
	if found >= 0 {
		t.Errorf("%s gives a student %q", path, text[found:min(found+40, len(text))])
	}
}

// A socket is a connection to a room that keeps what it hears.
type socket struct {
	t     *testing.T
	conn  *websocket.Conn
	heard strings.Builder
}

func (s markedSite) enter(pass wire.Pass) *socket {
	conn, _, err := (&websocket.Dialer{Subprotocols: []string{wire.Subprotocol}}).DialContext(s.t.Context(), "ws://"+s.site+"/course/ws", nil)
	if err != nil {
		s.t.Fatal(err)
	}
	s.t.Cleanup(func() { _ = conn.Close() })
	c := &socket{t: s.t, conn: conn}
	c.exchange(wire.Hello{M: "hello", V: 1, Room: pass.Room, Who: pass.Who, Secret: pass.Secret}, `"m":"welcome"`)
	return c
}

// exchange sends a frame, and listens until one arrives that contains a text.
func (c *socket) exchange(frame any, until string) {
	c.t.Helper()
	err := errors.Join(c.conn.WriteJSON(frame), c.conn.SetReadDeadline(time.Now().Add(15*time.Second)))
	for text := []byte(nil); err == nil && !bytes.Contains(text, []byte(until)); c.heard.Write(text) {
		_, text, err = c.conn.ReadMessage()
	}
	if err != nil {
		c.t.Fatalf("waiting for %s: %v, after %s", until, err, &c.heard)
	}
}

// openPoll starts a room on the lesson's plan and asks its poll. It returns a student's pass, and what their socket has heard.
func (s markedSite) openPoll() (wire.Pass, string) {
	plan := post[heldAnswers](s, "/answers/week-3", fields{"key": testAuthorKey}).Plan
	pass := post[wire.Pass](s, "/rooms", fields{"name": "Teacher", "scenario": "cluster raft nodes=3\n", "v": 5, "can": 1})
	joined := post[wire.Pass](s, "/rooms/join", fields{"code": pass.Code, "name": "Ben"})
	teacher, student := s.enter(pass), s.enter(joined)
	teacher.exchange(wire.Plan{M: "plan", Text: string(plan)}, `"m":"planned"`)
	teacher.exchange(fields{"m": "do", "is": "ask", "k": 1, "text": "How many leaders?", "options": []string{"One", "Two"}}, "How many leaders?")
	teacher.exchange(wire.Plan{M: "plan"}, feedbackMarker)
	student.exchange(wire.Plan{M: "plan"}, `"plan":true`)
	return joined, student.heard.String()
}

func TestNoRouteGivesAStudentATeachersAnswers(t *testing.T) {
	t.Parallel()
	files := markedFolders(t)
	s := serveMarked(t, files)
	pass, heard := s.openPoll()
	expectNoAnswer(t, "/ws", heard)

	const studentKey = "STUDENTKEYSTUDENTKEYSTUDENTKEY"
	bodies := []any{fields{}, pass, fields{"key": testAuthorKey.For("week-4")}, fields{"key": pass.Secret}}
	ids := []string{"week-3", "week-4", "week-5", "broken-lesson", "broken-exercise"}
	for _, work := range []string{"lesson/week-3", "lab/week-4"} {
		made := post[assignments.Created](s, "/rooms/assignments/create", fields{"work": work, "due": time.Now().Add(time.Hour).UnixMilli()})
		student := post[fields](s, "/rooms/assignments/join", fields{"id": made.ID, "name": "Ben", "key": studentKey})["student"]
		enrolled := fields{"id": made.ID, "student": student, "key": studentKey}
		post[fields](s, "/rooms/assignments/own", enrolled)
		bodies = append(bodies, enrolled, fields{"id": made.Course, "key": studentKey, "homework": made.ID})
		ids = append(ids, made.ID)
	}

	names := []string{"week-3", "week-4", "week-5"}
	var attachments []string
	for _, file := range slices.Sorted(maps.Keys(files)) {
		if folder, name, _ := strings.Cut(file, "/"); strings.HasPrefix(folder, "week") {
			attachments = append(attachments, name)
		}
	}
	values := map[string][]string{
		"{$}": {""}, "{id}": ids, "{name}": names, "{kind}": {"lesson", "lab", "design"}, "{language}": {"de"}, "{code}": {pass.Code},
		"{protocol}": {"raft"}, "{build}": {"none"}, "{file}": {"core.wasm"}, "{name...}": attachments,
		"{scenario...}": {"lesson/week-3/cut", "lesson/week-3/crash", "lesson/week-3/proof"},
		"{file...}":     {"lesson/week-3/cut.txt", "lesson/week-3/crash.json", "lesson/week-3/proof.txt", "lesson/week-5/solutions/reference.txt"},
		"{path...}":     {"week-5/exercise.md"}, "{page...}": {"lessons/week-3", "play/lesson/week-3/cut"},
	}
	queries := []string{"", "?" + url.Values{
		"exercise": {"week-5"}, "plan": {"week-3"}, "room": {pass.Code}, "work": {"lesson/week-3"}, "q": {"crash leader checkout"}, "key": {studentKey},
	}.Encode()}
	check := func(method, path string, body any) {
		r := s.request(method, path, body)
		if r.StatusCode == http.StatusInternalServerError || r.StatusCode == http.StatusTooManyRequests {
			t.Errorf("%s %s got %d, so it was not checked", method, path, r.StatusCode)
		}
		expectNoAnswer(t, path, fmt.Sprint(r.Header, r.body))
	}
	var routes routeList
	s.route(&routes)
	for _, route := range routes {
		for _, path := range pathsOf(t, route[strings.Index(route, "/"):], values) {
			takesPost := s.request(http.MethodPost, path, nil).StatusCode != http.StatusMethodNotAllowed
			for i := 0; takesPost && i < len(bodies); i++ {
				check(http.MethodPost, path, bodies[i])
			}
			for i := 0; !strings.HasPrefix(route, "POST ") && i < len(queries); i++ {
				check(http.MethodGet, path+queries[i], nil)
			}
		}
	}
	check(http.MethodGet, "/design?exercise=broken-exercise", nil)
}

func TestAnExportHasNoneOfATeachersAnswers(t *testing.T) {
	t.Parallel()
	s := serveMarked(t, markedFolders(t))
	config := s.Config
	config.Static, config.Rooms, config.URL = true, nil, "/course"
	static, err := New(config)
	if err != nil {
		t.Fatal(err)
	}
	s.started = &started{Server: static}
	for _, path := range static.StaticPaths() {
		if !strings.Contains(path, "/week-") && path != "/design" {
			continue
		}
		r := s.get(path)
		if r.StatusCode != http.StatusOK || strings.Contains(r.body, "/answers/") {
			t.Errorf("%s: got %d, or a link to a page that needs a server", path, r.StatusCode)
		}
		expectNoAnswer(t, path, r.body)
	}
	index, err := static.StaticSearch(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	expectNoAnswer(t, "the search index", string(index))
}

func TestAnEncodedMarkerIsFound(t *testing.T) {
	var packed bytes.Buffer
	z := gzip.NewWriter(&packed)
	fmt.Fprint(z, strings.Repeat(secretMarker, 20))
	if err := z.Close(); err != nil {
		t.Fatal(err)
	}
	encode := base64.URLEncoding.EncodeToString
	for _, text := range []string{"&#122;qsecret", packed.String(), "#z=" + encode(packed.Bytes()), `"` + encode([]byte("text with "+secretMarker)) + `"`} {
		if !strings.Contains(readable(text), secretMarker) {
			t.Errorf("it is not found in %q", text)
		}
	}
}
