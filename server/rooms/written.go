package rooms

import (
	"context"
	"encoding/json"
	"errors"
	"maps"
	"slices"
	"strconv"
	"strings"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/rooms/journal"
	"quorumlab/server/rooms/wire"
)

// writtenName is the document that holds an anonymous poll's written answers without their authors.
func writtenName(q int) string { return "written." + strconv.Itoa(q) }

// optionIndex returns the index of the option that x counts as, or -1. An exact match wins over one that differs in case.
func optionIndex(options []string, x string) int {
	if i := slices.Index(options, x); i >= 0 {
		return i
	}
	return slices.IndexFunc(options, func(o string) bool { return strings.EqualFold(o, x) })
}

// asOption returns the teacher's option that x counts as, or else x.
func asOption(question roomlog.Question, x string) string {
	if i := optionIndex(question.Options[:question.Fixed], x); i >= 0 {
		return question.Options[i]
	}
	return x
}

// writtenAnswers groups the votes that are none of the teacher's options. Neither the order nor the spelling that represents a group
// depends on who voted, or when.
func writtenAnswers(question roomlog.Question, votes map[int]string) []wire.WrittenAnswer {
	var all []wire.WrittenAnswer
	for _, x := range slices.Sorted(maps.Values(votes)) {
		if optionIndex(question.Options[:question.Fixed], x) >= 0 {
			continue
		}
		i := slices.IndexFunc(all, func(w wire.WrittenAnswer) bool { return strings.EqualFold(w.Text, x) })
		if i < 0 {
			i, all = len(all), append(all, wire.WrittenAnswer{Text: x})
		}
		all[i].Count++
	}
	slices.SortStableFunc(all, func(a, b wire.WrittenAnswer) int {
		return strings.Compare(strings.ToLower(a.Text), strings.ToLower(b.Text))
	})
	return all
}

// anonymousAnswers returns the written answers to a counted anonymous poll. They never change, even when a student's votes are deleted:
// the answer that vanished would be that student's.
func (r *room) anonymousAnswers(ctx context.Context, q int, question roomlog.Question) ([]wire.WrittenAnswer, error) {
	r.mu.Lock()
	all, ok := r.votes.written[q]
	r.mu.Unlock()
	if ok {
		return all, nil
	}
	all, _, err := r.readAnonymousAnswers(ctx, q, question)
	if err == nil {
		r.mu.Lock()
		r.votes.written[q] = all
		r.mu.Unlock()
	}
	return all, err
}

// readAnonymousAnswers also reports whether the answers are already stored without their authors. It reads the votes first: if any
// were purged by then, detachAnswers had stored the document before.
func (r *room) readAnonymousAnswers(ctx context.Context, q int, question roomlog.Question) (all []wire.WrittenAnswer, detached bool, err error) {
	votes, err := r.countedVotes(ctx, q, question)
	if err != nil {
		return nil, false, err
	}
	text, err := r.journal.Rooms().Get(ctx, r.id, writtenName(q))
	if errors.Is(err, journal.ErrNothing) {
		return writtenAnswers(question, votes), false, nil
	}
	if err == nil {
		err = json.Unmarshal(text, &all)
	}
	return all, true, err
}

// detachAnswers stores a counted anonymous poll's written answers without their authors. Call it before purging any of its votes.
func (r *room) detachAnswers(ctx context.Context, q int, question roomlog.Question) error {
	all, detached, err := r.readAnonymousAnswers(ctx, q, question)
	if err != nil || detached {
		return err
	}
	text, err := json.Marshal(all)
	if err != nil {
		return err
	}
	return r.journal.Rooms().Put(ctx, r.id, writtenName(q), text)
}
