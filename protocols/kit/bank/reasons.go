package bank

import "strings"

// Text describes the result for display.
func (a Aborted) Text() string { return "aborted: " + reason(a.Why) }

// Text returns the reason for display.
func (r Refused) Text() string { return reason(r.Why) }

// reason rewords a result's Why for display. The stored strings are part of run hashes and cannot change.
func reason(why string) string {
	for _, r := range [...]struct{ stored, shown string }{
		{"a transaction moves an amount of at least 1", "the amount must be at least 1"},
		{"a transaction moves from one account to others", "both from and to are required"},
		{"moves stand instead of from, to and amount", "moves cannot be combined with from, to or amount"},
		{"what it takes and what it gives differ by ", "the moves must sum to 0, not "},
		{"it names ", "the transaction lists "},
		{" is no participant", " is not a participant"},
		{"a transaction is begun at ", "a transaction must begin at "},
		{"it keeps none of the accounts", "this participant stores none of the accounts"},
		{" would have to vote no", " cannot prepare the transaction"},
		{"a vote did not come in time", "the coordinator timed out waiting for a vote"},
		{"not all voted yes in time", "not every participant voted yes in time"},
		{" has it locked", " holds a lock on the account"},
	} {
		if before, after, ok := strings.Cut(why, r.stored); ok {
			return before + r.shown + after
		}
	}
	if balance, ok := strings.CutSuffix(why, " are on it"); ok {
		return "the balance is " + balance + ", not 0"
	}
	return why
}
