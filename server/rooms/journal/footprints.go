package journal

import "context"

// keyBytes is about what a record takes besides its body: its key, in the table and in the index.
const keyBytes = 256

// Footprints is like [Journal.Sizes], but estimates the space in the database. For votes, that is a hundred times their size.
func (j *Journal) Footprints(ctx context.Context) (map[string]int64, error) {
	return read(ctx, j, func(t *transaction) (map[string]int64, error) {
		var owner string
		var records, bytes int64
		all := map[string]int64{}
		err := t.query(`SELECT owner, records, bytes FROM owners WHERE records > 0 AND bucket IN ($1, $2, $3, $4)`,
			[]any{RoomsBucket, LogBucket, VotesBucket, CourseworkBucket}, []any{&owner, &records, &bytes}, func() error {
				all[owner] += bytes + records*keyBytes
				return nil
			})
		return all, err
	})
}
