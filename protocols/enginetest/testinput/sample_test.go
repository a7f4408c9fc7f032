package testinput

import (
	"slices"
	"testing"
)

func TestASampleCoversEveryFolder(t *testing.T) {
	names := []string{"a/1", "a/2", "a/3", "a/4", "b/1", "lesson/x/1", "lesson/x/2", "lesson/y/1"}
	if got, want := thin(names, 3), []string{"a/1", "a/4", "b/1", "lesson/x/1", "lesson/y/1"}; !slices.Equal(got, want) {
		t.Errorf("got %q, want %q", got, want)
	}
}
