package pages

import (
	"cmp"
	"net/url"
	"strconv"
)

// Assign is the teacher's form for a new assignment, with the list of this browser's assignments.
type Assign struct {
	Frame
	KeepDays int // how long work is kept after its deadline; 0 for the default
	Groups   []WorkGroup
	Chosen   string // the work to preselect
	Unknown  string // work that the URL names and that can't be assigned
	Class    string // the ID of the room whose results will include the assignment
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
	Retention, ForClass         string
	Create, NoScript            string
	Yours, YoursAbout           string

	// Deprecated: Only the deprecated page [Teach] shows these.
	Homework, HomeworkAbout, Results, ResultsAbout string
	// Deprecated: Only the deprecated page [Teach] shows these.
	HomeworkText, ResultsText []string
}

// AssignOrEnglish returns the text of the teacher's form, or the English text if these Words have none.
func (w *Words) AssignOrEnglish() *AssignWords { return cmp.Or(w.Assign, englishAssign()) }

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
		Labs:       "Labs: write a protocol in Python",
		Lessons:    "Lessons: questions and challenges",
		Designs:    "Design exercises: build a system",
		Unknown:    "This site has no “{work}” to assign. Choose something else.",
		Due:        "Deadline",
		Access:     "Access key",
		AccessHelp: "The same key that opens rooms on this site. Its administrator has it.",
		Retention:  "Late work is accepted and marked as late. The work is kept for {days} days after the deadline, and you can extend that.",
		ForClass:   "The grades will also appear in your room’s results, in this browser.",
		Create:     "Create assignment",
		NoScript:   "Turn on JavaScript to create an assignment.",
		Yours:      "Your assignments",
		YoursAbout: "Only this browser has this list. On another device, open an assignment’s teacher link to add it there.",

		Homework:      "Homework",
		HomeworkAbout: "Assign a lab, lesson or design exercise, built in or your own, with a deadline and one link.",
		HomeworkText: []string{
			"Students open the link, work on the usual page, press “Hand in” and type their name. They get a receipt, and a private link to continue on another device. They can hand in again: the last on-time version counts, and you see the last late one beside it.",
			"There are no accounts, so save the key file that you get. It has your private teacher link, which opens the results in any browser. A deadline can be up to a year ahead. Work is kept for 180 days after it, unless you or the site administrator change that.",
		},
		Results:      "Results",
		ResultsAbout: "One grid shows every student’s polls, challenges, played rounds and homework.",
		ResultsText: []string{
			"Press “Results” in your room, or choose one of your assignments. A cell opens the answer, the code or a replay of the failing run. Hide the names before you project the grid, which also hides written poll answers that you haven’t shown. “Download CSV” saves it for your gradebook, with missing work left blank.",
			"Your browser grades homework while the results are open, using random seeds that students never see. It ignores any score that a student’s browser reports, and a program that never ends affects only its own grade.",
		},
	}
}

// keepDays returns KeepDays as text.
func (m Assign) keepDays() string { return strconv.Itoa(cmp.Or(m.KeepDays, 180)) }
