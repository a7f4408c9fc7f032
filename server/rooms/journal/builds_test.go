package journal

import (
	"bytes"
	"errors"
	"testing"
	"time"
)

func TestABuildIsKeptWholeUntilItIsDropped(t *testing.T) {
	t.Parallel()
	dir, began := t.TempDir(), time.Now().Truncate(time.Second)
	j := open(t, Config{Dir: dir})
	if _, err := j.Build(t.Context(), "a"); !errors.Is(err, ErrNothing) {
		t.Errorf("a build that was never kept: %v", err)
	}
	if all, err := j.Builds(t.Context()); err != nil || len(all) != 0 {
		t.Errorf("at first there are %v (%v)", all, err)
	}
	large := bytes.Repeat([]byte("engine "), 1<<20)
	for name, data := range map[string][]byte{"a": []byte("another"), "b": large} {
		if err := j.KeepBuild(t.Context(), name, data); err != nil {
			t.Fatal(err)
		}
	}
	if err := j.KeepBuild(t.Context(), "a", large); err != nil {
		t.Fatal(err)
	}
	j.Close()

	j = open(t, Config{Dir: dir})
	for _, name := range []string{"a", "b"} {
		if got, err := j.Build(t.Context(), name); err != nil || !bytes.Equal(got, large) {
			t.Errorf("%s has %d bytes (%v): expected %d", name, len(got), err, len(large))
		}
	}
	if err := errors.Join(j.DropBuild(t.Context(), "a"), j.DropBuild(t.Context(), "a")); err != nil {
		t.Errorf("dropping one twice: %v", err)
	}
	all, err := j.Builds(t.Context())
	if _, ok := all["b"]; err != nil || len(all) != 1 || !ok || all["b"].Before(began) {
		t.Errorf("there are %v (%v): expected b, saved a moment ago", all, err)
	}
}
