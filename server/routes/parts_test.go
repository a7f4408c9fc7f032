package routes

import (
	"io/fs"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"

	"quorumlab/lessons"
	"quorumlab/server/catalog"
	"quorumlab/server/lesson"
)

// releasedParts are the parts of the course in order: the name that custom lessons may still use, the current title, and one lesson.
var releasedParts = []struct{ former, title, lesson string }{
	{"First principles", "Fundamentals", "what-breaks"},
	{"One log", "Consensus", "elections"},
	{"All or nothing", "Transactions", "two-phase-commit"},
	{"Talking", "Messaging", "message-queue"},
	{"Overload", "Resilience", "retries"},
	{"Copies", "Replication", "quorums"},
	{"Splitting, and history", "Partitioning", "sharding"},
	{"Consensus again", "Paxos", "paxos"},
	{"Systems", "Case studies", "gfs"},
	{"Running it", "Operations", "metrics"},
	{"Systems and outages", "Systems and outages", "retry-storm"}, // never renamed
}

// withFormerPartNames loads the course with one lesson of each part changed to use that part's former name.
func withFormerPartNames(t *testing.T) *lesson.Course {
	t.Helper()
	files := fstest.MapFS{}
	err := fs.WalkDir(lessons.Files, ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			files[name] = &fstest.MapFile{}
			files[name].Data, err = fs.ReadFile(lessons.Files, name)
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, p := range releasedParts {
		f := files[p.lesson+"/lesson.md"]
		lines := strings.Split(string(f.Data), "\n")
		lines[slices.IndexFunc(lines, func(line string) bool { return strings.HasPrefix(line, "part:") })] = "part: " + p.former
		f.Data = []byte(strings.Join(lines, "\n"))
	}
	course, err := lesson.Load(files)
	if err != nil {
		t.Fatal(err)
	}
	return course
}

func TestALessonWithAFormerPartNameStaysInItsPartUnderTheSameAnchor(t *testing.T) {
	course := withFormerPartNames(t)
	s := start(t, func(s *Server) { s.Lessons, s.path = course, pathOf(course) })
	if parts := catalog.Parts(s.path); len(parts) != len(releasedParts) {
		t.Fatalf("got %d parts, want %d", len(parts), len(releasedParts))
	}
	for i, p := range releasedParts {
		has(t, s, "/lessons", `id="part-`+strconv.Itoa(i+1)+`-heading">`+p.title+"</h2>", `href="/lessons/`+p.lesson+`"`)
		has(t, s, "/lessons/"+p.lesson, " · "+p.title+" · ")
	}
	if got := catalog.PartTitle("Lab work"); got != "Lab work" {
		t.Errorf("a teacher's own part is shown as %q", got)
	}
}

func TestReleasedSectionAnchorsStillExist(t *testing.T) {
	s := rich(t)
	for page, anchors := range map[string]string{
		"/":               "lessons playgrounds teach",
		"/about":          "what law made privacy licences",
		"/embed":          "tag frame policy colours keeps",
		"/play":           "family-1 protocol-raft",
		"/play/raft":      "runs-1 wrong forget lessons",
		"/protocols/raft": "world roles statuses messages commands parameters mistakes always goals measures panels surroundings source",
	} {
		for _, id := range strings.Fields(anchors) {
			has(t, s, page, ` id="`+id+`"`)
		}
	}
	has(t, start(t, withLessons(t)), "/lessons/what-leads", ` id="questions"`, ` id="now-known"`, ` id="sources"`, ` id="kept"`)
}
