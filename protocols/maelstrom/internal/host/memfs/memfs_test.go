package memfs

import "testing"

// Package host's tests compare everything else with Linux, through a guest.

func TestSpaceComesBackOnlyWhenAFileIsRemovedAndClosed(t *testing.T) {
	fs := New(2*fileCost+100, func() int64 { return 0 })
	want := func(got, want Errno) {
		t.Helper()
		if got != want {
			t.Fatalf("got error %d, want %d", got, want)
		}
	}
	find := func(path string) Place {
		at, errno := fs.Find(fs.Root, path)
		want(errno, 0)
		return at
	}
	create := func(path string) (*File, Errno) { return fs.Create(find(path), Regular) }

	old, _ := create("old")
	next, _ := create("/tmp/../../next")
	_, errno := create("third")
	want(errno, ErrNoSpace)
	want(fs.WriteAt(old, make([]byte, 60), 40), 0)
	want(fs.WriteAt(old, []byte("overwriting is free"), 0), 0)
	want(fs.WriteAt(next, []byte("x"), 0), ErrNoSpace)
	want(fs.WriteAt(next, []byte("x"), 1<<63-1), ErrNoSpace)
	want(fs.Resize(old, 99), 0)
	want(fs.WriteAt(next, []byte("x"), 0), 0)

	fs.Open(old)
	want(fs.Rename(find("next"), find("old")), 0)
	want(fs.Remove(find("dev/null"), false), 0)
	want(fs.Resize(next, 2), ErrNoSpace)
	fs.Close(old)
	want(fs.Resize(next, fileCost+101), ErrNoSpace)
	want(fs.Resize(next, fileCost+100), 0)
}
