package journal

import (
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"
)

func TestAGroupOfWritesLastsAsLongAsTheLastCommit(t *testing.T) {
	t.Parallel()
	const writes, each = 30, 20 * time.Millisecond
	for lastCommit, want := range map[time.Duration]int{time.Millisecond: 2, 110 * time.Millisecond: 6, time.Minute: 26} {
		synctest.Test(t, func(t *testing.T) {
			j := open(t, Config{})
			s := j.db.(*sqlite)
			s.jobs <- func() { s.commitTime = lastCommit }
			synctest.Wait()
			before, inFirst := s.commits, 0
			var all sync.WaitGroup
			for i := range writes {
				all.Go(func() {
					err := j.transact(t.Context(), writing, func(tx *transaction) error {
						time.Sleep(each)
						if s.commits == before {
							inFirst++
						}
						return tx.put(Record{Bucket: RoomsBucket, Owner: "owner", Name: fmt.Sprint(i)})
					})
					if err != nil {
						t.Error(err)
					}
				})
			}
			all.Wait()
			if inFirst != want {
				t.Errorf("after a commit of %v, %d writes of %v share the next, want %d", lastCommit, inFirst, each, want)
			}
		})
	}
}
