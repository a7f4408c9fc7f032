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
	// ErrTooLarge is returned for a text over [TextMax].
	ErrTooLarge = Refusal{http.StatusRequestEntityTooLarge, "limit", fmt.Sprintf("Your work is too large: the limit is %d KiB. Shorten it and try again.", TextMax>>10)}

	errNoMaterial = Refusal{http.StatusBadRequest, "malformed", "This site has no such lesson, lab or design exercise."}
	errClass      = Refusal{http.StatusBadRequest, "malformed", `Field "class" must be a room's ID.`}
	errPast       = Refusal{http.StatusBadRequest, "malformed", "The deadline has already passed. Choose a later one."}
	errFar        = Refusal{http.StatusBadRequest, "limit", fmt.Sprintf("The deadline can be at most %.0f days after the assignment is created. Choose an earlier one.", DeadlineMax.Hours()/24)}

	errTeacherKey = Refusal{http.StatusForbidden, "pass", "Only the teacher can do this. Open the teacher's private link."}
	errStudentKey = Refusal{http.StatusForbidden, "pass", "Your private link no longer works. Your teacher has replaced it, or deleted your work. Ask them for a new link."}
	errNoStudent  = Refusal{http.StatusNotFound, "malformed", "This student is not in the assignment."}
	errNoVersion  = Refusal{http.StatusNotFound, "malformed", "That version was not handed in, or a newer one has replaced it."}

	errNewKey    = Refusal{http.StatusBadRequest, "malformed", `Field "key" must have 26 to 64 random letters and digits.`}
	errNoName    = Refusal{http.StatusBadRequest, "malformed", "Enter your name."}
	errLongName  = Refusal{http.StatusBadRequest, "limit", fmt.Sprintf("A name can have at most %d characters.", NameMax)}
	errInvisible = Refusal{http.StatusBadRequest, "malformed", "Your name contains an invisible or control character. Type it again without pasting."}
	errTaken     = Refusal{http.StatusConflict, "taken", "Someone has already joined with this name. If that was you, open your private link, or ask your teacher for a new one. Otherwise, add your surname or student number."}
	errLocked    = Refusal{http.StatusForbidden, "locked", "Your teacher has closed this assignment to new students. Ask them to unlock it."}
	errCrowded   = Refusal{http.StatusConflict, "limit", fmt.Sprintf("This assignment has reached its limit of %d students. Tell your teacher.", StudentsMax)}
	errStale     = Refusal{http.StatusConflict, "stale", "You have newer work on another device. Choose which version to continue with."}
	errEmpty     = Refusal{http.StatusBadRequest, "malformed", "There is nothing to hand in: your work is empty."}
)
