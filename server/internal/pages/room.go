package pages

import (
	"net/url"
	"strings"

	"quorumlab/server/catalog"
)

// Door is the way into a room: a code and a nickname, or the nickname alone where the address has the code. The room itself
// then takes its place.
type Door struct {
	Frame
	Code   string // "KHD472M"; "" while nobody has said one
	Typed  string // what somebody typed that is no code
	Screen bool   // it is for all to look at: a projector, which may do nothing
	Ways   []Way  // how others come in, the likeliest first; none where only this machine can ask
}

// A Way is how a phone comes to a room.
type Way struct {
	Host    string // as one types it: "192.168.178.21:8080"
	Address string // of the room
	Picture string // the address of its QR picture
	Near    bool   // only phones in the same network find it
}

// Groups is a code as people read it: in two groups.
func Groups(code string) string {
	if len(code) < 4 {
		return code
	}
	return code[:3] + " " + code[3:]
}

// spelled is a code as one says it: a word a letter, the two groups apart.
func (w *DoorWords) spelled(code string) string {
	var groups []string
	for _, group := range strings.Fields(Groups(code)) {
		var words []string
		for _, letter := range group {
			words = append(words, w.Letters[string(letter)])
		}
		groups = append(groups, strings.Join(words, " "))
	}
	return strings.Join(groups, " · ")
}

// TeachLesson is a class on one lesson.
type TeachLesson struct {
	Frame
	Of    catalog.Lesson
	Plan  []Stage
	Parts []catalog.Part // where there are others
	Ready string         // the plan as JSON, for "Start class"; "" if it is empty
}

// A Stage is a part of a class.
type Stage struct {
	From, To int // minutes
	Heading  string
	Lesson   string   // its id; "" for none
	Part     string   // of the lesson's page, where the class looks at it there: "fig-curtain"
	Name     string   // of the lesson
	Opens    string   // the scenario to open a room with; "" where the last one goes on
	At       string   // the moment at which; "" for the beginning
	Until    string   // the moment at which the run has answered; "" where it goes on
	Plan     string   // the ?plan= of its link: the lesson whose plan it is, or "class" for the 90-minute plan
	View     []string // what is shown of the run besides: panels that are read off it, and Curtain
	Class    string   // what the class does
	Ask      Question
	Why, See string // why the right option is right and, where a curtain hides it, the moment that shows it
	Goal     string // of what everyone tries, as an expect line has it
	Presses  []string
	Roles    string // the protocol whose nodes the class plays at tables; "" for none

	Branch    string          // of the scenario; "" for main
	Challenge *StageChallenge // what everyone tries, if anything
	Held      bool            // its lesson holds its answers, so it has none
}

// A StageChallenge is the members of a room's challenge entry, as package roomlog describes them.
type StageChallenge struct {
	Text     string   `json:"text"`
	Limits   []string `json:"options,omitempty"`
	Controls []string `json:"view,omitempty"`

	// Without these, the class tries to reach the stage's Goal with one crash.
	Scenario string   `json:"scenario,omitempty"`
	Rules    []string `json:"rules,omitempty"`
}

// Curtain in a stage's View: nobody sees what was done to the cluster before the question is answered.
const Curtain = "curtain"

// A Question is what the teacher asks the room. Without options these are the nodes.
type Question struct {
	Text    string
	Options []string
	Right   int // which option, from 1; 0 where only the run, or chance, can say

	// Whys explains each option, for the students who chose it. It may be empty.
	Whys []string
}

// run is where a stage begins.
func (s *Stage) run() string {
	asks := url.Values{}
	for name, value := range map[string]string{"at": s.At, "plan": s.Plan} {
		if value != "" {
			asks.Set(name, value)
		}
	}
	if len(asks) == 0 {
		return "/play/" + s.Opens
	}
	return "/play/" + s.Opens + "?" + asks.Encode()
}

// Page is that of a stage's lesson, at what the class looks at.
func (s *Stage) Page() string {
	if s.Part != "" {
		return "/lessons/" + s.Lesson + "#" + s.Part
	}
	return "/lessons/" + s.Lesson
}
