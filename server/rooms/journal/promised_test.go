package journal

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"
)

func TestPromisedChecksACodeWithoutUsingItUp(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	code, err := j.OnceCode(t.Context(), "the text")
	if err != nil {
		t.Fatal(err)
	}
	expect := func(what, typed string, age time.Duration, want error) {
		t.Helper()
		if text, err := j.Promised(t.Context(), typed, age); !errors.Is(err, want) || (text == "the text") != (want == nil) {
			t.Errorf("%s: got %q, %v; want the error %v", what, text, err, want)
		}
	}
	expect("a new code", code, time.Hour, nil)
	expect("in lower case", strings.ToLower(code), time.Hour, nil)
	expect("too old", code, 0, ErrNoRoom)
	expect("malformed", "?", time.Hour, ErrNoRoom)

	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	if _, err := j.Promised(cancelled, code, time.Hour); !errors.Is(err, context.Canceled) || errors.Is(err, ErrNoRoom) {
		t.Errorf("a failed lookup: got %v; want the cause", err)
	}

	if text, err := j.Redeem(t.Context(), code, time.Hour); text != "the text" || err != nil {
		t.Fatalf("Redeem after the checks: got %q, %v", text, err)
	}
	expect("already redeemed", code, time.Hour, ErrNoRoom)
}
