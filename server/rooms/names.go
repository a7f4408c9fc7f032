package rooms

import (
	"errors"
	"strconv"
	"strings"
	"unicode"

	"go.mau.fi/util/confusable"
	"golang.org/x/text/cases"
	"golang.org/x/text/unicode/norm"

	"quorumlab/protocols/play/roomlog"
)

// normalizeName converts the entry's nickname to NFC, so that é has a single spelling. From log version 2, it also adds
// the skeletons that the log uses to detect lookalikes.
func (r *room) normalizeName(e roomlog.Entry) roomlog.Entry {
	e.Name, e.Like = norm.NFC.String(e.Name), nil
	if r.fold.Version() > 1 {
		e.Like = skeletons(e.Name)
	}
	return e
}

// skeletons returns a name's confusable skeletons (Unicode UTS #39): one as written and one case-folded.
func skeletons(name string) []string {
	seen := strings.Map(func(c rune) rune {
		if unicode.IsSpace(c) || unicode.In(c, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point) {
			return -1
		}
		return c
	}, name)
	return []string{confusable.Skeleton(seen), confusable.Skeleton(cases.Fold().String(seen))}
}

// explainTaken adds advice on rejoining to a "nickname taken" refusal when the name's owner is offline, because the user
// may be that participant on a new device or browser.
func (r *room) explainTaken(e roomlog.Entry, v roomlog.Void) roomlog.Void {
	r.mu.Lock()
	defer r.mu.Unlock()
	p := r.fold.Namesake(&e)
	if v.Reason != roomlog.Taken || p == 0 || r.sentOut(p) {
		return v
	}
	if _, here := r.present()[p]; here {
		return v
	}
	name := r.fold.Participants()[p-1].Name
	if r.teaches(p) {
		v.Say = name + " is a teacher in this room and is offline. If that's you, rejoin from the browser you taught in, or use your recovery file."
	} else {
		v.Say = name + " has already joined and is offline. If that's you, rejoin from the same browser, or ask your teacher for a transfer code (under your name in the participant list). Otherwise, choose a different nickname."
	}
	return v
}

// maxGuestNames is how many names are tried for one guest. Another server may be giving out the same ones.
const maxGuestNames = 50

// guestName returns the next of "Guest 2", "Guest 3" and so on. Guests who join at the same time get different ones.
func (r *room) guestName() string {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.guest = max(r.guest, len(r.fold.Participants())) + 1
	return "Guest " + strconv.Itoa(r.guest)
}

func isTaken(err error) bool {
	no, ok := errors.AsType[refusal](err)
	return ok && no.Code == string(roomlog.Taken)
}
