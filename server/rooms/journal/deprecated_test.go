package journal

import (
	"context"
	"errors"
	"strings"
	"testing"
	"time"
)

func TestRedeemableChecksACodeWithoutUsingItUp(t *testing.T) {
	t.Parallel()
	j := open(t, Config{})
	code, err := j.OnceCode(t.Context(), "the text")
	if err != nil {
		t.Fatal(err)
	}
	expect := func(what, typed string, age time.Duration, want bool) {
		t.Helper()
		if got, err := j.Redeemable(t.Context(), typed, age); got != want || err != nil {
			t.Errorf("%s: got %v, %v; want %v and no error", what, got, err, want)
		}
	}
	expect("a new code", code, time.Hour, true)
	expect("in lower case", strings.ToLower(code), time.Hour, true)
	expect("too old", code, 0, false)
	expect("malformed", "?", time.Hour, false)

	cancelled, cancel := context.WithCancel(t.Context())
	cancel()
	if got, err := j.Redeemable(cancelled, code, time.Hour); got || !errors.Is(err, context.Canceled) {
		t.Errorf("a failed lookup: got %v, %v; want false and the cause", got, err)
	}

	if text, err := j.Redeem(t.Context(), code, time.Hour); text != "the text" || err != nil {
		t.Fatalf("Redeem after the checks: got %q, %v", text, err)
	}
	expect("already redeemed", code, time.Hour, false)
}
