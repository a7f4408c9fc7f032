package pages

import (
	"cmp"
	"net/url"
	"strconv"
)

// Assign is the teacher's form for a new assignment.
type Assign struct {
	Frame
	KeepDays int // how long work is kept after its deadline; 0 for the default
	Groups   []WorkGroup
	Chosen   string // the work to preselect
	Unknown  string // work that the URL names and that can't be assigned
}

// A WorkGroup is one kind of work to choose from.
type WorkGroup struct {
	Label string
	Work  []WorkChoice
}

// A WorkChoice is a lab, lesson or design exercise.
type WorkChoice struct {
	Work, Title, Page string
	Grading           string // how it is graded
}

// AssignWords is the text of the teacher's form. The text that its script shows is in web/src/base/words/assign.ts.
type AssignWords struct {
	Title, Description, Lede    string
	Asked                       string // search terms
	Button, ButtonHelp          string // on the page of a lab, lesson or design exercise
	ThisLesson                  string
	Work, Choose, Preview       string
	Own, Labs, Lessons, Designs string
	OwnTitles                   [3]string // {title} of a teacher's lab, lesson and design exercise
	OwnHelp                     string
	Timed                       string    // {title}, {minutes}
	Grading                     [3]string // of a lab, a lesson and a design exercise
	Unknown                     string    // {work}
	Due, Access, AccessHelp     string
	Retention                   string
	Create, NoScript            string
	Yours, YourClasses          string
}

// assignPath leads to the form, with work preselected.
func assignPath(work string) string { return "/assignments?" + url.Values{"work": {work}}.Encode() }

func englishAssign() *AssignWords {
	return &AssignWords{
		Title:       "Assign homework",
		Description: "Assign a lab, lesson or design exercise with a deadline and a link, then download the grades. No accounts needed.",
		Lede:        "Choose the work and a deadline. Students get it through your class, or by one link. Their work is graded automatically, and you download the grades as a spreadsheet. No one needs an account.",
		Asked:       "homework, assignment, assignments, assign, coursework, grades, gradebook, autograder, hand in, submissions",
		Button:      "Assign",
		ButtonHelp:  "For teachers: assign this as homework",
		ThisLesson:  "Assign as homework",
		Work:        "What to assign",
		Choose:      "Choose a lab, lesson or design exercise",
		Preview:     "Preview it in a new tab",
		Own:         "Your own",
		OwnTitles:   [3]string{"Lab: {title}", "Lesson: {title}", "Design exercise: {title}"},
		OwnHelp:     "The server’s “--lessons” option adds your own labs, lessons and design exercises to this list.",
		Timed:       "{title} ({minutes} min)",
		Grading: [3]string{
			"Graded by the checks that students can run on the page, and on seeds that they never see.",
			"A lesson shows its answers after a try, so its grade measures completion more than knowledge.",
			"Earns 1 point if the design passes every run, on a seed that students never see.",
		},
		Labs:        "Labs: write a protocol in Python",
		Lessons:     "Lessons: questions and challenges",
		Designs:     "Design exercises: build a system",
		Unknown:     "This site has no “{work}” to assign. Choose something else.",
		Due:         "Deadline",
		Access:      "Access key",
		AccessHelp:  "The same key that opens rooms on this site. Its administrator has it.",
		Retention:   "This creates a class for the work, with a gradebook. Late work is accepted and marked as late. The work is kept for {days} days after the deadline, and you can extend that.",
		Create:      "Create assignment",
		NoScript:    "Turn on JavaScript to create an assignment.",
		Yours:       "Looking for work that you have assigned?",
		YourClasses: "Open your classes",
	}
}

// keepDays returns KeepDays as text.
func (m Assign) keepDays() string { return strconv.Itoa(cmp.Or(m.KeepDays, 180)) }
