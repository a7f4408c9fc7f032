package drawtest

import (
	"encoding/json"
	"testing"

	"quorumlab/web/tests/internal/testkit"
)

func TestSavedDesignsSurviveOtherTabsAndFilesOpenInAnyEncoding(t *testing.T) {
	t.Parallel()
	var got map[string]string
	if err := json.Unmarshal(testkit.Node(t, "design-store.ts"), &got); err != nil {
		t.Fatal(err)
	}
	const text = "# é\nb\n"
	for step, want := range map[string]string{
		"empty":                  "; last undefined",
		"changed":                "a2; last a2",
		"reopened":               "b1 a2; last a2",
		"two tabs":               "a4 a3 b1; last a4",
		"deleted":                "a3 b1; last a3",
		"changed after a delete": "b2 a3; last b2",
		"refused":                "undefined",
		"full":                   "b2 a3; last b2",
		"blocked":                "undefined 0 undefined",

		"bom": text, "le": text, "be": text, "bare": text,
		"large": "large is too large. A design can have at most 256 kB.",
		"png":   "png is not a text file. Open a design that you downloaded from this page.",
		"blank": "blank is empty.",
	} {
		if got[step] != want {
			t.Errorf("%s: got %q, expected %q", step, got[step], want)
		}
	}
}
