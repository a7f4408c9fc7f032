package pages

// LessonWords are what the page of a lesson says of its own, in one language. Words in braces are put in.
type LessonWords struct {
	Facts           string // {place} {of} {part} {minutes} {engine}
	Needs           string // before the lessons that this one needs
	LeftOff         string // {section}
	Anew            string // leads to what is kept
	Kept, KeptText  string // what the browser keeps of the lesson; {key} {progress}
	Forget          string // the button that forgets it
	Contents        string // the name of the list of sections
	Known           string // leads to the challenge
	Figure          string // {number}
	Legend          string // what a figure's marks mean
	Prediction      string
	PredictionAside string
	DontKnow        string
	Answers         string
	Explanation     string
	Look            string // {at}
	Later           string // in place of a figure's sliders, until its question is answered
	Challenge       string
	ChallengeBox    string
	ChallengeAside  string
	Hints           []string
	May             string // before what a challenge allows
	Rules           string
	Reach           string // above several things that have to be so
	RulesAsText     string
	Won             string
	Proof           string
	OneWay          string
	Questions       string
	Question        string // {number} {of}
	QuestionFrom    string // before the earlier lesson
	OnCall          string
	OnCallAside     string // {enough} {of}
	Incident        string // {number}
	Draws           string
	DrawsAside      string
	TooFew, Enough  string // {least}
	Formula, Drawn  string
	Counted         string // what holds the two, where a question comes first
	Experiment      string
	Runs            string // what an experiment's runs are called that have no name
	Numbers         string // what holds its values
	Published       string
	Yours           string
	ExperimentText  string
	PublishedBy     string // {source}
	FittedTo        string // {what}
	Search          string // the heading of a search that the reader starts
	SearchText      string
	Comes           string // what holds what comes of it
	ComesNothing    string // {states}
	ComesNever      string // {states}: none of which has a challenge's goal
	Within          string // {bounds}: what the search of a proof allows
	ComesBroken     string // {steps} {promise}
	LeftOut         string
	Real, Out       string
	Time, Fitted    string
	Now             string // the heading above what a reader takes along
	Believed        string // before the belief that the lesson was against
	Next            string // {lesson} {minutes}
	Last            string // where no lesson follows
	ReadOn          string
	Path            string // the name of the links to the lessons before and after
	Before, After   string // {lesson}
	OtherLanguages  string
	WithoutScript   string
}
