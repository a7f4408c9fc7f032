package gfs

import "testing"

// A read needs no lease: a replica denies it only because of its version.
func TestADeniedReplyDoesNotBlameTheLeaseForARead(t *testing.T) {
	r := Reply{Outcome: denied}
	if got, want := r.Label(), "rejected"; got != want {
		t.Errorf("got the label %q, expected %q", got, want)
	}
	if got, want := r.Text(), "Reply rejected: version mismatch, or no lease for a write"; got != want {
		t.Errorf("got the text %q, expected %q", got, want)
	}
}
