package handintest

import (
	"crypto/sha256"
	"encoding/json"
	"fmt"
	"strings"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestSession(t *testing.T) {
	t.Parallel()
	var failures map[string]string
	if err := json.Unmarshal(testkit.Node(t, "session.ts"), &failures); err != nil || len(failures) == 0 {
		t.Fatalf("no cases ran: %v", err)
	}
	for name, failure := range failures {
		if failure != "" {
			t.Errorf("%s: %s", name, failure)
		}
	}
}

func TestThePageHashesTextsAsTheServerDoes(t *testing.T) {
	t.Parallel()
	texts := []string{"é, 字 and 🙂\r\n", strings.Repeat("x", 64<<10)}
	for n := range 130 { // every length of padding
		texts = append(texts, strings.Repeat("a", n))
	}
	var hashes []string
	if err := json.Unmarshal(testkit.Node(t, "hashes.ts", texts...), &hashes); err != nil || len(hashes) != len(texts) {
		t.Fatalf("got %d hashes for %d texts: %v", len(hashes), len(texts), err)
	}
	for i, text := range texts {
		if want := fmt.Sprintf("%x", sha256.Sum256([]byte(text))); hashes[i] != want {
			t.Errorf("a text of %d bytes has the hash %s, want %s", len(text), hashes[i], want)
		}
	}
}
