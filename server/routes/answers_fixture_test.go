package routes

import (
	"bytes"
	"encoding/json"
	"io"
	"io/fs"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/server/internal/content/authorkey"
	"quorumlab/server/internal/content/shelf"
	"quorumlab/server/lesson"
	"quorumlab/server/rooms"
	"quorumlab/server/rooms/journal"
)

const testAuthorKey authorkey.Key = "AUTHORKEYAUTHORKEYAUTHORKEY"

// The planted texts. A lesson tells its readers the feedback to its own questions, so only its page may have feedbackMarker.
const (
	secretMarker   = "zqsecret"
	feedbackMarker = "zqfeedback"
)

const markedExercise = `---
title: Cheap checkout
base: checkout
---
The brief.[^open] ![Start](start.svg)

## Discussion

zqsecret-discussion[^held] ![Design](design.svg)

### Details

zqsecret-details, and [the start](start.svg) again.

## Hint

A hint.[^hint]

[^open]: An open note.
[^held]: zqsecret-footnote [Notes](notes.txt)
[^hint]: A hint's note.
`

const markedWrittenExercise = "\n```exercise\nask: Why?\nsolution: zqsecret-written [Proof](proof.txt)\n```\n"

// markedFolders returns a teacher's lesson, translation, lab and exercise, with a marker in each answer, and folders whose errors quote one.
func markedFolders(t *testing.T) fstest.MapFS {
	t.Helper()
	files := fstest.MapFS{}
	add := func(name, text string) { files[name] = &fstest.MapFile{Data: []byte(text)} }
	for folder, from := range map[string]string{"week-3": "../internal/content/shelf/first", "week-4": "../../lessons/labs/echo-with-retries"} {
		names, _ := fs.Glob(os.DirFS(from), "*.*")
		for _, name := range names {
			add(folder+"/"+name, string(readFile(t, from+"/"+name)))
		}
	}
	text := strings.NewReplacer(
		"solve: |\n", "solve: |\n  # zqsecret-solve\n",
		"why: No message reaches n1", "why: zqfeedback-right No message reaches n1",
		"why: n2 and n3 time out", "why: zqfeedback-wrong n2 and n3 time out",
	).Replace(string(files["week-3/lesson.md"].Data)) + markedWrittenExercise
	add("week-3/lesson.md", text)
	add("week-3/lesson.de.md", strings.ReplaceAll(text, "zqsecret-written", "zqsecret-translated"))
	add("week-3/proof.txt", "zqsecret-proof")
	add("week-4/solutions/reference.py", "# zqsecret-program\n")
	add("week-5/exercise.md", markedExercise)
	add("week-5/start.svg", "<svg/>")
	add("week-5/design.svg", "<svg>zqsecret-picture</svg>")
	add("week-5/notes.txt", "zqsecret-notes")
	add("week-5/solutions/reference.txt", "# zqsecret-design\n")
	add("broken-lesson/lesson.md", "# Broken\n\n[A](missing.png)\n\n```exercise\nask: Why?\nsolution:\n  - See [this](zqsecret-link.png).\n```\n")
	add("broken-exercise/exercise.md", "---\ntitle: Broken\nbase: checkout\n---\n[A](missing.png)\n\n## Discussion\n\nSee [this](zqsecret-link.png).\n")
	return files
}

// A markedSite serves a teacher's folders, classes and rooms under the path /course.
type markedSite struct {
	*started
	t *testing.T
}

func serveMarked(t *testing.T, files fs.FS) markedSite {
	t.Helper()
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	log := slog.New(slog.DiscardHandler)
	return markedSite{start(t, func(s *Server) {
		s.Lessons, s.AuthorKey, s.base = course, testAuthorKey, "/course"
		s.Shelf = shelf.New(files, shelf.Texts{Catalog: s.Catalog, Lessons: course}, lessons.Files, all.Protocol)
		s.Rooms = rooms.New(rooms.Config{Journal: journal.Config{Dir: t.TempDir(), Log: log}, Protocol: all.Protocol, Log: log})
		s.site = withBasePath(s.base, s.watch(secured(s.routes())))
	}), t}
}

// request makes a request in process, as a browser would, and decompresses the response.
func (s markedSite) request(method, path string, body any) reply {
	s.t.Helper()
	var sent io.Reader
	if body != nil {
		sent = bytes.NewReader(asJSON(body))
	}
	r, w := httptest.NewRequest(method, "/course"+path, sent), httptest.NewRecorder()
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("Accept-Encoding", "br")
	s.Handler().ServeHTTP(w, r)
	got := reply{Response: w.Result(), body: w.Body.String()}
	got.body = decoded(s.t, got)
	return got
}

func (s markedSite) get(path string) reply { return s.request(http.MethodGet, path, nil) }

type fields = map[string]any

// post makes a request that must succeed.
func post[T any](s markedSite, path string, body any) (response T) {
	s.t.Helper()
	r := s.request(http.MethodPost, path, body)
	if err := json.Unmarshal([]byte(r.body), &response); err != nil || r.StatusCode != http.StatusOK {
		s.t.Fatalf("%s: got %d, %s", path, r.StatusCode, r.body)
	}
	return response
}
