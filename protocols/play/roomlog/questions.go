package roomlog

import "slices"

// A Question is one that the teacher has asked. Its number is the count of those before it, with it. Answers are no entries:
// which count follows from where they stand in the log beside Closed.
type Question struct {
	N       int // its entry
	Text    string
	Options []string // once it is revealed, the free answers too
	Free    bool
	Closed  int   // the entry that has closed it; 0: it is open
	Counts  []int // how many chose each option; nil before it is revealed
	Who     []int // the participants who answered

	Answered int // the close or answer entry that names the correct option; 0 if none has

	Fixed  int  // how many of Options the ask entry has
	Named  bool // teachers see who gave which answer; never before PlayingVersion
	Review bool // written answers join Options only when a teacher publishes them; never before PlayingVersion
}

// Questions are all that have been asked; question q is at q−1.
func (r *Room) Questions() []Question { return slices.Clip(r.questions) }

func (r *Room) ask(e *Entry) Void {
	if v := r.options(e); v.Reason != "" {
		return v
	}
	if !r.Legible(e.Text) || len(e.Options) == 0 && !e.Free {
		return void(Malformed, "A poll needs a question of at most %d characters, and options or free-text answers.", QuestionMax)
	}
	if len(r.questions) == QuestionsMax {
		return void(Limit, "This room has reached its limit of %d polls.", QuestionsMax)
	}
	r.questions = append(r.questions, Question{
		N: r.n, Text: e.Text, Options: e.Options, Free: e.Free,
		Fixed: len(e.Options), Named: e.Named && r.playing(), Review: e.Review && e.Free && r.playing(),
	})
	r.referred = 0
	return Void{}
}

func (r *Room) close(e *Entry) Void {
	q, v := r.question(e.Q)
	if v.Reason != "" {
		return v
	}
	if q.Closed != 0 {
		return void(Duplicate, "Poll %d is already closed.", e.Q)
	}
	q.Closed = r.n
	if e.Right != "" {
		q.Answered = r.n
	}
	return Void{}
}

// answer names the correct option of a poll that was closed without one.
func (r *Room) answer(e *Entry) Void {
	q, v := r.question(e.Q)
	switch {
	case v.Reason != "":
		return v
	case q.Closed == 0:
		return void(Stale, "Poll %d is still open.", e.Q)
	case q.Answered != 0:
		return void(Duplicate, "The results of poll %d are already shown.", e.Q)
	case e.Right == "":
		return void(Malformed, "Field \"right\" is missing.")
	}
	q.Answered = r.n
	return Void{}
}

// reveal tells how the room has answered a question that is closed.
func (r *Room) reveal(e *Entry) Void {
	q, v := r.question(e.Q)
	if v.Reason != "" {
		return v
	}
	all := q.Options
	if q.Free && !q.Review {
		if v := r.options(e); v.Reason != "" {
			return v
		}
		all = e.Options
	}
	switch {
	case q.Closed == 0:
		return void(Stale, "Poll %d is still open.", e.Q)
	case q.Counts != nil:
		return void(Duplicate, "The results of poll %d are already shown.", e.Q)
	case len(e.Counts) != len(all) || slices.ContainsFunc(e.Counts, func(n int) bool { return n < 0 }):
		return void(Malformed, "Field \"counts\" must have one count per option.")
	}
	q.Options, q.Counts, q.Who = all, append([]int{}, e.Counts...), e.Who // not nil when nobody has answered
	return Void{}
}

// publish adds written answers to a counted poll's results. It skips those that are already there.
func (r *Room) publish(e *Entry) Void {
	q, v := r.question(e.Q)
	switch {
	case v.Reason != "":
		return v
	case !q.Review:
		return void(Malformed, "Poll %d has no written answers to review.", e.Q)
	case q.Counts == nil:
		return void(Stale, "Poll %d is still open.", e.Q)
	case len(e.Counts) != len(e.Options):
		return void(Malformed, "Field \"counts\" must have one count per option.")
	}
	options, counts, left := slices.Clip(q.Options), slices.Clip(q.Counts), len(q.Who)
	for _, n := range counts {
		left -= n
	}
	for i, text := range e.Options {
		switch n := e.Counts[i]; {
		case slices.Contains(options, text):
		case !r.Legible(text) || n < 1 || n > left:
			return void(Malformed, "Option %d is not a written answer to this poll.", i+1)
		default:
			options, counts, left = append(options, text), append(counts, n), left-n
		}
	}
	q.Options, q.Counts = options, counts
	return Void{}
}

func (r *Room) question(q int) (*Question, Void) {
	if q < 1 || q > len(r.questions) {
		return nil, void(Malformed, "Poll %d does not exist.", q)
	}
	return &r.questions[q-1], Void{}
}

func (r *Room) options(e *Entry) Void {
	if len(e.Options) > OptionsMax {
		return void(Limit, "A poll can have at most %d options.", OptionsMax)
	}
	if i := slices.IndexFunc(e.Options, func(o string) bool { return !r.Legible(o) }); i >= 0 {
		return void(Malformed, "Option %d must have 1 to %d visible characters.", i+1, QuestionMax)
	}
	return Void{}
}
