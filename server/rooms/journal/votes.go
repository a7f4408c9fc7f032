package journal

import (
	"context"
	"fmt"
	"strconv"
)

// A vote records how long its room's log was, so that it stands before or after the entry which closes the question, wherever both came
// from. Votes are no entries, and no follower gets them.

// VoteName returns the name of an answer that was given when the log had that many messages.
func VoteName(question, voter int, messages uint64) string {
	return fmt.Sprintf("%d.%d.%s", question, voter, MessageName(messages))
}

// Vote saves somebody's answer to a question of a room; his last one counts. It returns when the answer is synced, or an
// error as Append does.
func (j *Journal) Vote(ctx context.Context, room string, question, voter int, answer string) error {
	if err := checkRoom(room); err != nil {
		return err
	}
	return outcome(j.transact(ctx, writing, func(t *transaction) error {
		end, err := t.lockLog(room)
		if err != nil {
			return err
		}
		return t.put(Record{Bucket: VotesBucket, Owner: room, Name: VoteName(question, voter, end.seq), Body: []byte(answer)})
	}))
}

// Votes returns the last answer of each voter to a question of a room, of those that were saved before the entry whose Seq is upto, or
// of all when upto is 0. A voter whose last answer is lost has none.
func (j *Journal) Votes(ctx context.Context, room string, question int, upto uint64) (map[int]string, error) {
	s := matching(VotesBucket, room, strconv.Itoa(question)+".>")
	if upto != 0 {
		s = s.and(`w3 <`, MessageName(upto))
	}
	return read(ctx, j, func(t *transaction) (map[int]string, error) {
		votes := map[int]string{}
		return votes, t.each(s.then(`ORDER BY w2, w3`), func(r Record) error {
			voter, err := strconv.Atoi(split(r.Name)[1])
			votes[voter] = string(r.Body)
			if r.State != Live {
				delete(votes, voter)
			}
			return err
		})
	})
}

// ForgetVotes removes all of a voter's answers in a room, including those that a later answer replaced.
func (j *Journal) ForgetVotes(ctx context.Context, room string, voter int) error {
	return j.transact(ctx, writing, func(t *transaction) error { return t.forget(VotesBucket, room, fmt.Sprintf("*.%d.*", voter)) })
}
