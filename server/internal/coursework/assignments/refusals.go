package assignments

import (
	"fmt"
	"net/http"
)

// A Refusal is an error to show to the person who made the request.
type Refusal struct {
	Status    int
	Code, Say string
}

func (r Refusal) Error() string { return r.Say }

var (
	// ErrGone is returned for an assignment that doesn't exist.
	ErrGone = Refusal{http.StatusNotFound, "gone", "This assignment doesn't exist. It was deleted, or the link is incomplete."}
	// ErrExpired is returned for an assignment that is hidden because its deletion date has passed.
	ErrExpired = Refusal{http.StatusNotFound, "gone", "This assignment has expired. The site administrator can still restore it for a few days."}
	// ErrDamaged is returned for an assignment whose own document the store has lost.
	ErrDamaged = Refusal{http.StatusConflict, "damaged", "A storage failure on the server damaged this assignment. Ask the site administrator to restore a backup."}
	// ErrTeacherKey is returned for a teacher's request with another key.
	ErrTeacherKey = Refusal{http.StatusForbidden, "pass", "Only the teacher can do this. This teacher link is incomplete or has been replaced. Open the latest one, or ask the site administrator for a new one."}
	// ErrTooLarge is returned for a text over [TextMax].
	ErrTooLarge = Refusal{http.StatusRequestEntityTooLarge, "limit", fmt.Sprintf("Your work is too large: the limit is %d KiB. Shorten it and try again.", TextMax>>10)}

	errNoMaterial = Refusal{http.StatusBadRequest, "malformed", "This site has no such lesson, lab or design exercise."}
	errClass      = Refusal{http.StatusBadRequest, "malformed", `Field "class" must be a room's ID.`}
	errPast       = Refusal{http.StatusBadRequest, "malformed", "The deadline has already passed. Choose a later one."}
	errFar        = Refusal{http.StatusBadRequest, "limit", "The deadline can be at most a year from now. Choose an earlier one."}
	errSooner     = Refusal{http.StatusBadRequest, "malformed", "The deletion date can only be postponed. To remove the work now, delete the assignment."}
	errKeptLong   = Refusal{http.StatusBadRequest, "limit", "The deletion date can be postponed by up to a year. Choose an earlier date, and extend it again later."}

	errAfterClass = Refusal{http.StatusBadRequest, "limit", "This deadline is after the class's deletion date. Choose an earlier one, or extend the term."}

	errLostText = Refusal{http.StatusConflict, "damaged", "A storage failure on the server damaged this submission. Handing in the same work again restores it, with its original time."}

	errNoVersion = Refusal{http.StatusNotFound, "malformed", "That version was not handed in, or a newer one has replaced it."}

	errNewKey    = Refusal{http.StatusBadRequest, "malformed", `Field "key" must have 26 to 64 random letters and digits.`}
	errNoName    = Refusal{http.StatusBadRequest, "malformed", "Enter your name."}
	errLongName  = Refusal{http.StatusBadRequest, "limit", fmt.Sprintf("A name can have at most %d characters.", NameMax)}
	errInvisible = Refusal{http.StatusBadRequest, "malformed", "Your name contains an invisible or control character. Type it again without pasting."}
	errStale     = Refusal{http.StatusConflict, "stale", "You have newer work on another device. Choose which version to continue with."}
	errEmpty     = Refusal{http.StatusBadRequest, "malformed", "There is nothing to hand in: your work is empty."}
)
