package admin

import (
	"errors"
	"log/slog"
	"os"
	"path/filepath"
	"testing"
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func publish(t *testing.T, dir, secret string) {
	t.Cleanup(Access{Address: "127.0.0.1:1", Secret: secret}.Publish(dir, slog.New(slog.DiscardHandler)))
}

func wantSecret(t *testing.T, dir, secret string) {
	t.Helper()
	if a, err := ReadAccess(dir); err != nil || a.Secret != secret || a.Dir != dir {
		t.Errorf("%s: got %+v and %v, want the secret %q", dir, a, err, secret)
	}
}

func TestACopyOfADirectoryDoesNotLeadToItsServer(t *testing.T) {
	live := t.TempDir()
	publish(t, live, "live")
	for name, duplicate := range map[string]func(from, to string) error{
		"a copy":          func(_, to string) error { return os.CopyFS(filepath.Dir(to), os.DirFS(live)) },
		"a hard link":     os.Link,
		"a symbolic link": os.Symlink,
	} {
		dir := t.TempDir()
		must(t, duplicate(filepath.Join(live, accessFile), filepath.Join(dir, accessFile)))
		if a, err := ReadAccess(dir); !errors.Is(err, ErrNoServer) {
			t.Errorf("%s: got %+v and %v", name, a, err)
		}
	}
	wantSecret(t, live, "live")
}

func TestAServerOnACopyIsReachedInsteadOfTheOriginal(t *testing.T) {
	live, copied := t.TempDir(), t.TempDir()
	publish(t, live, "a longer, live secret")
	must(t, os.CopyFS(copied, os.DirFS(live)))
	publish(t, copied, "copy")
	wantSecret(t, copied, "copy")
	wantSecret(t, live, "a longer, live secret")
}

func TestASecondServerLeavesTheFirstOnesAccess(t *testing.T) {
	dir := t.TempDir()
	publish(t, dir, "first")
	publish(t, dir, "second")
	wantSecret(t, dir, "first")
}

func TestAServerIsReachedByAnyPathToItsDirectory(t *testing.T) {
	root := t.TempDir()
	dir, alias, moved := filepath.Join(root, "data"), filepath.Join(root, "alias"), filepath.Join(root, "moved")
	publish(t, dir, "live")
	must(t, os.Symlink(dir, alias))
	wantSecret(t, alias, "live")

	must(t, os.Rename(dir, moved))
	must(t, os.CopyFS(dir, os.DirFS(moved)))
	wantSecret(t, moved, "live")
	if _, err := ReadAccess(dir); !errors.Is(err, ErrNoServer) {
		t.Errorf("a copy in the original's place: got %v", err)
	}
}
