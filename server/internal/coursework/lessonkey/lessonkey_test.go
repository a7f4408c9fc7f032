package lessonkey_test

import (
	"encoding/json"
	"fmt"
	"regexp"
	"slices"
	"strings"
	"testing"

	"quorumlab/lessons"
	"quorumlab/protocols/all"
	"quorumlab/protocols/play/answerkey"
	"quorumlab/protocols/play/challenge"
	"quorumlab/server/internal/coursework/lessonkey"
	"quorumlab/server/lesson"
)

type answers = []map[string]any

func submission(as answers) string {
	text, _ := json.Marshal(map[string]any{"version": 1, "language": "en", "answers": append(answers{}, as...)})
	return string(text)
}

func keyOf(t *testing.T, l *lesson.Lesson) *answerkey.Key {
	t.Helper()
	k, err := answerkey.Parse(lessonkey.Of(l, nil, func(*lesson.Figure) string { return "core" }).String())
	if err != nil {
		t.Fatal(err)
	}
	return k
}

func points(t *testing.T, k *answerkey.Key, as answers) (total int, texts []string) {
	t.Helper()
	err := k.Grade(submission(as), lessonkey.Replayer(all.Protocol), func(it *answerkey.Item, r answerkey.Result) {
		if texts = append(texts, it.ID+": "+r.Text); r.Passed {
			total += it.Points()
		}
	})
	if err != nil {
		t.Fatal(err)
	}
	return total, texts
}

// asSaved returns a challenge's solution as the page saves it, which has the actions as the judge prints them.
func asSaved(t *testing.T, l *lesson.Lesson, b *lesson.Challenge) string {
	t.Helper()
	f, _ := l.Figure(b.Figure.Source)
	c, _, err := challenge.ParseTried(b.Rules.Source+"\n----\n\n----\n"+f.Text, all.Protocol)
	if err != nil {
		t.Fatal(err)
	}
	trial, err := c.JudgeAttempt(b.Solve.Source)
	if err != nil {
		t.Fatal(err)
	}
	return strings.Join(append(regexp.MustCompile(`(?m)^cluster .*`).FindAllString(b.Solve.Source, -1), trial.Actions()), "\n")
}

// answered makes submissions from a lesson's blocks, without its key. right has an answer for each point; wrong has one for each
// question and challenge.
func answered(t *testing.T, l *lesson.Lesson) (right, wrong answers) {
	choose := func(id string, options []lesson.Answer, scored bool) {
		for i, o := range options {
			if a := (map[string]any{"id": id, "choice": o.Value(i)}); o.Right {
				right = append(right, a)
			} else if scored {
				wrong = append(wrong, a)
			}
		}
	}
	for _, b := range l.Blocks {
		switch b := b.(type) {
		case *lesson.Predict:
			if b.Counts() {
				choose("predict-"+b.ID(), b.Answers(), false)
				choose("predict-"+b.ID()+"-saw", b.Saw.Options, true)
			}
		case *lesson.Draws:
			choose(fmt.Sprint("draws-", b.Number), b.Answers(), false)
		case *lesson.Question:
			choose(fmt.Sprint("question-", b.Number), b.Options, true)
		case *lesson.Incidents:
			for i := range b.Runs {
				choose(fmt.Sprint("incidents-", b.Number, "-", i+1), b.Answers(&b.Runs[i]), true)
			}
		case *lesson.Experiment:
			if b.Ask.Source != "" {
				right = append(right, map[string]any{"id": fmt.Sprint("experiment-", b.Number), "choice": "5"})
			}
		case *lesson.Challenge:
			id := "challenge-" + b.Name.Source
			if b.Impossible {
				right, wrong = append(right, map[string]any{"id": id, "choice": "impossible"}), append(wrong, map[string]any{"id": id, "actions": ""})
			} else {
				right, wrong = append(right, map[string]any{"id": id, "actions": asSaved(t, l, b)}), append(wrong, map[string]any{"id": id, "choice": "impossible"})
			}
		}
	}
	return right, wrong
}

func TestEveryLessonGivesFullMarksOnlyForItsOwnSolutions(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	for _, l := range course.Lessons() {
		t.Run(l.ID, func(t *testing.T) {
			t.Parallel()
			k, of := keyOf(t, l), 0
			var forged, tricks answers
			for i, it := range k.Items {
				of += it.Points()
				forged = append(forged, map[string]any{"id": it.ID, "solved": true, "right": true, "passed": true, "points": 1})
				// Package lessons replays each solution on all of its seeds, which takes seconds.
				if before, after, many := strings.Cut(it.Rules, "\nseeds "); many {
					_, after, _ = strings.Cut(after, "\n")
					k.Items[i].Rules = before + "\nseeds 1\n" + after
				}
			}
			for _, c := range l.Challenges() {
				if len(c.Tricks) > 0 && !strings.Contains(c.Rules.Source, "\nseeds ") {
					tricks = append(tricks, map[string]any{"id": "challenge-" + c.Name.Source, "actions": c.Tricks[0].Do.String()})
				}
			}
			right, wrong := answered(t, l)
			if got, texts := points(t, k, right); got != len(right) || of != len(right) || of == 0 {
				t.Errorf("its solutions get %d of %d, want %d: %q", got, of, len(right), texts)
			}
			for name, as := range map[string]answers{"nothing": nil, "wrong answers": wrong, "tricks": tricks, "claims": forged} {
				if got, texts := points(t, k, as); got != 0 {
					t.Errorf("%s: got %d points: %q", name, got, texts)
				}
			}
			// A written answer has at most 4,000 characters, and JSON takes up to 6 bytes for one.
			if size := len(submission(right)) + 50*len(k.Items) + 6*4000*len(l.Exercises()); size > 60<<10 {
				t.Errorf("a submission can have %d bytes", size)
			}
		})
	}
}

func TestAnswersFollowQuestionsAndOptionsThatAreMoved(t *testing.T) {
	course, err := lesson.Load(lessons.Files)
	if err != nil {
		t.Fatal(err)
	}
	l, _ := course.Lesson("elections", lesson.English)
	var as answers
	for _, it := range keyOf(t, l).Items {
		for _, o := range it.Wordings[0].Options {
			if o.Right && it.Kind == answerkey.Question {
				as = append(as, map[string]any{"id": it.ID, "asked": it.Wordings[0].Hash, "choice": o.Value, "chose": o.Hash})
			}
		}
	}
	for _, q := range l.Questions() {
		q.Number++
		q.Options = slices.Concat(q.Options[1:], q.Options[:1])
	}
	if got, texts := points(t, keyOf(t, l), as); got != len(as) || got < 3 {
		t.Errorf("got %d of %d: %q", got, len(as), texts)
	}
	german := *l
	german.Language = "de"
	for _, it := range lessonkey.Of(l, []*lesson.Lesson{&german}, func(*lesson.Figure) string { return "" }).Items {
		if len(it.Wordings) != 2 || it.Wordings[1].Language != "de" {
			t.Errorf("%s lacks its translation", it.ID)
		}
	}
}
