package authorkey

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestAKeyLastsAndAFoldersKeyOpensOnlyThatFolder(t *testing.T) {
	dir := t.TempDir()
	key, err := Load(dir)
	again, _ := Load(dir)
	other, _ := Load(t.TempDir())
	if err != nil || again != key || other == key {
		t.Fatalf("got %q, then %q, and %q elsewhere: %v", key, again, other, err)
	}
	if !key.Opens("a", string(key)) || !key.Opens("a", key.For("a")) {
		t.Error("a right key is refused")
	}
	if key.Opens("b", key.For("a")) || key.Is(key.For("")) || key.Opens("a", other.For("a")) || key.Opens("a", "") {
		t.Error("a wrong key is accepted")
	}
	if none := Key(""); none.Opens("a", "") || none.Opens("a", none.For("a")) {
		t.Error("a site without a key opens answers")
	}
}

func TestAKeyThatCanBeGuessedIsRefused(t *testing.T) {
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, FileName), []byte("secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	if _, err := Load(dir); err == nil || !strings.Contains(err.Error(), "at least 26") {
		t.Errorf("got %v", err)
	}
}
