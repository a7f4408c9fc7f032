package inspect

import (
	"reflect"
	"testing"
)

func TestOnlyIndexesThatAreTheLogsShowThatItsDummyIsGone(t *testing.T) {
	type entry struct{ Term, Index int }
	for name, c := range map[string]struct{ accepted, snapshot, first int }{
		"the dummy stays":        {3, 2, 3},
		"the dummy goes":         {3, 1, 2},
		"a no-op is not counted": {2, 1, 3},
	} {
		raft := &struct{ log []entry }{[]entry{{}}}
		r := Reader{Layout: NewLayout(reflect.ValueOf(raft)), Raft: reflect.ValueOf(raft)}
		raft.log = append(raft.log, entry{1, 1}, entry{1, 2}, entry{1, 3})
		r.Read(true)
		r.Accepted(c.accepted)
		r.ExpectSnapshot(c.snapshot)
		raft.log = raft.log[2:]
		if s, _ := r.Read(true); s.First != c.first {
			t.Errorf("%s: the log starts at %d, want %d", name, s.First, c.first)
		}
	}
}
