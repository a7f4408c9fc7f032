package classes

import (
	"fmt"
	"net/http"

	"quorumlab/protocols/play/roomlog"
	"quorumlab/server/internal/coursework/assignments"
)

// Limits of one class.
const (
	StudentsMax = roomlog.ParticipantsMax - 1 // a room also has the teacher
	WaitingMax  = 50
	MeetingsMax = 100
	HomeworkMax = 50
	CommentMax  = 2000 // characters

	refusedMax  = 200       // rows that are remembered as refused
	devicesMax  = 30        // rows of one student
	columnsMax  = 200       // of one meeting
	topicsMax   = 10        // that one meeting lists
	titleMax    = 300       // characters of a topic or a headline
	scoresMax   = 50        // in one request
	documentMax = 124 << 10 // bytes
)

func refusal(status int, code, format string, v ...any) error {
	return assignments.Refusal{Status: status, Code: code, Say: fmt.Sprintf(format, v...)}
}

func malformed(format string, v ...any) error {
	return refusal(http.StatusBadRequest, "malformed", format, v...)
}

func limit(format string, v ...any) error { return refusal(http.StatusConflict, "limit", format, v...) }

// Refusals that other packages tell apart.
var (
	ErrGone    = refusal(http.StatusNotFound, "gone", "This class doesn't exist. It was deleted, or the link is incomplete.")
	ErrExpired = refusal(http.StatusNotFound, "expired", "This class has expired. The site administrator can still restore it for a few days.")
	ErrDamaged = refusal(http.StatusConflict, "damaged",
		"A storage failure on the server damaged this class. Ask the site administrator to restore a backup.")
	errStudentKey = refusal(http.StatusForbidden, "pass",
		"This device is not in the class. Your teacher has replaced it or removed you, or the link is incomplete. Join with the class code.")
	ErrRoomGone = refusal(http.StatusNotFound, "gone", "This meeting's room no longer exists.")
	ErrTooLarge = refusal(http.StatusRequestEntityTooLarge, "limit",
		"This is too large to store: a grade or a column of results can have at most %d KiB.", documentMax>>10)
)

var (
	errTeacherKey = refusal(http.StatusForbidden, "pass", "Only the teacher can do this. This private link is incomplete or has been "+
		"replaced. Open the latest one, or ask the site administrator for a new one.")
	errNotAdmitted  = refusal(http.StatusForbidden, "pass", "Your teacher has not admitted you to this class.")
	errNotLive      = refusal(http.StatusNotFound, "no meeting", "This class is not meeting now.")
	errReplaced     = refusal(http.StatusConflict, "stale", "A student has handed in new work since it was graded. Release the grades again.")
	errNoSubmission = refusal(http.StatusConflict, "stale",
		"The version that this comment is about is not among this student's submissions. Move the text to another version.")

	errClassName  = malformed("Enter a name for the class, of at most %d visible characters.", assignments.NameMax)
	errTermPast   = malformed("The end of the term has already passed. Choose a later date.")
	errSooner     = malformed("The deletion date can only be postponed. To remove the work now, delete the class.")
	errNoStudent  = malformed("This student is not in the class. They may just have been merged or deleted.")
	errNotWaiting = malformed("This student has already been admitted. To remove them, delete them from the roster.")
	errSelfMerge  = malformed("Choose two different students to merge.")
	errNoMeeting  = malformed("This class has no such meeting.")
	errNotEnded   = malformed("A meeting's results can be saved only after it has ended.")
	errUnsaved    = malformed("Some of this meeting's columns are not stored yet. Save them again.")
	errNoHomework = malformed("This class has no such homework.")
	errPoints     = malformed("A grade's points must be between 0 and its maximum.")
	errNoWork     = malformed("A student without a submission can get a comment, but no points.")

	errTermLong = limit("A term can last at most a year. Choose an earlier date, and create a new class for the next term.")
	errKeptLong = limit("The deletion date can be postponed by up to a year. Choose an earlier date, and extend it again later.")
	errWaiting  = limit("%d people are already waiting to join. Ask your teacher to admit them, and try again.", WaitingMax)
	errDevices  = limit("One student can have at most %d merged rows. Ask them to use their private link.", devicesMax)
	errMeetings = limit("This class has reached its limit of %d meetings. Create a new class to continue.", MeetingsMax)
	errHomework = limit("This class has reached its limit of %d assignments. Delete one, or create a new class.", HomeworkMax)
	errColumns  = limit("A meeting can keep at most %d polls, rounds and challenges.", columnsMax)
	errComment  = limit("A comment can have at most %d characters.", CommentMax)
	errScores   = limit("A request can release at most %d grades.", scoresMax)
)

// Refusals of the requests in joinable.go.
var (
	errClassDecides = refusal(http.StatusConflict, "class", "This is homework for a class. Manage its students and its deletion date on the class's page.")
	errJoinClass    = refusal(http.StatusConflict, "class", "This is homework for a class. Join with the class code, or open your private link.")
	errLostRow      = refusal(http.StatusForbidden, "lost",
		"A storage failure on the server damaged your record. Join again, hand in your work again, and tell your teacher.")
	errNotAssigned = refusal(http.StatusNotFound, "malformed", "This student is not in the assignment.")
	errTaken       = refusal(http.StatusConflict, "taken", "That name is already in use in this assignment. If it’s you, open your private link, "+
		"or ask your teacher for a new one. If it’s a classmate, add an initial to your name.")
	errLookalike = refusal(http.StatusConflict, "taken", "This name looks too much like a classmate’s. "+
		"Add your surname or student number. If you joined before, open your private link.")
	errLocked = refusal(http.StatusForbidden, "locked", "Your teacher has closed this assignment to new students. Ask them to unlock it.")
)
