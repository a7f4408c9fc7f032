package pages

// InterviewWords holds the text of the interview pages.
type InterviewWords struct {
	Title, Description, Lede string
	Count                    Plural // the number of questions in a topic
	Of                       string // {n} {all}: how many are answered
	Before                   string // link to the preparatory lessons
	Ready                    string // link from those lessons to the questions
	Place                    string // {place} {of}: position in the topic
	Asked                    string // above the question
	Show                     string // {what}: heading of the first step
	Say, SayAside            string // heading of the second step
	Yours, Model             string // labels of the reader's answer and the model answer
	ShowModel                string // reveals the model answer early
	Catches                  string // {what}: the usual wrong answer
	Then                     string // heading of the third step
	ShowIt                   string // link to a run
	Read                     string // before the related lessons
	Other                    string // accessible name of the previous and next links
	All                      string // link to the list
	Cases, CasesOne          string // headings of multiple-choice and single-choice forms
	CasesAside               string
	KeptText                 string // {key} {progress}
	Forget                   string
	None                     string

	Practise, PractiseAbout string // the timed practice session
	PractiseUnscripted      string // shown without JavaScript
	ModelWaits              string // label of the model answer until the reader has answered
	Practised               string // title of the review page
	Tonight                 string // heading of the lessons to review
	CopyText                string
	PracticeKept            string // {key}

	Designs DesignExerciseWords // optional: the default is English
}

// DesignExerciseWords holds the text around the list of design exercises.
type DesignExerciseWords struct {
	Title, About string
	Passed       string // {n} {all}
}
