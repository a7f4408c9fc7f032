package routes

import (
	"bytes"
	"html"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"quorumlab/server/internal/coursework/assignments"
	"quorumlab/server/lesson"
)

func expectTexts(t *testing.T, what, text string, wanted ...string) {
	t.Helper()
	for _, want := range wanted {
		if !strings.Contains(text, want) {
			t.Errorf("%s lacks %q", what, want)
		}
	}
}

var fileLink = regexp.MustCompile(`="/course(/lessons/[^/]+/files/[^"]+)"`)

// withFiles returns HTML followed by the files that it refers to.
func (s markedSite) withFiles(text string) string {
	for _, link := range fileLink.FindAllStringSubmatch(text, -1) {
		text += s.get(html.UnescapeString(link[1])).body
	}
	return text
}

var markersOf = map[string][]string{
	"week-3": {"zqsecret-solve", "zqsecret-written", "zqsecret-proof"},
	"week-5": {"zqsecret-discussion", "zqsecret-details", "zqsecret-footnote", "zqsecret-picture", "zqsecret-notes"},
}

func TestTheAuthorGetsAllAnswersAndALinkThatOpensOneFolders(t *testing.T) {
	t.Parallel()
	s := serveMarked(t, markedFolders(t))
	author := fields{"key": testAuthorKey}
	expectTexts(t, "the list", post[heldAnswers](s, "/answers", author).HTML, `href="/course/answers/week-3"`, `href="/course/answers/week-5"`)
	for folder, other := range map[string]string{"week-3": "/answers/week-5", "week-5": "/answers/week-3"} {
		own := post[heldAnswers](s, "/answers/"+folder, author)
		expectTexts(t, folder, s.withFiles(own.HTML), markersOf[folder]...)
		shared := post[heldAnswers](s, "/answers/"+folder, fields{"key": own.Key})
		if !own.Author || shared.Author || shared.HTML != own.HTML || strings.Contains(shared.HTML, string(testAuthorKey)) {
			t.Errorf("%s: the students' link gives %+v", folder, shared)
		}
		for _, path := range []string{other, "/answers"} {
			if r := s.request(http.MethodPost, path, fields{"key": own.Key}); r.StatusCode != http.StatusForbidden {
				t.Errorf("the key of %s gets %d from %s", folder, r.StatusCode, path)
			}
		}
	}
	own := post[heldAnswers](s, "/answers/week-3", author)
	expectTexts(t, "the lesson's answers", own.HTML, "zqsecret-translated", `class="good">`)
	expectTexts(t, "the plan", string(own.Plan), `"right":"Two: n1 and one other."`, "zqfeedback-right", "zqfeedback-wrong")
	if strings.Contains(s.logged.String(), own.Key) {
		t.Error("the log has a key")
	}
}

func TestAClassKeyGradesALessonButOpensNoSolution(t *testing.T) {
	t.Parallel()
	s := serveMarked(t, markedFolders(t))
	assign := func(work string) fields {
		made := post[assignments.Created](s, "/rooms/assignments/create", fields{"work": work, "due": time.Now().Add(time.Hour).UnixMilli()})
		return fields{"id": made.ID, "key": made.Key}
	}
	const material = "/assignments/material/lesson/week-3"
	teacher, other := assign("lesson/week-3"), assign("lab/week-4")
	spec := post[assignments.Material](s, material, teacher).Spec
	if !strings.Contains(spec, `"right":true`) || strings.Contains(spec, secretMarker) {
		t.Errorf("the grader gets %s", spec)
	}
	for path, key := range map[string]fields{material: other, "/answers/week-3": teacher} {
		if r := s.request(http.MethodPost, path, key); r.StatusCode != http.StatusForbidden {
			t.Errorf("%s: got %d, want 403", path, r.StatusCode)
		}
	}
}

func TestStudentsStillGetTheWorkAndAWayToItsAnswers(t *testing.T) {
	t.Parallel()
	s := serveMarked(t, markedFolders(t))
	for path, wanted := range map[string][]string{
		"/design?exercise=week-5":          {"An open note.", `<li id="fn:3" value="3">`, "<svg/>", `href="/course/answers/week-5"`},
		"/lessons/week-3":                  {"zqfeedback-right", `href="/course/answers/week-3"`},
		"/teach/week-3":                    {"After 200 ms, how many", `&#34;held&#34;:&#34;week-3&#34;`, `href="/course/answers/week-3"`},
		"/labs/week-4":                     {"lab-YYYYYYYY.js"},
		"/lessons/broken-lesson":           {"lesson.md:3: missing.png", "lesson.md:8: this line may have an answer"},
		"/design?exercise=broken-exercise": {"exercise.md:5: missing.png", "exercise.md:9: this line may have an answer"},
	} {
		expectTexts(t, path, s.withFiles(s.get(path).body), wanted...)
	}
}

func TestAnAuthorCanPublishAFoldersAnswers(t *testing.T) {
	t.Parallel()
	files := markedFolders(t)
	for file, value := range map[string]string{"week-3/lesson.md": "public", "week-5/exercise.md": "public", "broken-exercise/exercise.md": "no"} {
		files[file].Data = bytes.Replace(files[file].Data, []byte("---\n"), []byte("---\nanswers: "+value+"\n"), 1)
	}
	s := serveMarked(t, files)
	for path, wanted := range map[string][]string{
		"/lessons/week-3": markersOf["week-3"], "/design?exercise=week-5": markersOf["week-5"], "/teach/week-3": {"zqfeedback-right"},
		"/design?exercise=broken-exercise": {"exercise.md:2: answers: expected public"},
	} {
		expectTexts(t, path, s.withFiles(s.get(path).body), wanted...)
	}
}

func TestAHeldPlanTakesAsLongButTellsNoAnswer(t *testing.T) {
	t.Parallel()
	s := serveMarked(t, markedFolders(t)).Server
	for _, builtIn := range s.Lessons.Lessons() {
		own := *builtIn
		own.Custom, own.Head.Answers = true, lesson.Text{}
		held, whole := s.planOf(&own), s.planWithAnswers(&own)
		if len(whole) > 0 && held[len(held)-1].To != whole[len(whole)-1].To {
			t.Errorf("%s: the two plans differ in length", own.ID)
		}
		for _, x := range held {
			if x.Ask.Right != 0 || x.Why+x.See != "" || x.Ask.Whys != nil || x.Heading == replayHeading || strings.Contains(x.Class, "It can’t be done") {
				t.Errorf("%s: %+v tells its answer", own.ID, x)
			}
		}
	}
}
