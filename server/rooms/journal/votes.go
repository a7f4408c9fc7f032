package journal

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strconv"
	"strings"
)

// Answers to a room's questions lie in the same stream as its log, so that each stands before or after the entry which
// closes the question, wherever both came from. They are no entries, and no follower gets them.

func voteSubject(room string, question int, voter string) string {
	return "ql.v." + room + "." + strconv.Itoa(question) + "." + voter
}

// Vote saves somebody's answer to a question of a room; his last one counts. It returns when the answer is synced, or an
// error as Append does.
func (j *Journal) Vote(ctx context.Context, room string, question, voter int, answer string) error {
	if err := checkRoom(room); err != nil {
		return err
	}
	text, err := json.Marshal(answer)
	if err != nil {
		return fmt.Errorf("journal: saving a vote: %w", err)
	}
	saved := make(chan error, 1)
	j.mu.Lock()
	if j.ctx.Err() != nil {
		j.mu.Unlock()
		return ErrClosed
	}
	j.published++
	m := &message{subject: voteSubject(room, question, strconv.Itoa(voter)), id: fmt.Sprintf("%s.%d", j.nonce, j.published), body: text}
	j.working.Go(func() {
		_, err := j.publish(m)
		saved <- err
	})
	j.mu.Unlock()
	select {
	case err := <-saved:
		return err
	case <-ctx.Done():
		return fmt.Errorf("%w: %w", ErrUnknown, context.Cause(ctx))
	}
}

// Votes returns the last answer of each voter to a question of a room, of those that were saved before the entry whose
// Seq is upto; of all that the asked server knows when upto is 0.
func (j *Journal) Votes(ctx context.Context, room string, question int, upto uint64) (map[int]string, error) {
	if err := checkRoom(room); err != nil {
		return nil, err
	}
	for tries := 1; ; tries++ {
		votes, err := j.votes(ctx, room, question, upto)
		if err == nil {
			return votes, nil
		}
		if tries > 3 { // not just a race with a purge
			j.suspectDamage(err)
		}
		if pause(ctx, answerTime/10) != nil {
			return nil, fmt.Errorf("journal: reading votes for poll %d of room %s: %w", question, room, err)
		}
	}
}

// ForgetVotes removes all of a voter's answers in a room for good, including those that a later answer replaced.
func (j *Journal) ForgetVotes(ctx context.Context, room string, voter int) error {
	if err := checkRoom(room); err != nil {
		return err
	}
	if err := j.purge(ctx, streamName, "ql.v."+room+".*."+strconv.Itoa(voter), everything); err != nil {
		return fmt.Errorf("journal: removing votes of room %s: %w", room, err)
	}
	return nil
}

// votes asks any server. With the votes it asks for the room's last entry up to upto, which is the one of upto: a server
// that does not know that one may not know all votes before it either.
func (j *Journal) votes(ctx context.Context, room string, question int, upto uint64) (map[int]string, error) {
	request := fmt.Appendf(nil, `{"multi_last":[%q,%q],"up_to_seq":%d,"batch":1024}`,
		logSubject(room), voteSubject(room, question, "*"), upto)
	votes, reached := map[int]string{}, upto == 0
	for m, err := range j.ask(ctx, streamName, request, answerTime) {
		if err != nil {
			return nil, err
		}
		if ends(m) {
			break
		}
		subject := m.Header.Get("Nats-Subject")
		if subject == logSubject(room) {
			reached = reached || m.Header.Get("Nats-Sequence") == strconv.FormatUint(upto, 10)
			continue
		}
		voter, errVoter := strconv.Atoi(subject[strings.LastIndexByte(subject, '.')+1:])
		var answer string
		if err := errors.Join(errVoter, json.Unmarshal(m.Data, &answer)); err != nil {
			return nil, fmt.Errorf("%w: decoding a vote: %w", errForeign, err)
		}
		votes[voter] = answer
	}
	if !reached {
		return nil, fmt.Errorf("this NATS server does not have message %d yet", upto)
	}
	return votes, nil
}
