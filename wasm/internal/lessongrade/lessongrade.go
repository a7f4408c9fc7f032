// Package lessongrade handles the request of lesson-grader.wasm, which is package answerkey in a browser. Requests and errors have the
// same form as in package bridge.
//
// The module has no engine and keeps no state. When grading reaches an attempt at a challenge, the response has the grade so far and
// that attempt. The page replays it in the figure's module, and asks again with the result added.
package lessongrade

import (
	"encoding/json"
	"errors"
	"fmt"
	"strings"

	"quorumlab/protocols/play/answerkey"
)

// LessonRequests are all that the module lesson-grader handles. It is dispatched by hand, and encoding/json encodes its responses.
type LessonRequests interface {
	// score: grades a submission, up to the first attempt that has not been replayed. The body is JSON, with the strings spec and
	// submission, and the list replays.
	Score(body string) (*LessonProgress, error)
}

// A Request is the body of score.
type Request struct {
	Spec       string                   `json:"spec"` // the lesson's key
	Submission string                   `json:"submission"`
	Replays    []answerkey.ReplayResult `json:"replays"` // of the first attempts, in the key's order
}

// LessonProgress has the final grade, unless an attempt is pending.
type LessonProgress struct {
	Grade   LessonGrade     `json:"grade"`
	Pending *PendingAttempt `json:"pending,omitempty"`
}

// A LessonGrade has a part for each item that is graded so far.
type LessonGrade struct {
	Points int          `json:"points"`
	Of     int          `json:"of"` // for the whole lesson
	Parts  []LessonPart `json:"parts"`
	Note   string       `json:"note"`             // why the submission couldn't be read or a replay didn't finish, or ""
	CutOff bool         `json:"cutOff,omitempty"` // a replay crashed or hung
}

// A LessonPart is the result of one item.
type LessonPart struct {
	Title  string `json:"title"`
	Passed bool   `json:"passed"`
	Points int    `json:"points"`
	Of     int    `json:"of"`
	Text   string `json:"text"`
	Replay string `json:"replay,omitempty"` // a link
}

// A PendingAttempt is for the page to replay. Only its actions come from the submission.
type PendingAttempt struct {
	Figure      string `json:"figure"` // the scenario's name on the site
	Module      string `json:"module"`
	Scenario    string `json:"scenario"`
	Rules       string `json:"rules"`
	Actions     string `json:"actions"`
	SliceEvents int    `json:"sliceEvents"` // in each step of the replay
	SlicesMax   int    `json:"slicesMax"`   // steps, after which it has reached the event limit

	// Earlier has the request's replays. The next request has these, and then this attempt's.
	Earlier []answerkey.ReplayResult `json:"earlier,omitempty"`
}

// errPending stops grading at an attempt that has not been replayed.
var errPending = errors.New("an attempt is pending")

// Handle answers one request with one JSON object.
func Handle(request []byte) []byte {
	response, err := dispatch(handler{}, string(request))
	if err != nil {
		response = map[string]any{"error": map[string]any{"line": 0, "text": err.Error()}}
	}
	encoded, _ := json.Marshal(response) // it has only strings, numbers and booleans
	return encoded
}

func dispatch(h LessonRequests, request string) (any, error) {
	body, ok := strings.CutPrefix(request, "score\n")
	if !ok {
		return nil, errors.New("unknown request; expected score")
	}
	return h.Score(body)
}

type handler struct{}

func (handler) Score(body string) (*LessonProgress, error) {
	var r Request
	if err := json.Unmarshal([]byte(body), &r); err != nil {
		return nil, fmt.Errorf("score: %w", err)
	}
	key, err := answerkey.Parse(r.Spec)
	if err != nil {
		return nil, err
	}
	progress := &LessonProgress{Grade: LessonGrade{Parts: []LessonPart{}}}
	for _, it := range key.Items {
		progress.Grade.Of += it.Points()
	}
	if !answerkey.IsSubmission(r.Submission) {
		progress.Grade.Note = answerkey.Malformed
	}
	used := 0
	replay := func(it *answerkey.Item, actions string) (answerkey.ReplayResult, error) {
		if used < len(r.Replays) {
			used++
			return r.Replays[used-1], nil
		}
		progress.Pending = &PendingAttempt{Figure: it.Figure, Module: it.Module, Scenario: it.Scenario, Rules: it.Rules, Actions: actions,
			SliceEvents: answerkey.SliceEvents, SlicesMax: answerkey.SlicesMax, Earlier: r.Replays}
		return answerkey.ReplayResult{}, errPending
	}
	if err := key.Grade(r.Submission, replay, progress.Grade.add); err != nil && !errors.Is(err, errPending) {
		return nil, err
	}
	return progress, nil
}

func (g *LessonGrade) add(it *answerkey.Item, r answerkey.Result) {
	part := LessonPart{Title: it.Title(), Passed: r.Passed, Of: it.Points(), Text: r.Text, Replay: r.Replay}
	if r.Passed {
		part.Points = part.Of
	}
	if r.CutOff {
		g.CutOff, g.Note = true, it.Label+": "+r.Text
	}
	g.Points += part.Points
	g.Parts = append(g.Parts, part)
}
