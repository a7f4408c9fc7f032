// Code generated from wasm/internal/schema by make generate. DO NOT EDIT.

package schema

// ServeDesign returns the service that h implements.
func ServeDesign(h DesignRequests) Service {
	verbs := []string{
		"breaks",
		"describe",
		"edit",
		"exercise",
		"verdict",
	}
	return Service{verbs, func(r *Request) (Response, error) {
		switch r.Verb {
		case "breaks":
			return h.Breaks(r)
		case "describe":
			return h.Describe(r)
		case "edit":
			return h.Edit(r)
		case "exercise":
			return h.Exercise(r)
		case "verdict":
			return h.Verdict(r)
		}
		return nil, unknown(r)
	}}
}

// ServeLab returns the service that h implements.
func ServeLab(h LabRequests) Service {
	verbs := []string{
		"grade",
		"stop",
	}
	return Service{verbs, func(r *Request) (Response, error) {
		switch r.Verb {
		case "grade":
			return h.Grade(r)
		case "stop":
			return h.Stop(r)
		}
		return nil, unknown(r)
	}}
}

// ServeModule returns the service that h implements.
func ServeModule(h ModuleRequests) Service {
	verbs := []string{
		"attempt",
		"check",
		"close",
		"declare",
		"join",
		"list",
		"open",
		"others",
		"override",
		"survey",
	}
	return Service{verbs, func(r *Request) (Response, error) {
		switch r.Verb {
		case "attempt":
			return h.Attempt(r)
		case "check":
			return h.Check(r)
		case "close":
			return h.Close(r)
		case "declare":
			return h.Declare(r)
		case "join":
			return h.Join(r)
		case "list":
			return h.List(r)
		case "open":
			return h.Open(r)
		case "others":
			return h.Others(r)
		case "override":
			return h.Override(r)
		case "survey":
			return h.Survey(r)
		}
		return nil, unknown(r)
	}}
}

// ServeRole returns the service that h implements.
func ServeRole(h RoleRequests) Service {
	verbs := []string{
		"roleplay",
		"round",
	}
	return Service{verbs, func(r *Request) (Response, error) {
		switch r.Verb {
		case "roleplay":
			return h.Roleplay(r)
		case "round":
			return h.Round(r)
		}
		return nil, unknown(r)
	}}
}

// ServeRoom returns the service that h implements.
func ServeRoom(h RoomRequests) Service {
	verbs := []string{
		"fold",
		"leave",
		"room",
		"shown",
		"tables",
		"try",
	}
	return Service{verbs, func(r *Request) (Response, error) {
		switch r.Verb {
		case "fold":
			return h.Fold(r)
		case "leave":
			return h.Leave(r)
		case "room":
			return h.Room(r)
		case "shown":
			return h.Shown(r)
		case "tables":
			return h.Tables(r)
		case "try":
			return h.Try(r)
		}
		return nil, unknown(r)
	}}
}

// ServeSearch returns the service that h implements.
func ServeSearch(h SearchRequests) Service {
	verbs := []string{
		"draw",
		"find",
		"future",
		"futures",
		"offer",
		"outcomes",
		"stop",
		"tell",
	}
	return Service{verbs, func(r *Request) (Response, error) {
		switch r.Verb {
		case "draw":
			return h.Draw(r)
		case "find":
			return h.Find(r)
		case "future":
			return h.Future(r)
		case "futures":
			return h.Futures(r)
		case "offer":
			return h.Offer(r)
		case "outcomes":
			return h.Outcomes(r)
		case "stop":
			return h.Stop(r)
		case "tell":
			return h.Tell(r)
		}
		return nil, unknown(r)
	}}
}

// ServeSession returns the service that h implements.
func ServeSession(h SessionRequests) Service {
	verbs := []string{
		"act",
		"branch",
		"challenge",
		"clocks",
		"consistency",
		"context",
		"costs",
		"count",
		"deeds",
		"export",
		"extend",
		"fix",
		"follow",
		"frame",
		"goal",
		"hash",
		"incident",
		"judge",
		"lines",
		"more",
		"name",
		"opening",
		"order",
		"panel",
		"past",
		"prune",
		"replay",
		"sandbox",
		"sights",
		"story",
		"switch",
		"sync",
		"text",
		"until",
		"vary",
		"way",
		"why",
	}
	return Service{verbs, func(r *Request) (Response, error) {
		switch r.Verb {
		case "act":
			return h.Act(r)
		case "branch":
			return h.Branch(r)
		case "challenge":
			return h.Challenge(r)
		case "clocks":
			return h.Clocks(r)
		case "consistency":
			return h.Consistency(r)
		case "context":
			return h.Context(r)
		case "costs":
			return h.Costs(r)
		case "count":
			return h.Count(r)
		case "deeds":
			return h.Deeds(r)
		case "export":
			return h.Export(r)
		case "extend":
			return h.Extend(r)
		case "fix":
			return h.Fix(r)
		case "follow":
			return h.Follow(r)
		case "frame":
			return h.Frame(r)
		case "goal":
			return h.Goal(r)
		case "hash":
			return h.Hash(r)
		case "incident":
			return h.Incident(r)
		case "judge":
			return h.Judge(r)
		case "lines":
			return h.Lines(r)
		case "more":
			return h.More(r)
		case "name":
			return h.Name(r)
		case "opening":
			return h.Opening(r)
		case "order":
			return h.Order(r)
		case "panel":
			return h.Panel(r)
		case "past":
			return h.Past(r)
		case "prune":
			return h.Prune(r)
		case "replay":
			return h.Replay(r)
		case "sandbox":
			return h.Sandbox(r)
		case "sights":
			return h.Sights(r)
		case "story":
			return h.Story(r)
		case "switch":
			return h.Switch(r)
		case "sync":
			return h.Sync(r)
		case "text":
			return h.Text(r)
		case "until":
			return h.Until(r)
		case "vary":
			return h.Vary(r)
		case "way":
			return h.Way(r)
		case "why":
			return h.Why(r)
		}
		return nil, unknown(r)
	}}
}

// ServeSystem returns the service that h implements.
func ServeSystem(h SystemRequests) Service {
	verbs := []string{
		"blame",
		"follow",
		"part",
		"results",
	}
	return Service{verbs, func(r *Request) (Response, error) {
		switch r.Verb {
		case "blame":
			return h.Blame(r)
		case "follow":
			return h.Follow(r)
		case "part":
			return h.Part(r)
		case "results":
			return h.Results(r)
		}
		return nil, unknown(r)
	}}
}

// ServeTrial returns the service that h implements.
func ServeTrial(h TrialRequests) Service {
	verbs := []string{
		"one",
		"part",
		"seeds",
	}
	return Service{verbs, func(r *Request) (Response, error) {
		switch r.Verb {
		case "one":
			return h.One(r)
		case "part":
			return h.Part(r)
		case "seeds":
			return h.Seeds(r)
		}
		return nil, unknown(r)
	}}
}

func (v *ActResult) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"n":`, int64(v.N))
	w.Int(`"by":`, int64(v.By))
	w.Int(`"event":`, int64(v.Event))
	if len(v.Refused) > 0 {
		w.String(`"refused":`, v.Refused)
	}
	w.Close('}')
}

func (v *ActionBudget) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"verb":`, v.Verb)
	w.Int(`"left":`, int64(v.Left))
	w.Int(`"of":`, int64(v.Of))
	w.Close('}')
}

func (v *ActionClass) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.strings(`"verbs":`, v.Verbs)
	w.Close('}')
}

func (v *AppliedIncident) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.Int(`"event":`, int64(v.Event))
	w.Int(`"actions":`, int64(v.Actions))
	w.Close('}')
}

func (v *At) Encode(w *Writer, key string) {
	w.Open(key, '[')
	w.Int("", int64(v.T))
	if v.Place != nil {
		w.Int("", int64((*v.Place)))
	}
	w.Close(']')
}

func (v *AttemptVerdict) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Bool(`"reached":`, v.Reached)
	w.Int(`"event":`, int64(v.Event))
	w.Int(`"t":`, int64(v.T))
	w.Int(`"line":`, int64(v.Line))
	if len(v.Goal) > 0 {
		w.String(`"goal":`, v.Goal)
	}
	if len(v.Got) > 0 {
		w.String(`"got":`, v.Got)
	}
	if len(v.Refused) > 0 {
		w.String(`"refused":`, v.Refused)
	}
	w.Int(`"seed":`, v.Seed)
	w.String(`"text":`, v.Text)
	if len(v.Says) > 0 {
		w.String(`"says":`, v.Says)
	}
	w.Close('}')
}

func (v *BlameList) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"blame":`, '[')
	for i := range v.Blame {
		v.Blame[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *BlameResponse) Encode(w *Writer, key string) {
	switch {
	case v.Unfinished != nil:
		v.Unfinished.Encode(w, key)
	case v.Blame != nil:
		v.Blame.Encode(w, key)
	default:
		w.Raw(key, "null")
	}
}

func (v *BoxBlame) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"box":`, v.Box)
	w.String(`"kind":`, v.Kind)
	w.Int(`"count":`, int64(v.Count))
	w.Close('}')
}

func (v *BranchInfo) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	if v.Fork != nil {
		w.String(`"of":`, v.Fork.Of)
		w.Int(`"event":`, int64(v.Fork.Event))
		w.Int(`"t":`, int64(v.Fork.T))
	}
	w.Close('}')
}

func (v *BranchOrigin) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"title":`, v.Title)
	w.Int(`"n":`, int64(v.N))
	w.Int(`"text":`, int64(v.Text))
	if v.Replaced {
		w.Bool(`"replaced":`, v.Replaced)
	}
	w.Close('}')
}

func (v *BreaksResponse) Encode(w *Writer, key string) {
	switch {
	case v.All != nil:
		v.All.Encode(w, key)
	case v.One != nil:
		v.One.Encode(w, key)
	default:
		w.Raw(key, "null")
	}
}

func (v *CallTotals) Encode(w *Writer, key string) {
	w.Open(key, '[')
	w.String("", v.Client)
	w.Int("", int64(v.Interval))
	w.Int("", int64(v.Made))
	w.Int("", int64(v.Yes))
	w.Int("", int64(v.No))
	w.Int("", int64(v.Unsure))
	w.Close(']')
}

func (v *Card) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"id":`, string(v.ID))
	w.String(`"title":`, v.Title)
	w.String(`"icon":`, v.Icon)
	w.Int(`"tier":`, int64(v.Tier))
	if v.Control {
		w.Bool(`"control":`, v.Control)
	}
	if len(v.Group) > 0 {
		w.String(`"group":`, v.Group)
	}
	if v.Ink != 0 {
		w.Int(`"ink":`, int64(v.Ink))
	}
	if v.Busy != 0 {
		w.Int(`"busy":`, int64(v.Busy))
	}
	if v.Queued != 0 {
		w.Int(`"queued":`, int64(v.Queued))
	}
	if v.Excluded {
		w.Bool(`"excluded":`, v.Excluded)
	}
	if len(v.Note) > 0 {
		w.String(`"note":`, v.Note)
	}
	if len(v.Style) > 0 {
		w.String(`"style":`, string(v.Style))
	}
	if v.Named {
		w.Bool(`"named":`, v.Named)
	}
	if v.Span != 0 {
		w.Int(`"span":`, int64(v.Span))
	}
	if v.Side {
		w.Bool(`"side":`, v.Side)
	}
	if len(v.Sends) > 0 {
		w.strings(`"sends":`, v.Sends)
	}
	if len(v.Receives) > 0 {
		w.strings(`"receives":`, v.Receives)
	}
	if v.Badge != nil {
		v.Badge.Encode(w, `"badge":`)
	}
	if v.Status != nil {
		w.String(`"status":`, (*v.Status))
	}
	if len(v.Shape) > 0 {
		w.String(`"shape":`, string(v.Shape))
	}
	if len(v.Tokens) > 0 {
		w.Open(`"tokens":`, '[')
		for i := range v.Tokens {
			w.Int("", int64(v.Tokens[i]))
		}
		w.Close(']')
	}
	if len(v.Widgets) > 0 {
		w.Open(`"widgets":`, '[')
		for i := range v.Widgets {
			v.Widgets[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Tally) > 0 {
		w.Open(`"tally":`, '[')
		for i := range v.Tally {
			v.Tally[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Parts) > 0 {
		w.Open(`"parts":`, '[')
		for i := range v.Parts {
			v.Parts[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *Cell) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"text":`, v.Text)
	if v.Epoch != nil {
		w.Int(`"epoch":`, (*v.Epoch))
	}
	if v.Mark != nil {
		w.String(`"mark":`, string((*v.Mark)))
	}
	w.Int(`"at":`, int64(v.At))
	w.Close('}')
}

func (v *Challenge) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"from":`, int64(v.From))
	w.Int(`"until":`, int64(v.Until))
	w.strings(`"locked":`, v.Locked)
	w.Int(`"did":`, int64(v.Did))
	if v.Actions != nil {
		w.Int(`"actions":`, int64((*v.Actions)))
	}
	w.Open(`"left":`, '[')
	for i := range v.Left {
		v.Left[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"with":`, '[')
	for i := range v.With {
		v.With[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"goals":`, '[')
	for i := range v.Goals {
		v.Goals[i].Encode(w, "")
	}
	w.Close(']')
	if v.Reached != 0 {
		w.Int(`"reached":`, int64(v.Reached))
	}
	w.Close('}')
}

func (v *Chapter) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"event":`, int64(v.Event))
	w.Int(`"t":`, int64(v.T))
	w.String(`"title":`, v.Title)
	if len(v.Icon) > 0 {
		w.String(`"icon":`, v.Icon)
	}
	if len(v.Caption) > 0 {
		w.String(`"caption":`, v.Caption)
	}
	if len(v.Question) > 0 {
		w.String(`"question":`, v.Question)
	}
	if len(v.Verdict) > 0 {
		w.String(`"verdict":`, string(v.Verdict))
	}
	if v.Harm != nil {
		v.Harm.Encode(w, `"harm":`)
	}
	w.Close('}')
}

func (v *ChapterHarm) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"text":`, v.Text)
	w.Int(`"event":`, int64(v.Event))
	w.Close('}')
}

func (v *Chip) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"text":`, v.Text)
	if len(v.Note) > 0 {
		w.String(`"note":`, v.Note)
	}
	if len(v.Icon) > 0 {
		w.String(`"icon":`, v.Icon)
	}
	if len(v.Style) > 0 {
		w.String(`"style":`, string(v.Style))
	}
	if len(v.Mark) > 0 {
		w.String(`"mark":`, string(v.Mark))
	}
	if v.Epoch != 0 {
		w.Int(`"epoch":`, v.Epoch)
	}
	if v.At != 0 {
		w.Int(`"at":`, int64(v.At))
	}
	w.Close('}')
}

func (v *ClocksResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.strings(`"nodes":`, v.Nodes)
	w.Open(`"clocks":`, '[')
	for i := range v.Clocks {
		v.Clocks[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *CommandDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"role":`, v.Role)
	w.String(`"letter":`, v.Letter)
	if v.Does != nil {
		w.String(`"does":`, (*v.Does))
	}
	w.Open(`"fields":`, '[')
	for i := range v.Fields {
		v.Fields[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *ComparedIncident) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"label":`, v.Label)
	w.String(`"protocol":`, v.Protocol)
	w.String(`"incident":`, v.Incident)
	w.Close('}')
}

func (v *Comparison) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"title":`, v.Title)
	w.Open(`"others":`, '[')
	for i := range v.Others {
		v.Others[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *ConsistencyResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.Judging {
		w.Bool(`"judging":`, v.Judging)
	}
	if len(v.Models) > 0 {
		w.Open(`"models":`, '[')
		for i := range v.Models {
			v.Models[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *ConsoleLine) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if len(v.Prompt) > 0 {
		w.String(`"prompt":`, v.Prompt)
	}
	w.String(`"text":`, v.Text)
	if v.Error {
		w.Bool(`"error":`, v.Error)
	}
	w.Close('}')
}

func (v *ContextResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if len(v.Traceparent) > 0 {
		w.String(`"traceparent":`, v.Traceparent)
	}
	w.Close('}')
}

func (v *Costs) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"messages":`, int64(v.Messages))
	w.Int(`"bytes":`, v.Bytes)
	w.Int(`"asked":`, int64(v.Asked))
	w.Int(`"answered":`, int64(v.Answered))
	w.Int(`"refused":`, int64(v.Refused))
	w.Int(`"median":`, int64(v.Median))
	w.Int(`"longest":`, int64(v.Longest))
	if v.Locked != nil {
		w.Int(`"locked":`, int64((*v.Locked)))
	}
	if v.Exposed != nil {
		w.Int(`"exposed":`, int64((*v.Exposed)))
	}
	if v.Leaderless != nil {
		w.Int(`"leaderless":`, int64((*v.Leaderless)))
	}
	w.Close('}')
}

func (v *CostsResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	v.Costs.Encode(w, `"costs":`)
	w.Close('}')
}

func (v *CountResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"count":`, int64(v.Count))
	w.Close('}')
}

func (v *Counter) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"value":`, v.Value)
	if len(v.Note) > 0 {
		w.String(`"note":`, v.Note)
	}
	if len(v.Verdict) > 0 {
		w.String(`"verdict":`, string(v.Verdict))
	}
	if v.Since != nil {
		w.Int(`"since":`, int64((*v.Since)))
	}
	w.Close('}')
}

func (v *Counterexample) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"scenario":`, v.Scenario)
	w.String(`"fork":`, v.Fork)
	w.String(`"rest":`, v.Rest)
	w.Open(`"steps":`, '[')
	for i := range v.Steps {
		v.Steps[i].Encode(w, "")
	}
	w.Close(']')
	w.Bool(`"natural":`, v.Natural)
	if len(v.Start) > 0 {
		w.String(`"start":`, v.Start)
	}
	w.Close('}')
}

func (v *CounterexampleStep) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"event":`, int64(v.Event))
	w.Int(`"t":`, int64(v.T))
	w.String(`"node":`, v.Node)
	w.String(`"says":`, v.Says)
	w.Close('}')
}

func (v *Deal) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"protocol":`, v.Protocol)
	w.Int(`"round":`, int64(v.Round))
	w.Int(`"seed":`, v.Seed)
	w.Open(`"players":`, '[')
	for i := range v.Players {
		v.Players[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"answers":`, '[')
	for i := range v.Answers {
		v.Answers[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *DealAnswer) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"q":`, int64(v.Q))
	w.String(`"option":`, v.Option)
	w.Close('}')
}

func (v *DealPlayer) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"seat":`, int64(v.Seat))
	w.Int(`"after":`, int64(v.After))
	w.Close('}')
}

func (v *Debrief) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"verdict":`, v.Verdict)
	w.String(`"label":`, v.Label)
	w.String(`"title":`, v.Title)
	w.String(`"text":`, v.Text)
	w.Open(`"violations":`, '[')
	for i := range v.Violations {
		v.Violations[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"nodes":`, '[')
	for i := range v.Nodes {
		v.Nodes[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"steps":`, '[')
	for i := range v.Steps {
		v.Steps[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"lessons":`, '[')
	for i := range v.Lessons {
		v.Lessons[i].Encode(w, "")
	}
	w.Close(']')
	w.Int(`"rewind":`, int64(v.Rewind))
	w.String(`"scenario":`, v.Scenario)
	w.Close('}')
}

func (v *DebriefLesson) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"kind":`, v.Kind)
	w.Int(`"seat":`, int64(v.Seat))
	w.String(`"lead":`, v.Lead)
	w.String(`"text":`, v.Text)
	w.Close('}')
}

func (v *DebriefStep) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"at":`, int64(v.At))
	w.String(`"lead":`, v.Lead)
	w.String(`"text":`, v.Text)
	w.String(`"kind":`, v.Kind)
	w.Int(`"seat":`, int64(v.Seat))
	if v.Responds {
		w.Bool(`"responds":`, v.Responds)
	}
	w.Close('}')
}

func (v *DebriefViolation) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"text":`, v.Text)
	w.Close('}')
}

func (v *DecisionDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"help":`, v.Help)
	w.strings(`"options":`, v.Options)
	w.Close('}')
}

func (v *Decl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"title":`, v.Title)
	w.String(`"about":`, v.About)
	w.String(`"layout":`, string(v.Layout))
	if v.Seconds {
		w.Bool(`"seconds":`, v.Seconds)
	}
	if v.Minutes {
		w.Bool(`"minutes":`, v.Minutes)
	}
	w.String(`"epoch":`, v.Epoch)
	if v.Masses {
		w.Bool(`"masses":`, v.Masses)
	}
	if v.Outcomes {
		w.Bool(`"outcomes":`, v.Outcomes)
	}
	if v.Model {
		w.Bool(`"model":`, v.Model)
	}
	if v.Keyed {
		w.Bool(`"keyed":`, v.Keyed)
	}
	w.Open(`"roles":`, '[')
	for i := range v.Roles {
		v.Roles[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"statuses":`, '[')
	for i := range v.Statuses {
		v.Statuses[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"kinds":`, '[')
	for i := range v.Kinds {
		v.Kinds[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"params":`, '[')
	for i := range v.Params {
		v.Params[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"mistakes":`, '[')
	for i := range v.Mistakes {
		v.Mistakes[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"world":`, '[')
	for i := range v.World {
		v.World[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"commands":`, '[')
	for i := range v.Commands {
		v.Commands[i].Encode(w, "")
	}
	w.Close(']')
	if len(v.Decisions) > 0 {
		w.Open(`"decisions":`, '[')
		for i := range v.Decisions {
			v.Decisions[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Open(`"goals":`, '[')
	for i := range v.Goals {
		v.Goals[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"panels":`, '[')
	for i := range v.Panels {
		v.Panels[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"spans":`, '[')
	for i := range v.Spans {
		v.Spans[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"invariants":`, '[')
	for i := range v.Invariants {
		v.Invariants[i].Encode(w, "")
	}
	w.Close(']')
	w.String(`"assumes":`, v.Assumes)
	if v.Sandbox != nil {
		v.Sandbox.Encode(w, `"sandbox":`)
	}
	if v.Recording != nil {
		v.Recording.Encode(w, `"recording":`)
	}
	w.Close('}')
}

func (v *DeclareResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	v.Decl.Encode(w, `"decl":`)
	w.Close('}')
}

func (v *Deeds) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"from":`, int64(v.From))
	v.At.Encode(w, `"at":`)
	w.Int(`"upto":`, int64(v.Upto))
	w.strings(`"acts":`, v.Acts)
	w.Close('}')
}

func (v *DesignBreach) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"part":`, v.Part)
	w.Bool(`"loses":`, v.Loses)
	w.Close('}')
}

func (v *DesignBreak) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"box":`, v.Box)
	w.String(`"title":`, v.Title)
	if v.Moments != 0 {
		w.Int(`"moments":`, int64(v.Moments))
	}
	w.Close('}')
}

func (v *DesignBreaks) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"breaks":`, '[')
	for i := range v.Breaks {
		v.Breaks[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *DesignComponent) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"role":`, v.Role)
	w.String(`"title":`, v.Title)
	w.String(`"engine":`, v.Engine)
	w.String(`"help":`, v.Help)
	w.Int(`"line":`, int64(v.Line))
	w.strings(`"machines":`, v.Machines)
	w.Open(`"settings":`, '[')
	for i := range v.Settings {
		v.Settings[i].Encode(w, "")
	}
	w.Close(']')
	w.String(`"remove":`, v.Remove)
	w.String(`"summary":`, v.Summary)
	if v.Position == nil {
		w.Raw(`"position":`, "null")
	} else {
		v.Position.Encode(w, `"position":`)
	}
	w.Open(`"handlers":`, '[')
	for i := range v.Handlers {
		v.Handlers[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"placement":`, '[')
	for i := range v.Placement {
		v.Placement[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"faults":`, '[')
	for i := range v.Faults {
		v.Faults[i].Encode(w, "")
	}
	w.Close(']')
	w.String(`"rename":`, v.Rename)
	w.String(`"addRoute":`, v.AddRoute)
	w.Close('}')
}

func (v *DesignConnection) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"from":`, v.From)
	w.String(`"to":`, v.To)
	w.String(`"title":`, v.Title)
	w.Int(`"line":`, int64(v.Line))
	w.Open(`"settings":`, '[')
	for i := range v.Settings {
		v.Settings[i].Encode(w, "")
	}
	w.Close(']')
	w.String(`"remove":`, v.Remove)
	w.strings(`"also":`, v.Also)
	w.String(`"id":`, v.ID)
	w.String(`"via":`, v.Via)
	w.String(`"handler":`, v.Handler)
	w.String(`"label":`, v.Label)
	w.String(`"detail":`, v.Detail)
	w.Int(`"order":`, int64(v.Order))
	w.Close('}')
}

func (v *DesignDescription) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"components":`, '[')
	for i := range v.Components {
		v.Components[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"connections":`, '[')
	for i := range v.Connections {
		v.Connections[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"offers":`, '[')
	for i := range v.Offers {
		v.Offers[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"loads":`, '[')
	for i := range v.Loads {
		v.Loads[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"incidents":`, '[')
	for i := range v.Incidents {
		v.Incidents[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"targets":`, '[')
	for i := range v.Targets {
		v.Targets[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"regions":`, '[')
	for i := range v.Regions {
		v.Regions[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"notes":`, '[')
	for i := range v.Notes {
		v.Notes[i].Encode(w, "")
	}
	w.Close(']')
	w.String(`"title":`, v.Title)
	w.String(`"run":`, v.Run)
	w.Int(`"end":`, int64(v.End))
	w.Bool(`"audited":`, v.Audited)
	v.Next.Encode(w, `"next":`)
	w.Close('}')
}

func (v *DesignExpectation) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"line":`, int64(v.Line))
	w.String(`"text":`, v.Text)
	w.Bool(`"met":`, v.Met)
	w.String(`"got":`, v.Got)
	w.Bool(`"unmeasured":`, v.Unmeasured)
	w.Close('}')
}

func (v *DesignFault) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"kind":`, v.Kind)
	w.String(`"title":`, v.Title)
	w.String(`"help":`, v.Help)
	w.Bool(`"whole":`, v.Whole)
	w.String(`"gesture":`, v.Gesture)
	w.Close('}')
}

func (v *DesignHandler) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"title":`, v.Title)
	w.Open(`"settings":`, '[')
	for i := range v.Settings {
		v.Settings[i].Encode(w, "")
	}
	w.Close(']')
	w.String(`"remove":`, v.Remove)
	w.Open(`"statements":`, '[')
	for i := range v.Statements {
		v.Statements[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *DesignIncident) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"title":`, v.Title)
	w.String(`"machine":`, v.Machine)
	w.String(`"remove":`, v.Remove)
	w.Int(`"line":`, int64(v.Line))
	w.String(`"label":`, v.Label)
	w.String(`"box":`, v.Box)
	w.Int(`"start":`, int64(v.Start))
	w.Int(`"end":`, int64(v.End))
	w.String(`"move":`, v.Move)
	w.Close('}')
}

func (v *DesignLoad) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"visitors":`, v.Visitors)
	w.String(`"route":`, v.Route)
	w.String(`"title":`, v.Title)
	w.Open(`"settings":`, '[')
	for i := range v.Settings {
		v.Settings[i].Encode(w, "")
	}
	w.Close(']')
	w.Int(`"start":`, int64(v.Start))
	w.Int(`"end":`, int64(v.End))
	w.Int(`"rate":`, int64(v.Rate))
	w.Close('}')
}

func (v *DesignNote) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"text":`, v.Text)
	if v.Position == nil {
		w.Raw(`"position":`, "null")
	} else {
		v.Position.Encode(w, `"position":`)
	}
	w.String(`"rewrite":`, v.Rewrite)
	w.String(`"remove":`, v.Remove)
	w.Close('}')
}

func (v *DesignOffer) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"from":`, v.From)
	w.String(`"to":`, v.To)
	w.String(`"title":`, v.Title)
	w.String(`"help":`, v.Help)
	w.String(`"gesture":`, v.Gesture)
	w.String(`"handler":`, v.Handler)
	w.Close('}')
}

func (v *DesignPoint) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"x":`, int64(v.X))
	w.Int(`"y":`, int64(v.Y))
	w.Close('}')
}

func (v *DesignRegion) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.strings(`"machines":`, v.Machines)
	w.Close('}')
}

func (v *DesignSetting) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"help":`, v.Help)
	w.String(`"value":`, v.Value)
	w.String(`"default":`, v.Default)
	w.String(`"type":`, v.Type)
	w.String(`"min":`, v.Min)
	w.String(`"max":`, v.Max)
	w.strings(`"choices":`, v.Choices)
	w.Bool(`"main":`, v.Main)
	w.Bool(`"bug":`, v.Bug)
	w.String(`"initial":`, v.Initial)
	w.String(`"gesture":`, v.Gesture)
	w.Close('}')
}

func (v *DesignStatement) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"line":`, int64(v.Line))
	w.Int(`"depth":`, int64(v.Depth))
	w.String(`"text":`, v.Text)
	w.String(`"up":`, v.Up)
	w.String(`"down":`, v.Down)
	w.String(`"remove":`, v.Remove)
	w.Close('}')
}

func (v *DesignStep) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"text":`, v.Text)
	w.String(`"label":`, v.Label)
	w.String(`"gesture":`, v.Gesture)
	w.String(`"box":`, v.Box)
	w.Bool(`"optional":`, v.Optional)
	w.Close('}')
}

func (v *DesignTarget) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"line":`, int64(v.Line))
	w.String(`"goal":`, v.Goal)
	w.String(`"title":`, v.Title)
	if v.Bound == nil {
		w.Raw(`"bound":`, "null")
	} else {
		v.Bound.Encode(w, `"bound":`)
	}
	w.Close('}')
}

func (v *DesignVerdict) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"confirmed":`, int64(v.SystemTotals.Confirmed))
	w.Int(`"open":`, int64(v.SystemTotals.Open))
	w.Int(`"p50":`, int64(v.SystemTotals.P50))
	w.Int(`"p99":`, int64(v.SystemTotals.P99))
	w.Int(`"cost":`, int64(v.SystemTotals.Cost))
	w.Open(`"counts":`, '[')
	for i := range v.SystemTotals.Counts {
		v.SystemTotals.Counts[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"availability":`, '[')
	for i := range v.SystemTotals.Availability {
		v.SystemTotals.Availability[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"outages":`, '[')
	for i := range v.SystemTotals.Outages {
		v.SystemTotals.Outages[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"expectations":`, '[')
	for i := range v.Expectations {
		v.Expectations[i].Encode(w, "")
	}
	w.Close(']')
	w.String(`"stopped":`, v.Stopped)
	w.strings(`"lapses":`, v.Lapses)
	w.Int(`"charged":`, int64(v.Charged))
	w.Int(`"refunded":`, int64(v.Refunded))
	w.String(`"backlog":`, v.Backlog)
	w.Open(`"routes":`, '[')
	for i := range v.Routes {
		v.Routes[i].Encode(w, "")
	}
	w.Close(']')
	v.Chart.Encode(w, `"chart":`)
	w.Bool(`"undecided":`, v.Undecided)
	w.strings(`"unaudited":`, v.Unaudited)
	w.Open(`"breaches":`, '[')
	for i := range v.Breaches {
		v.Breaches[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *DroppedLine) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"line":`, v.Line)
	w.String(`"why":`, v.Why)
	w.Close('}')
}

func (v *EditedDesign) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"text":`, v.Text)
	w.String(`"added":`, v.Added)
	w.Close('}')
}

func (v *Empty) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Close('}')
}

func (v *Ending) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"reason":`, string(v.Reason))
	if len(v.Name) > 0 {
		w.String(`"name":`, v.Name)
	}
	w.String(`"text":`, v.Text)
	w.Int(`"event":`, int64(v.Event))
	w.Close('}')
}

func (v *EntryOutcome) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"n":`, int64(v.N))
	w.Int(`"by":`, int64(v.By))
	w.Int(`"k":`, v.K)
	w.String(`"is":`, v.Is)
	w.Int(`"b":`, int64(v.Branch))
	v.At.Encode(w, `"at":`)
	if v.Voided != nil {
		w.String(`"void":`, v.Voided.Void)
		w.String(`"say":`, v.Voided.Say)
	}
	w.Close('}')
}

func (v *Estimate) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"value":`, v.Value)
	w.Int(`"low":`, v.Low)
	w.Int(`"high":`, v.High)
	w.Bool(`"near":`, v.Near)
	w.Close('}')
}

func (v *EventClock) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"k":`, int64(v.K))
	w.Int(`"lamport":`, int64(v.Lamport))
	w.Open(`"vector":`, '[')
	for i := range v.Vector {
		w.Int("", int64(v.Vector[i]))
	}
	w.Close(']')
	w.Close('}')
}

func (v *EventViolation) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"text":`, v.Text)
	if len(v.Stack) > 0 {
		w.String(`"stack":`, v.Stack)
	}
	if v.Line != 0 {
		w.Int(`"line":`, int64(v.Line))
	}
	w.Close('}')
}

func (v *ExampleTrial) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.Seed != nil {
		w.Int(`"seed":`, int64((*v.Seed)))
	}
	if len(v.Scenario) > 0 {
		w.String(`"scenario":`, v.Scenario)
	}
	w.Close('}')
}

func (v *ExecutedLine) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"line":`, int64(v.Line))
	w.String(`"effect":`, v.Effect)
	w.Close('}')
}

func (v *Exercise) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"title":`, v.Title)
	w.strings(`"brief":`, v.Brief)
	w.strings(`"hints":`, v.Hints)
	w.strings(`"discussion":`, v.Discussion)
	w.Open(`"targets":`, '[')
	for i := range v.Targets {
		v.Targets[i].Encode(w, "")
	}
	w.Close(']')
	w.String(`"start":`, v.Start)
	w.String(`"reference":`, v.Reference)
	w.Close('}')
}

func (v *ExerciseFigure) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"target":`, int64(v.Target))
	w.String(`"got":`, v.Got)
	w.Bool(`"met":`, v.Met)
	w.Int(`"margin":`, v.Margin)
	w.Close('}')
}

func (v *ExerciseResponse) Encode(w *Writer, key string) {
	switch {
	case v.Exercise != nil:
		v.Exercise.Encode(w, key)
	case v.Runs != nil:
		v.Runs.Encode(w, key)
	case v.Result != nil:
		v.Result.Encode(w, key)
	default:
		w.Raw(key, "null")
	}
}

func (v *ExerciseResult) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Bool(`"passed":`, v.Passed)
	w.String(`"stopped":`, v.Stopped)
	w.strings(`"causes":`, v.Causes)
	w.String(`"text":`, v.Text)
	w.Open(`"figures":`, '[')
	for i := range v.Figures {
		v.Figures[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *ExerciseRuns) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.strings(`"runs":`, v.Runs)
	w.strings(`"notes":`, v.Notes)
	w.Close('}')
}

func (v *ExerciseTarget) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"title":`, v.Title)
	w.String(`"bound":`, v.Bound)
	w.Close('}')
}

func (v *Expectation) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"line":`, int64(v.Line))
	w.String(`"text":`, v.Text)
	w.Bool(`"ok":`, v.OK)
	if v.Unjudged {
		w.Bool(`"unjudged":`, v.Unjudged)
	}
	w.String(`"got":`, v.Got)
	w.Int(`"event":`, int64(v.Event))
	w.Close('}')
}

func (v *ExperimentSample) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"sum":`, v.Sum)
	w.Int(`"trials":`, int64(v.Trials))
	w.Int(`"cut":`, int64(v.Cut))
	w.Open(`"measures":`, '[')
	for i := range v.Measures {
		v.Measures[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *Exported) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.source(`"text":`, v.Text)
	w.Int(`"from":`, int64(v.From))
	w.Int(`"to":`, int64(v.To))
	w.Int(`"events":`, int64(v.Events))
	w.Int(`"of":`, int64(v.Of))
	if len(v.Limit) > 0 {
		w.String(`"limit":`, v.Limit)
	}
	if len(v.Warning) > 0 {
		w.String(`"warning":`, v.Warning)
	}
	w.Close('}')
}

func (v *FailedSeed) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"seed":`, int64(v.Seed))
	v.Verdict.Encode(w, `"verdict":`)
	w.String(`"scenario":`, v.Scenario)
	w.Close('}')
}

func (v *Failure) Encode(w *Writer, key string) {
	w.Open(key, '{')
	v.Error.Encode(w, `"error":`)
	w.Close('}')
}

func (v *FaultBudget) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.Int(`"usual":`, int64(v.Usual))
	w.Int(`"suggested":`, int64(v.Suggested))
	w.Bool(`"never":`, v.Never)
	w.Close('}')
}

func (v *Field) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"type":`, v.Type)
	w.String(`"value":`, v.Value)
	if len(v.Help) > 0 {
		w.String(`"help":`, v.Help)
	}
	if len(v.Min) > 0 {
		w.String(`"min":`, v.Min)
	}
	if len(v.Max) > 0 {
		w.String(`"max":`, v.Max)
	}
	if len(v.Mistake) > 0 {
		w.String(`"mistake":`, v.Mistake)
	}
	if len(v.Alias) > 0 {
		w.String(`"alias":`, v.Alias)
	}
	if len(v.Values) > 0 {
		w.String(`"values":`, v.Values)
	}
	if len(v.OneOf) > 0 {
		w.strings(`"oneof":`, v.OneOf)
	}
	if v.Arg {
		w.Bool(`"arg":`, v.Arg)
	}
	if v.Required {
		w.Bool(`"required":`, v.Required)
	}
	if v.Optional {
		w.Bool(`"optional":`, v.Optional)
	}
	w.Close('}')
}

func (v *Fix) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"settings":`, v.Settings)
	w.String(`"label":`, v.Label)
	w.Close('}')
}

func (v *FixResult) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if len(v.Says) > 0 {
		w.String(`"says":`, v.Says)
	}
	if v.Fix != nil {
		v.Fix.Encode(w, `"fix":`)
	}
	w.Close('}')
}

func (v *FixSearch) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.More {
		w.Bool(`"more":`, v.More)
	}
	if len(v.FixResult.Says) > 0 {
		w.String(`"says":`, v.FixResult.Says)
	}
	if v.FixResult.Fix != nil {
		v.FixResult.Fix.Encode(w, `"fix":`)
	}
	w.Close('}')
}

func (v *Flow) Encode(w *Writer, key string) {
	w.Open(key, '[')
	w.String("", v.From)
	w.String("", v.To)
	w.String("", v.Kind)
	w.String("", string(v.Intent))
	w.Int("", int64(v.Many))
	w.Int("", int64(v.Lost))
	w.Close(']')
}

func (v *FoldResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"outcomes":`, '[')
	for i := range v.Outcomes {
		v.Outcomes[i].Encode(w, "")
	}
	w.Close(']')
	v.Room.Encode(w, `"room":`)
	w.Close('}')
}

func (v *FollowResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	v.Follow.Encode(w, `"follow":`)
	w.Close('}')
}

func (v *Fork) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"of":`, v.Of)
	w.Int(`"event":`, int64(v.Event))
	w.Int(`"t":`, int64(v.T))
	w.Close('}')
}

func (v *Frame) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"event":`, int64(v.Event))
	w.Int(`"t":`, int64(v.T))
	w.String(`"at":`, v.At)
	w.String(`"hash":`, v.Hash)
	w.Open(`"nodes":`, '[')
	for i := range v.Nodes {
		v.Nodes[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"links":`, '[')
	for i := range v.Links {
		v.Links[i].Encode(w, "")
	}
	w.Close(']')
	if v.Regions != nil {
		w.Open(`"regions":`, '[')
		for i := range v.Regions {
			v.Regions[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Open(`"wire":`, '[')
	for i := range v.Wire {
		v.Wire[i].Encode(w, "")
	}
	w.Close(']')
	w.strings(`"rules":`, v.Rules)
	if v.Challenge != nil {
		v.Challenge.Encode(w, `"challenge":`)
	}
	w.Open(`"panels":`, '[')
	for i := range v.Panels {
		v.Panels[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"invariants":`, '[')
	for i := range v.Invariants {
		v.Invariants[i].Encode(w, "")
	}
	w.Close(']')
	if v.Measured != nil {
		v.Measured.Encode(w, `"measured":`)
	}
	v.Score.Encode(w, `"score":`)
	if len(v.Counters) > 0 {
		w.Open(`"counters":`, '[')
		for i := range v.Counters {
			v.Counters[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Open(`"harm":`, '[')
	for i := range v.Harm {
		v.Harm[i].Encode(w, "")
	}
	w.Close(']')
	if len(v.Boxes) > 0 {
		w.Open(`"boxes":`, '[')
		for i := range v.Boxes {
			v.Boxes[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Stage != nil {
		v.Stage.Encode(w, `"stage":`)
	}
	if len(v.Names) > 0 {
		w.dictionary(`"names":`, v.Names)
	}
	if v.Judging {
		w.Bool(`"judging":`, v.Judging)
	}
	w.Open(`"ops":`, '[')
	for i := range v.Ops {
		v.Ops[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *FrameResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	v.Frame.Encode(w, `"frame":`)
	w.Close('}')
}

func (v *Future) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"rest":`, v.Rest)
	w.String(`"from":`, v.From)
	w.Close('}')
}

func (v *Futures) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"bad":`, int64(v.Bad))
	w.Int(`"cut":`, int64(v.Cut))
	w.Int(`"n":`, int64(v.N))
	w.Int(`"good":`, int64(v.Good))
	w.Int(`"broken":`, int64(v.Broken))
	w.Close('}')
}

func (v *GoalDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"help":`, v.Help)
	if len(v.Label) > 0 {
		w.String(`"label":`, v.Label)
	}
	if v.Measure {
		w.Bool(`"measure":`, v.Measure)
	}
	w.Open(`"fields":`, '[')
	for i := range v.Fields {
		v.Fields[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *GoalPending) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"of":`, int64(v.Of))
	w.Int(`"clear":`, int64(v.Clear))
	w.Bool(`"more":`, v.More)
	w.Close('}')
}

func (v *GoalReached) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"of":`, int64(v.Of))
	w.Int(`"upto":`, int64(v.Upto))
	v.At.Encode(w, `"at":`)
	w.Int(`"event":`, int64(v.Event))
	w.Close('}')
}

func (v *GoalResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.Goal == nil {
		w.Raw(`"goal":`, "null")
	} else {
		v.Goal.Encode(w, `"goal":`)
	}
	w.Close('}')
}

func (v *GoalSearch) Encode(w *Writer, key string) {
	switch {
	case v.Reached != nil:
		v.Reached.Encode(w, key)
	case v.Pending != nil:
		v.Pending.Encode(w, key)
	default:
		w.Raw(key, "null")
	}
}

func (v *GoalState) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"line":`, int64(v.Line))
	w.String(`"text":`, v.Text)
	w.Bool(`"ok":`, v.OK)
	w.String(`"got":`, v.Got)
	w.String(`"near":`, v.Near)
	w.String(`"met":`, v.Met)
	w.Close('}')
}

func (v *Grant) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"can":`, int64(v.Can))
	w.strings(`"lock":`, v.Lock)
	w.Close('}')
}

func (v *Group) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	if len(v.Note) > 0 {
		w.String(`"note":`, v.Note)
	}
	if v.Columns != 0 {
		w.Int(`"columns":`, int64(v.Columns))
	}
	if v.Tiles {
		w.Bool(`"tiles":`, v.Tiles)
	}
	if len(v.Kind) > 0 {
		w.String(`"kind":`, v.Kind)
	}
	if len(v.Mark) > 0 {
		w.String(`"mark":`, string(v.Mark))
	}
	if v.Ring {
		w.Bool(`"ring":`, v.Ring)
	}
	if v.Large {
		w.Bool(`"large":`, v.Large)
	}
	if len(v.Keys) > 0 {
		w.Open(`"keys":`, '[')
		for i := range v.Keys {
			v.Keys[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Selected != nil {
		v.Selected.Encode(w, `"selected":`)
	}
	if v.Replicas != nil {
		w.strings(`"replicas":`, v.Replicas)
	}
	w.Close('}')
}

func (v *Harm) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"title":`, v.Title)
	if v.Count != nil {
		w.Int(`"count":`, int64((*v.Count)))
	}
	if v.Says != nil {
		w.String(`"says":`, (*v.Says))
	}
	if len(v.Items) > 0 {
		w.String(`"items":`, v.Items)
	}
	if v.Event != nil {
		w.Int(`"event":`, int64((*v.Event)))
	}
	w.Close('}')
}

func (v *IncidentDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"title":`, v.Title)
	w.String(`"icon":`, v.Icon)
	w.Close('}')
}

func (v *IncidentPlace) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.Rewound != nil {
		w.Int(`"rewound":`, int64((*v.Rewound)))
	}
	v.At.Encode(w, `"at":`)
	w.Close('}')
}

func (v *IncidentResponse) Encode(w *Writer, key string) {
	switch {
	case v.Run != nil:
		v.Run.Encode(w, key)
	case v.Place != nil:
		v.Place.Encode(w, key)
	default:
		w.Raw(key, "null")
	}
}

func (v *IntervalTotals) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"flows":`, '[')
	for i := range v.Flows {
		v.Flows[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"asked":`, '[')
	for i := range v.Asked {
		v.Asked[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *Invariant) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"title":`, v.Title)
	w.Bool(`"ok":`, v.OK)
	if v.Unjudged {
		w.Bool(`"unjudged":`, v.Unjudged)
	}
	w.String(`"says":`, v.Says)
	if len(v.Because) > 0 {
		w.String(`"because":`, v.Because)
	}
	if len(v.Differs) > 0 {
		w.String(`"differs":`, v.Differs)
	}
	if v.Event != nil {
		w.Int(`"event":`, int64((*v.Event)))
	}
	if v.Ops != nil {
		w.Open(`"ops":`, '[')
		for i := range v.Ops {
			w.Int("", int64(v.Ops[i]))
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *InvariantDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"title":`, v.Title)
	w.Close('}')
}

func (v *JudgedAttempt) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"actions":`, v.Actions)
	w.String(`"scenario":`, v.Scenario)
	v.Verdict.Encode(w, `"verdict":`)
	if v.Seeds != 0 {
		w.Int(`"seeds":`, int64(v.Seeds))
	}
	if len(v.Tried) > 0 {
		w.String(`"tried":`, v.Tried)
	}
	w.Close('}')
}

func (v *Judgement) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Bool(`"more":`, v.More)
	w.Int(`"passed":`, int64(v.Passed))
	if v.JudgedAttempt != nil {
		w.String(`"actions":`, v.JudgedAttempt.Actions)
		w.String(`"scenario":`, v.JudgedAttempt.Scenario)
		v.JudgedAttempt.Verdict.Encode(w, `"verdict":`)
		if v.JudgedAttempt.Seeds != 0 {
			w.Int(`"seeds":`, int64(v.JudgedAttempt.Seeds))
		}
		if len(v.JudgedAttempt.Tried) > 0 {
			w.String(`"tried":`, v.JudgedAttempt.Tried)
		}
	}
	w.Close('}')
}

func (v *KindDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"intent":`, string(v.Intent))
	w.String(`"means":`, v.Means)
	w.Close('}')
}

func (v *LabCheck) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"title":`, v.Title)
	w.Int(`"worth":`, int64(v.Worth))
	w.String(`"status":`, v.Status)
	w.Int(`"seeds":`, int64(v.Seeds))
	w.Int(`"states":`, int64(v.States))
	w.Int(`"depth":`, int64(v.Depth))
	w.String(`"text":`, v.Text)
	w.String(`"advice":`, v.Advice)
	w.String(`"summary":`, v.Summary)
	w.String(`"added":`, v.Added)
	w.Int(`"line":`, int64(v.Line))
	w.Open(`"suggestions":`, '[')
	for i := range v.Suggestions {
		v.Suggestions[i].Encode(w, "")
	}
	w.Close(']')
	w.String(`"replay":`, v.Replay)
	w.Int(`"event":`, int64(v.Event))
	w.String(`"step":`, v.Step)
	w.Close('}')
}

func (v *LabGrades) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Bool(`"done":`, v.Done)
	w.Int(`"points":`, int64(v.Points))
	w.Open(`"results":`, '[')
	for i := range v.Results {
		v.Results[i].Encode(w, "")
	}
	w.Close(']')
	w.String(`"stopped":`, v.Stopped)
	if v.Program != nil {
		w.String(`"program":`, (*v.Program))
	}
	w.Close('}')
}

func (v *LabSuggestion) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"line":`, int64(v.Line))
	w.String(`"reason":`, v.Reason)
	w.Close('}')
}

func (v *LineCursor) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.Int(`"at":`, int64(v.At))
	w.Close('}')
}

func (v *Linearization) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.Judging {
		w.Bool(`"judging":`, v.Judging)
	}
	if len(v.Verdict) > 0 {
		w.String(`"verdict":`, string(v.Verdict))
	}
	if len(v.Says) > 0 {
		w.String(`"says":`, v.Says)
	}
	if v.Op != 0 {
		w.Int(`"op":`, int64(v.Op))
	}
	if v.Ops != nil {
		w.Open(`"ops":`, '[')
		for i := range v.Ops {
			w.Int("", int64(v.Ops[i]))
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *LinesResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"lines":`, '[')
	for i := range v.Lines {
		v.Lines[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *LinkFrame) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"from":`, v.From)
	w.String(`"to":`, v.To)
	w.String(`"state":`, v.State)
	w.String(`"says":`, v.Says)
	w.Close('}')
}

func (v *ListResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"protocols":`, '[')
	for i := range v.Protocols {
		v.Protocols[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *MessageChange) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"m":`, v.ID)
	w.String(`"what":`, v.What)
	w.Int(`"lands":`, int64(v.Lands))
	w.Close('}')
}

func (v *MessageLabel) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"kind":`, v.Kind)
	w.String(`"arg":`, v.Arg)
	w.String(`"intent":`, string(v.Intent))
	w.Int(`"epoch":`, v.Epoch)
	w.Close('}')
}

func (v *ModelReport) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"outcome":`, string(v.Outcome))
	if len(v.Says) > 0 {
		w.String(`"says":`, v.Says)
	}
	w.Bool(`"implied":`, v.Implied)
	w.Bool(`"strongest":`, v.Strongest)
	w.Open(`"witness":`, '[')
	for i := range v.Witness {
		v.Witness[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *NodeFrame) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"id":`, v.ID)
	w.String(`"role":`, v.Role)
	w.Bool(`"outside":`, v.Outside)
	w.Bool(`"slowable":`, v.Slowable)
	w.String(`"status":`, v.Status)
	w.Int(`"epoch":`, v.Epoch)
	w.String(`"tally":`, v.Tally)
	w.Int(`"tier":`, int64(v.Tier))
	w.Int(`"place":`, int64(v.Place))
	if v.RingShare != nil {
		w.Open(`"places":`, '[')
		for i := range v.RingShare.Places {
			w.Int("", int64(v.RingShare.Places[i]))
		}
		w.Close(']')
		w.Open(`"keys":`, '[')
		for i := range v.RingShare.Keys {
			v.RingShare.Keys[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.strings(`"flags":`, v.Flags)
	w.Open(`"fields":`, '[')
	for i := range v.Fields {
		w.Open("", '[')
		for j := range v.Fields[i] {
			w.String("", v.Fields[i][j])
		}
		w.Close(']')
	}
	w.Close(']')
	w.Open(`"timers":`, '[')
	for i := range v.Timers {
		v.Timers[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"cells":`, '[')
	for i := range v.Cells {
		v.Cells[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"inbox":`, '[')
	for i := range v.Inbox {
		v.Inbox[i].Encode(w, "")
	}
	w.Close(']')
	w.strings(`"commands":`, v.Commands)
	w.Close('}')
}

func (v *NodeState) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"status":`, v.Status)
	w.Int(`"epoch":`, v.Epoch)
	w.String(`"tally":`, v.Tally)
	if v.From != 0 {
		w.Int(`"from":`, int64(v.From))
	}
	w.Close('}')
}

func (v *OpTick) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"t":`, int64(v.T))
	w.Int(`"end":`, int64(v.End))
	if v.Failed {
		w.Bool(`"failed":`, v.Failed)
	}
	if v.Lost != 0 {
		w.Int(`"lost":`, int64(v.Lost))
	}
	w.Close('}')
}

func (v *OpTurn) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"op":`, int64(v.Op))
	w.String(`"says":`, v.Says)
	if len(v.Sort) > 0 {
		w.String(`"sort":`, v.Sort)
	}
	w.Close('}')
}

func (v *OpenOp) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"op":`, int64(v.Op))
	w.String(`"client":`, v.Client)
	w.String(`"text":`, v.Text)
	w.Int(`"since":`, int64(v.Since))
	w.Close('}')
}

func (v *Opening) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.source(`"scenario":`, v.Scenario)
	v.At.Encode(w, `"at":`)
	w.Close('}')
}

func (v *OrderCheck) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.Op != 0 {
		w.Int(`"op":`, int64(v.Op))
	}
	if v.Would != nil {
		w.String(`"would":`, (*v.Would))
	}
	w.Close('}')
}

func (v *OrderResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	v.Order.Encode(w, `"order":`)
	w.Close('}')
}

func (v *OthersResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"protocols":`, '[')
	for i := range v.Protocols {
		v.Protocols[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *Outcome) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"kind":`, v.Kind)
	if len(v.Verdict) > 0 {
		w.String(`"verdict":`, string(v.Verdict))
	}
	w.String(`"label":`, v.Label)
	w.String(`"title":`, v.Title)
	w.String(`"text":`, v.Text)
	if v.Why != 0 {
		w.Int(`"why":`, int64(v.Why))
	}
	if v.Fixable {
		w.Bool(`"fixable":`, v.Fixable)
	}
	if len(v.Steps) > 0 {
		w.Open(`"steps":`, '[')
		for i := range v.Steps {
			v.Steps[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Pending {
		w.Bool(`"pending":`, v.Pending)
	}
	if len(v.Counters) > 0 {
		w.Open(`"counters":`, '[')
		for i := range v.Counters {
			v.Counters[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Recover != nil {
		v.Recover.Encode(w, `"recover":`)
	}
	if v.Compare != nil {
		v.Compare.Encode(w, `"compare":`)
	}
	w.Close('}')
}

func (v *OutcomeCount) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.Bool(`"harm":`, v.Harm)
	w.String(`"unmeasured":`, v.Unmeasured)
	w.String(`"route":`, v.Route)
	w.String(`"ids":`, v.IDs)
	w.Close('}')
}

func (v *OutcomeStep) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"event":`, int64(v.Event))
	w.Int(`"t":`, int64(v.T))
	w.String(`"text":`, v.Text)
	w.Open(`"pins":`, '[')
	for i := range v.Pins {
		w.String("", string(v.Pins[i]))
	}
	w.Close(']')
	w.Close('}')
}

func (v *Outlook) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.strings(`"open":`, v.Open)
	w.strings(`"unknown":`, v.Unknown)
	w.Bool(`"decided":`, v.Decided)
	w.Close('}')
}

func (v *Owner) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"node":`, v.Node)
	w.Int(`"p":`, int64(v.P))
	w.Close('}')
}

func (v *Pace) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"from":`, int64(v.From))
	w.Int(`"to":`, int64(v.To))
	w.Bool(`"stops":`, v.Stops)
	w.Close('}')
}

func (v *Panel) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"kind":`, string(v.Kind))
	w.String(`"legend":`, v.Legend)
	if v.ZeroBased {
		w.Bool(`"zeroBased":`, v.ZeroBased)
	}
	if v.MixedUnits {
		w.Bool(`"mixedUnits":`, v.MixedUnits)
	}
	if v.Every != 0 {
		w.Int(`"every":`, int64(v.Every))
	}
	w.Open(`"rows":`, '[')
	for i := range v.Rows {
		v.Rows[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *PanelDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"kind":`, string(v.Kind))
	w.String(`"legend":`, v.Legend)
	if len(v.Label) > 0 {
		w.String(`"label":`, v.Label)
	}
	if v.OnStage {
		w.Bool(`"onStage":`, v.OnStage)
	}
	if v.Every != nil {
		w.Int(`"every":`, int64((*v.Every)))
	}
	w.Close('}')
}

func (v *PanelResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	v.Panel.Encode(w, `"panel":`)
	w.Close('}')
}

func (v *PanelRow) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"node":`, v.Node)
	w.Int(`"epoch":`, v.Epoch)
	w.Int(`"bar":`, int64(v.Bar))
	if len(v.Unit) > 0 {
		w.String(`"unit":`, v.Unit)
	}
	w.Open(`"cells":`, '[')
	for i := range v.Cells {
		v.Cells[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *PartName) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"kind":`, v.Kind)
	w.Close('}')
}

func (v *PartResponse) Encode(w *Writer, key string) {
	switch {
	case v.Unfinished != nil:
		v.Unfinished.Encode(w, key)
	case v.Part != nil:
		v.Part.Encode(w, key)
	default:
		w.Raw(key, "null")
	}
}

func (v *PartStage) Encode(w *Writer, key string) {
	w.Open(key, '{')
	v.Stage.Encode(w, `"stage":`)
	w.Close('}')
}

func (v *Participant) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.Int(`"can":`, int64(v.Can))
	if len(v.Lock) > 0 {
		w.strings(`"lock":`, v.Lock)
	}
	if v.Away {
		w.Bool(`"away":`, v.Away)
	}
	if v.Deleted {
		w.Bool(`"deleted":`, v.Deleted)
	}
	if v.Left != nil {
		w.Int(`"left":`, int64((*v.Left)))
	}
	w.Close('}')
}

func (v *PastResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"events":`, '[')
	for i := range v.Events {
		v.Events[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *PathResponse) Encode(w *Writer, key string) {
	switch {
	case v.Unfinished != nil:
		v.Unfinished.Encode(w, key)
	case v.Path != nil:
		v.Path.Encode(w, key)
	default:
		w.Raw(key, "null")
	}
}

func (v *PathStep) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"event":`, int64(v.Event))
	w.Int(`"t":`, int64(v.T))
	w.String(`"machine":`, v.Machine)
	w.String(`"text":`, v.Text)
	w.String(`"tone":`, v.Tone)
	w.String(`"box":`, v.Box)
	w.String(`"to":`, v.To)
	w.Bool(`"key":`, v.Key)
	w.Close('}')
}

func (v *Pause) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"t":`, int64(v.T))
	w.String(`"reason":`, v.Reason)
	w.Close('}')
}

func (v *Playback) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if len(v.Notes) > 0 {
		w.Open(`"notes":`, '[')
		for i := range v.Notes {
			v.Notes[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Open(`"authors":`, '[')
	for i := range v.Authors {
		w.Int("", int64(v.Authors[i]))
	}
	w.Close(']')
	if len(v.Incidents) > 0 {
		w.Open(`"incidents":`, '[')
		for i := range v.Incidents {
			v.Incidents[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *ProtocolName) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"title":`, v.Title)
	w.Close('}')
}

func (v *RandomRuns) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"runs":`, int64(v.Runs))
	w.Int(`"events":`, int64(v.Events))
	if v.Found == nil {
		w.Raw(`"found":`, "null")
	} else {
		v.Found.Encode(w, `"found":`)
	}
	w.Close('}')
}

func (v *Recording) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"seed":`, v.Seed)
	w.Int(`"end":`, int64(v.End))
	w.String(`"verdict":`, string(v.Verdict))
	w.String(`"title":`, v.Title)
	w.String(`"text":`, v.Text)
	if len(v.Detail) > 0 {
		w.String(`"detail":`, v.Detail)
	}
	if v.Event != nil {
		w.Int(`"event":`, (*v.Event))
	}
	if v.T != nil {
		w.Int(`"t":`, int64((*v.T)))
	}
	if v.Cited {
		w.Bool(`"cited":`, v.Cited)
	}
	w.Close('}')
}

func (v *Recovery) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"incident":`, int64(v.Incident))
	w.String(`"title":`, v.Title)
	if len(v.Icon) > 0 {
		w.String(`"icon":`, v.Icon)
	}
	if len(v.Lines) > 0 {
		w.strings(`"lines":`, v.Lines)
	}
	w.Close('}')
}

func (v *Refusal) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"line":`, int64(v.Line))
	w.String(`"text":`, v.Text)
	w.Close('}')
}

func (v *RegionFrame) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.strings(`"nodes":`, v.Nodes)
	w.Open(`"trips":`, '[')
	for i := range v.Trips {
		w.Int("", int64(v.Trips[i]))
	}
	w.Close(']')
	w.Close('}')
}

func (v *Replay) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"events":`, int64(v.Events))
	w.String(`"hash":`, v.Hash)
	w.Close('}')
}

func (v *RequestBar) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"ok":`, int64(v.OK))
	w.Int(`"slow":`, int64(v.Slow))
	w.Int(`"failed":`, int64(v.Failed))
	w.Int(`"harmed":`, int64(v.Harmed))
	w.String(`"first":`, v.First)
	w.Int(`"refused":`, int64(v.Refused))
	w.Close('}')
}

func (v *RequestChart) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"width":`, int64(v.Width))
	w.Int(`"auditAt":`, int64(v.AuditAt))
	w.Int(`"end":`, int64(v.End))
	w.Open(`"bars":`, '[')
	for i := range v.Bars {
		v.Bars[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *RequestPath) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"id":`, v.ID)
	w.String(`"outcome":`, v.Outcome)
	w.Bool(`"harmed":`, v.Harmed)
	w.Int(`"omitted":`, int64(v.Omitted))
	w.Open(`"steps":`, '[')
	for i := range v.Steps {
		v.Steps[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *RequiredValue) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"command":`, v.Command)
	w.String(`"name":`, v.Name)
	w.String(`"value":`, v.Value)
	w.Close('}')
}

func (v *RingKey) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if len(v.Name) > 0 {
		w.String(`"name":`, v.Name)
	}
	w.Int(`"at":`, int64(v.At))
	w.Close('}')
}

func (v *RingShare) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"places":`, '[')
	for i := range v.Places {
		w.Int("", int64(v.Places[i]))
	}
	w.Close(']')
	w.Open(`"keys":`, '[')
	for i := range v.Keys {
		v.Keys[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *RoleDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"letter":`, v.Letter)
	w.Int(`"min":`, int64(v.Min))
	w.Int(`"max":`, int64(v.Max))
	w.Int(`"default":`, int64(v.Default))
	w.Bool(`"outside":`, v.Outside)
	if v.Crowd != 0 {
		w.Int(`"crowd":`, int64(v.Crowd))
	}
	w.String(`"help":`, v.Help)
	w.Close('}')
}

func (v *Roleplay) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"protocol":`, v.Protocol)
	w.String(`"title":`, v.Title)
	w.String(`"guarantee":`, v.Guarantee)
	w.Open(`"seats":`, '[')
	for i := range v.Seats {
		v.Seats[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"rounds":`, '[')
	for i := range v.Rounds {
		v.Rounds[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *RoomBranch) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"of":`, int64(v.Of))
	if v.BranchOrigin != nil {
		w.String(`"title":`, v.BranchOrigin.Title)
		w.Int(`"n":`, int64(v.BranchOrigin.N))
		w.Int(`"text":`, int64(v.BranchOrigin.Text))
		if v.BranchOrigin.Replaced {
			w.Bool(`"replaced":`, v.BranchOrigin.Replaced)
		}
	}
	v.At.Encode(w, `"at":`)
	if v.Stands != nil {
		v.Stands.Encode(w, `"stands":`)
	}
	w.Close('}')
}

func (v *RoomChallenge) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"n":`, int64(v.N))
	w.Int(`"b":`, int64(v.Branch))
	v.At.Encode(w, `"at":`)
	w.String(`"rules":`, v.Rules)
	w.Close('}')
}

func (v *RoomLists) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.Participants != nil {
		w.Open(`"participants":`, '[')
		for i := range v.Participants {
			v.Participants[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Owners != nil {
		w.Open(`"owners":`, '[')
		for i := range v.Owners {
			v.Owners[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Branches != nil {
		w.Open(`"branches":`, '[')
		for i := range v.Branches {
			v.Branches[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Questions != nil {
		w.Open(`"questions":`, '[')
		for i := range v.Questions {
			v.Questions[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Challenges != nil {
		w.Open(`"challenges":`, '[')
		for i := range v.Challenges {
			v.Challenges[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Classes != nil {
		w.Open(`"classes":`, '[')
		for i := range v.Classes {
			v.Classes[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *RoomPlayback) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Bool(`"auto":`, v.Auto)
	w.Int(`"last":`, int64(v.Last))
	v.Stop.Encode(w, `"stop":`)
	if v.Pace == nil {
		w.Raw(`"pace":`, "null")
	} else {
		v.Pace.Encode(w, `"pace":`)
	}
	w.Close('}')
}

func (v *RoomQuestion) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"n":`, int64(v.N))
	w.String(`"text":`, v.Text)
	w.strings(`"options":`, v.Options)
	w.Bool(`"free":`, v.Free)
	if v.Named {
		w.Bool(`"named":`, v.Named)
	}
	if v.Review {
		w.Bool(`"review":`, v.Review)
	}
	if v.Fixed != nil {
		w.Int(`"fixed":`, int64((*v.Fixed)))
	}
	if v.Closed != 0 {
		w.Int(`"closed":`, int64(v.Closed))
	}
	if v.Answered != 0 {
		w.Int(`"answered":`, int64(v.Answered))
	}
	if v.Votes != nil {
		w.Open(`"counts":`, '[')
		for i := range v.Votes.Counts {
			w.Int("", int64(v.Votes.Counts[i]))
		}
		w.Close(']')
		w.Open(`"who":`, '[')
		for i := range v.Votes.Who {
			w.Int("", int64(v.Votes.Who[i]))
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *RoomUpdate) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"n":`, int64(v.N))
	w.Bool(`"ended":`, v.Ended)
	w.Int(`"v":`, int64(v.Version))
	w.String(`"build":`, v.Build)
	w.strings(`"rules":`, v.Rules)
	v.Usual.Encode(w, `"usual":`)
	w.Bool(`"running":`, v.Running)
	w.Int(`"num":`, int64(v.Num))
	w.Int(`"den":`, int64(v.Den))
	w.Int(`"b":`, int64(v.Branch))
	v.At.Encode(w, `"at":`)
	if v.RoomPlayback != nil {
		w.Bool(`"auto":`, v.RoomPlayback.Auto)
		w.Int(`"last":`, int64(v.RoomPlayback.Last))
		v.RoomPlayback.Stop.Encode(w, `"stop":`)
		if v.RoomPlayback.Pace == nil {
			w.Raw(`"pace":`, "null")
		} else {
			v.RoomPlayback.Pace.Encode(w, `"pace":`)
		}
	}
	w.Int(`"referred":`, int64(v.Referred))
	if v.Until == nil {
		w.Raw(`"until":`, "null")
	} else {
		v.Until.Encode(w, `"until":`)
	}
	if v.RoomLists.Participants != nil {
		w.Open(`"participants":`, '[')
		for i := range v.RoomLists.Participants {
			v.RoomLists.Participants[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.RoomLists.Owners != nil {
		w.Open(`"owners":`, '[')
		for i := range v.RoomLists.Owners {
			v.RoomLists.Owners[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.RoomLists.Branches != nil {
		w.Open(`"branches":`, '[')
		for i := range v.RoomLists.Branches {
			v.RoomLists.Branches[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.RoomLists.Questions != nil {
		w.Open(`"questions":`, '[')
		for i := range v.RoomLists.Questions {
			v.RoomLists.Questions[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.RoomLists.Challenges != nil {
		w.Open(`"challenges":`, '[')
		for i := range v.RoomLists.Challenges {
			v.RoomLists.Challenges[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.RoomLists.Classes != nil {
		w.Open(`"classes":`, '[')
		for i := range v.RoomLists.Classes {
			v.RoomLists.Classes[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *RoundDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"title":`, v.Title)
	w.String(`"intro":`, v.Intro)
	w.Close('}')
}

func (v *RoundTurn) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"q":`, int64(v.Q))
	w.Int(`"seat":`, int64(v.Seat))
	if v.SeatQuestion != nil {
		w.String(`"text":`, v.SeatQuestion.Text)
		w.Open(`"offers":`, '[')
		for i := range v.SeatQuestion.Offers {
			v.SeatQuestion.Offers[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *RoundView) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.Node != nil {
		v.Node.Encode(w, `"node":`)
	}
	if v.Turn != nil {
		v.Turn.Encode(w, `"turn":`)
	}
	if v.Debrief != nil {
		v.Debrief.Encode(w, `"debrief":`)
	}
	w.Close('}')
}

func (v *RouteAvailability) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"route":`, v.Route)
	w.Int(`"served":`, int64(v.Served))
	w.Int(`"failed":`, int64(v.Failed))
	w.String(`"first":`, v.First)
	w.Close('}')
}

func (v *RouteOutage) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"route":`, v.Route)
	w.Int(`"start":`, int64(v.Start))
	w.Int(`"end":`, int64(v.End))
	w.Int(`"sent":`, int64(v.Sent))
	w.Int(`"failed":`, int64(v.Failed))
	w.Bool(`"always":`, v.Always)
	w.String(`"first":`, v.First)
	w.Close('}')
}

func (v *RouteTotals) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.Int(`"sent":`, int64(v.Sent))
	w.Int(`"confirmed":`, int64(v.Confirmed))
	w.Close('}')
}

func (v *Run) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.Decl != nil {
		v.Decl.Encode(w, `"decl":`)
	}
	if v.Found != nil {
		w.Bool(`"found":`, (*v.Found))
	}
	if v.Rewound != nil {
		w.Int(`"rewound":`, int64((*v.Rewound)))
	}
	if len(v.Text) > 0 {
		w.source(`"text":`, v.Text)
	}
	w.String(`"branch":`, v.Branch)
	w.Open(`"branches":`, '[')
	for i := range v.Branches {
		v.Branches[i].Encode(w, "")
	}
	w.Close(']')
	if v.Since != nil {
		v.Since.Encode(w, `"since":`)
	}
	w.Int(`"keep":`, int64(v.Keep))
	w.Open(`"events":`, '[')
	for i := range v.Events {
		v.Events[i].Encode(w, "")
	}
	w.Close(']')
	if v.Acts != nil {
		w.Open(`"acts":`, '[')
		for i := range v.Acts {
			v.Acts[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Playback != nil {
		if len(v.Playback.Notes) > 0 {
			w.Open(`"notes":`, '[')
			for i := range v.Playback.Notes {
				v.Playback.Notes[i].Encode(w, "")
			}
			w.Close(']')
		}
		w.Open(`"authors":`, '[')
		for i := range v.Playback.Authors {
			w.Int("", int64(v.Playback.Authors[i]))
		}
		w.Close(']')
		if len(v.Playback.Incidents) > 0 {
			w.Open(`"incidents":`, '[')
			for i := range v.Playback.Incidents {
				v.Playback.Incidents[i].Encode(w, "")
			}
			w.Close(']')
		}
	}
	w.Int(`"count":`, int64(v.Count))
	w.Int(`"now":`, int64(v.Now))
	w.Bool(`"more":`, v.More)
	if v.At != 0 {
		w.Int(`"at":`, int64(v.At))
	}
	if v.Ended != nil {
		v.Ended.Encode(w, `"ended":`)
	}
	w.Open(`"expect":`, '[')
	for i := range v.Expect {
		v.Expect[i].Encode(w, "")
	}
	w.Close(']')
	if v.Challenge != nil {
		v.Challenge.Encode(w, `"challenge":`)
	}
	w.String(`"hash":`, v.Hash)
	w.Close('}')
}

func (v *RunEvent) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"t":`, int64(v.T))
	w.String(`"k":`, v.Kind)
	w.String(`"n":`, v.Node)
	if v.Cause != 0 {
		w.Int(`"c":`, int64(v.Cause))
	}
	if v.Place != 0 {
		w.Int(`"p":`, int64(v.Place))
	}
	if len(v.From) > 0 {
		w.String(`"from":`, v.From)
	}
	if len(v.Message) > 0 {
		w.String(`"m":`, v.Message)
	}
	if len(v.Input) > 0 {
		w.String(`"x":`, v.Input)
	}
	if len(v.Notes) > 0 {
		w.strings(`"notes":`, v.Notes)
	}
	if len(v.Asides) > 0 {
		w.strings(`"asides":`, v.Asides)
	}
	if len(v.Sends) > 0 {
		w.Open(`"sends":`, '[')
		for i := range v.Sends {
			v.Sends[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Changes) > 0 {
		w.Open(`"msgs":`, '[')
		for i := range v.Changes {
			v.Changes[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Spans) > 0 {
		w.Open(`"spans":`, '[')
		for i := range v.Spans {
			v.Spans[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Flags != nil {
		w.String(`"f":`, (*v.Flags))
	}
	if v.State != nil {
		v.State.Encode(w, `"s":`)
	}
	if len(v.Calls) > 0 {
		w.Open(`"calls":`, '[')
		for i := range v.Calls {
			v.Calls[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Answers) > 0 {
		w.Open(`"answers":`, '[')
		for i := range v.Answers {
			v.Answers[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Bad != nil {
		v.Bad.Encode(w, `"bad":`)
	}
	if v.Number != 0 {
		w.Int(`"e":`, int64(v.Number))
	}
	if v.IntervalTotals != nil {
		w.Open(`"flows":`, '[')
		for i := range v.IntervalTotals.Flows {
			v.IntervalTotals.Flows[i].Encode(w, "")
		}
		w.Close(']')
		w.Open(`"asked":`, '[')
		for i := range v.IntervalTotals.Asked {
			v.IntervalTotals.Asked[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *RunHash) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"b":`, int64(v.Branch))
	w.Int(`"ev":`, int64(v.Event))
	w.Int(`"a":`, int64(v.Act))
	w.String(`"x":`, v.Hash)
	w.Close('}')
}

func (v *SandboxDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"question":`, v.Question)
	w.Open(`"settings":`, '[')
	for i := range v.Settings {
		v.Settings[i].Encode(w, "")
	}
	w.Close(']')
	if len(v.RewindReason) > 0 {
		w.String(`"rewindReason":`, v.RewindReason)
	}
	w.Open(`"incidents":`, '[')
	for i := range v.Incidents {
		v.Incidents[i].Encode(w, "")
	}
	w.Close(']')
	w.Int(`"warmup":`, int64(v.Warmup))
	w.Int(`"settle":`, int64(v.Settle))
	w.Close('}')
}

func (v *SandboxState) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.strings(`"values":`, v.Values)
	w.Open(`"available":`, '[')
	for i := range v.Available {
		w.Bool("", v.Available[i])
	}
	w.Close(']')
	w.Close('}')
}

func (v *ScenarioNote) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"kind":`, v.Kind)
	w.String(`"line":`, v.Line)
	if len(v.Why) > 0 {
		w.String(`"why":`, v.Why)
	}
	w.Int(`"from":`, int64(v.From))
	w.Int(`"to":`, int64(v.To))
	w.Close('}')
}

func (v *Score) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"sent":`, int64(v.Sent))
	w.Int(`"acknowledged":`, int64(v.Acknowledged))
	w.Int(`"failed":`, int64(v.Failed))
	if v.P99 != nil {
		w.Int(`"p99":`, int64((*v.P99)))
	}
	w.Close('}')
}

func (v *SearchCoverage) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"gap":`, v.Gap)
	w.Bool(`"idle":`, v.Idle)
	w.Bool(`"missed":`, v.Missed)
	w.String(`"unchecked":`, v.Unchecked)
	w.String(`"unexplored":`, v.Unexplored)
	w.Close('}')
}

func (v *SearchDefaults) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"faults":`, '[')
	for i := range v.Faults {
		v.Faults[i].Encode(w, "")
	}
	w.Close(']')
	w.Int(`"timers":`, int64(v.Timers))
	w.strings(`"asks":`, v.Asks)
	v.Small.Encode(w, `"small":`)
	if v.TooLarge {
		w.Bool(`"tooLarge":`, v.TooLarge)
	}
	w.Close('}')
}

func (v *SearchFinding) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"text":`, v.Text)
	if v.Steps != nil {
		w.Int(`"steps":`, int64((*v.Steps)))
	}
	if v.Seed != 0 {
		w.Int(`"seed":`, int64(v.Seed))
	}
	if v.Before != nil {
		w.Int(`"before":`, int64((*v.Before)))
	}
	w.Close('}')
}

func (v *SearchProgress) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"states":`, int64(v.States))
	w.Int(`"steps":`, int64(v.Steps))
	w.Int(`"wait":`, int64(v.Wait))
	w.Int(`"rate":`, v.Rate)
	w.Int(`"bytes":`, v.Bytes)
	w.Bool(`"all":`, v.All)
	w.String(`"limit":`, v.Limit)
	w.Bool(`"clock":`, v.Clock)
	w.Bool(`"large":`, v.Large)
	if v.Found == nil {
		w.Raw(`"found":`, "null")
	} else {
		v.Found.Encode(w, `"found":`)
	}
	if v.Coverage != nil {
		v.Coverage.Encode(w, `"coverage":`)
	}
	w.Close('}')
}

func (v *Seat) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"node":`, v.Node)
	w.String(`"name":`, v.Name)
	w.String(`"role":`, v.Role)
	w.String(`"job":`, v.Job)
	w.Close('}')
}

func (v *SeatMessage) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"kind":`, v.Kind)
	w.String(`"peers":`, v.Peers)
	w.String(`"head":`, v.Head)
	w.String(`"text":`, v.Text)
	w.Int(`"times":`, int64(v.Times))
	w.Bool(`"current":`, v.Current)
	w.Close('}')
}

func (v *SeatNode) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"seat":`, int64(v.Seat))
	w.Bool(`"down":`, v.Down)
	v.Sheet.Encode(w, `"sheet":`)
	w.Open(`"messages":`, '[')
	for i := range v.Messages {
		v.Messages[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *SeatOffer) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"option":`, v.Option)
	w.String(`"label":`, v.Label)
	w.String(`"detail":`, v.Detail)
	w.Close('}')
}

func (v *SeatQuestion) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"text":`, v.Text)
	w.Open(`"offers":`, '[')
	for i := range v.Offers {
		v.Offers[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *SeedBatch) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"passed":`, int64(v.Passed))
	if v.FailedSeed != nil {
		w.Int(`"seed":`, int64(v.FailedSeed.Seed))
		v.FailedSeed.Verdict.Encode(w, `"verdict":`)
		w.String(`"scenario":`, v.FailedSeed.Scenario)
	}
	w.Close('}')
}

func (v *Send) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"m":`, v.ID)
	w.String(`"to":`, v.To)
	w.String(`"kind":`, v.MessageLabel.Kind)
	w.String(`"arg":`, v.MessageLabel.Arg)
	w.String(`"intent":`, string(v.MessageLabel.Intent))
	w.Int(`"epoch":`, v.MessageLabel.Epoch)
	w.Int(`"leaves":`, int64(v.Leaves))
	w.Int(`"lands":`, int64(v.Lands))
	if len(v.Fate) > 0 {
		w.String(`"fate":`, v.Fate)
	}
	w.Close('}')
}

func (v *SettingDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"param":`, v.Param)
	w.String(`"name":`, v.Name)
	w.strings(`"choices":`, v.Choices)
	w.Close('}')
}

func (v *Sheet) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"lines":`, '[')
	for i := range v.Lines {
		v.Lines[i].Encode(w, "")
	}
	w.Close(']')
	w.String(`"footer":`, v.Footer)
	w.String(`"footerNote":`, v.FooterNote)
	w.String(`"footerMark":`, string(v.FooterMark))
	w.String(`"footerIcon":`, v.FooterIcon)
	w.String(`"status":`, v.Status)
	w.String(`"brief":`, v.Brief)
	w.Close('}')
}

func (v *SheetChip) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"text":`, v.Text)
	w.String(`"note":`, v.Note)
	w.String(`"style":`, v.Style)
	w.String(`"mark":`, string(v.Mark))
	w.Int(`"epoch":`, v.Epoch)
	w.Close('}')
}

func (v *SheetLine) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"note":`, v.Note)
	w.String(`"mark":`, string(v.Mark))
	w.Open(`"chips":`, '[')
	for i := range v.Chips {
		v.Chips[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *ShownResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"b":`, int64(v.Branch))
	v.At.Encode(w, `"at":`)
	w.Close('}')
}

func (v *Sight) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"node":`, v.Node)
	w.Bool(`"same":`, v.Same)
	w.Int(`"apart":`, int64(v.Apart))
	w.Open(`"counts":`, '[')
	for i := range v.Counts {
		w.Int("", int64(v.Counts[i]))
	}
	w.Close(']')
	w.Open(`"down":`, '[')
	for i := range v.Down {
		w.Bool("", v.Down[i])
	}
	w.Close(']')
	if v.Inputs != nil {
		w.Open(`"inputs":`, '[')
		for i := range *v.Inputs {
			w.Open("", '[')
			for j := range (*v.Inputs)[i] {
				(*v.Inputs)[i][j].Encode(w, "")
			}
			w.Close(']')
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *SightInput) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"i":`, int64(v.I))
	w.Int(`"event":`, int64(v.Event))
	w.Int(`"t":`, int64(v.T))
	w.String(`"text":`, v.Text)
	w.Close('}')
}

func (v *SightsResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Bool(`"more":`, v.More)
	w.Open(`"nodes":`, '[')
	for i := range v.Nodes {
		v.Nodes[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *SmallCluster) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"scenario":`, v.Scenario)
	w.strings(`"asks":`, v.Asks)
	w.Close('}')
}

func (v *SpanChange) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.Bool(`"on":`, v.On)
	w.Int(`"until":`, int64(v.Until))
	w.Close('}')
}

func (v *SpanDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"means":`, v.Means)
	if len(v.Label) > 0 {
		w.String(`"label":`, v.Label)
	}
	w.Close('}')
}

func (v *Stage) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"cards":`, '[')
	for i := range v.Cards {
		v.Cards[i].Encode(w, "")
	}
	w.Close(']')
	if len(v.Groups) > 0 {
		w.Open(`"groups":`, '[')
		for i := range v.Groups {
			v.Groups[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Links) > 0 {
		w.Open(`"links":`, '[')
		for i := range v.Links {
			v.Links[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Legend) > 0 {
		w.Open(`"legend":`, '[')
		for i := range v.Legend {
			v.Legend[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Phrases) > 0 {
		w.Open(`"phrases":`, '[')
		for i := range v.Phrases {
			v.Phrases[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Consoles) > 0 {
		w.Open(`"consoles":`, '[')
		for i := range v.Consoles {
			v.Consoles[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Rows {
		w.Bool(`"rows":`, v.Rows)
	}
	if len(v.Timers) > 0 {
		w.strings(`"timers":`, v.Timers)
	}
	w.Open(`"thumbnail":`, '[')
	for i := range v.Thumbnail {
		w.String("", string(v.Thumbnail[i]))
	}
	w.Close(']')
	w.Close('}')
}

func (v *StageConsole) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"node":`, v.Node)
	w.String(`"title":`, v.Title)
	if len(v.Note) > 0 {
		w.String(`"note":`, v.Note)
	}
	if v.Ink != 0 {
		w.Int(`"ink":`, int64(v.Ink))
	}
	if len(v.Lines) > 0 {
		w.Open(`"lines":`, '[')
		for i := range v.Lines {
			v.Lines[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Prompt) > 0 {
		w.String(`"prompt":`, v.Prompt)
	}
	if len(v.Busy) > 0 {
		w.String(`"busy":`, v.Busy)
	}
	if len(v.Action) > 0 {
		w.String(`"action":`, v.Action)
	}
	if len(v.Next) > 0 {
		w.String(`"next":`, v.Next)
	}
	w.strings(`"queued":`, v.Queued)
	w.strings(`"examples":`, v.Examples)
	w.Close('}')
}

func (v *StageLegend) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"sample":`, v.Sample)
	if len(v.Text) > 0 {
		w.String(`"text":`, v.Text)
	}
	if v.Ink != 0 {
		w.Int(`"ink":`, int64(v.Ink))
	}
	w.Close('}')
}

func (v *StageLine) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if len(v.Name) > 0 {
		w.String(`"name":`, v.Name)
	}
	if len(v.Role) > 0 {
		w.String(`"role":`, v.Role)
	}
	if len(v.Shape) > 0 {
		w.String(`"shape":`, string(v.Shape))
	}
	if v.Epoch != 0 {
		w.Int(`"epoch":`, v.Epoch)
	}
	if len(v.Mark) > 0 {
		w.String(`"mark":`, string(v.Mark))
	}
	if len(v.Note) > 0 {
		w.String(`"note":`, v.Note)
	}
	if len(v.Tag) > 0 {
		w.String(`"tag":`, v.Tag)
	}
	if v.Depth != 0 {
		w.Int(`"depth":`, int64(v.Depth))
	}
	if v.Length != 0 {
		w.Int(`"length":`, int64(v.Length))
	}
	if v.Bar != nil {
		w.Int(`"bar":`, int64((*v.Bar)))
	}
	if len(v.Cursors) > 0 {
		w.Open(`"cursors":`, '[')
		for i := range v.Cursors {
			v.Cursors[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.Strong {
		w.Bool(`"strong":`, v.Strong)
	}
	if len(v.Chips) > 0 {
		w.Open(`"chips":`, '[')
		for i := range v.Chips {
			v.Chips[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Open(`"cells":`, '[')
	for i := range v.Cells {
		v.Cells[i].Encode(w, "")
	}
	w.Close(']')
	if len(v.Gone) > 0 {
		w.Open(`"gone":`, '[')
		for i := range v.Gone {
			v.Gone[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *StageLink) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"from":`, string(v.From))
	w.String(`"to":`, string(v.To))
	w.String(`"kind":`, string(v.Kind))
	if len(v.State) > 0 {
		w.String(`"state":`, string(v.State))
	}
	if len(v.Label) > 0 {
		w.String(`"label":`, v.Label)
	}
	if len(v.Note) > 0 {
		w.String(`"note":`, v.Note)
	}
	if v.Both {
		w.Bool(`"both":`, v.Both)
	}
	w.Close('}')
}

func (v *StagePhrase) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"kind":`, v.Kind)
	w.String(`"text":`, v.Text)
	if len(v.Refusal) > 0 {
		w.String(`"refusal":`, v.Refusal)
	}
	w.Close('}')
}

func (v *StatusDecl) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"shape":`, string(v.Shape))
	w.String(`"means":`, v.Means)
	if len(v.Label) > 0 {
		w.String(`"label":`, v.Label)
	}
	w.Close('}')
}

func (v *StoredKey) Encode(w *Writer, key string) {
	w.Open(key, '[')
	w.String("", v.Name)
	w.Int("", int64(v.At))
	w.Close(']')
}

func (v *Story) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.More {
		w.Bool(`"more":`, v.More)
	}
	w.Open(`"chapters":`, '[')
	for i := range v.Chapters {
		v.Chapters[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"ticks":`, '[')
	for i := range v.Ticks {
		v.Ticks[i].Encode(w, "")
	}
	w.Close(']')
	if v.Pauses != nil {
		w.Open(`"pauses":`, '[')
		for i := range v.Pauses {
			v.Pauses[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.End != nil {
		w.Int(`"end":`, int64((*v.End)))
	}
	if v.Outcome != nil {
		v.Outcome.Encode(w, `"outcome":`)
	}
	w.Close('}')
}

func (v *SurveyProgress) Encode(w *Writer, key string) {
	w.Open(key, '{')
	if v.More {
		w.Bool(`"more":`, v.More)
	}
	w.Int(`"done":`, int64(v.Done))
	w.Int(`"total":`, int64(v.Total))
	if len(v.Summary) > 0 {
		w.String(`"summary":`, v.Summary)
	}
	w.Open(`"rows":`, '[')
	for i := range v.Rows {
		v.Rows[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *SurveyRow) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"title":`, v.Title)
	w.strings(`"incidents":`, v.Incidents)
	w.String(`"verdict":`, v.Verdict)
	w.String(`"label":`, v.Label)
	w.String(`"answer":`, v.Answer)
	w.String(`"detail":`, v.Detail)
	w.Int(`"runs":`, int64(v.Runs))
	w.Int(`"worst":`, int64(v.Worst))
	if len(v.Notes) > 0 {
		w.strings(`"notes":`, v.Notes)
	}
	if len(v.Counters) > 0 {
		w.Open(`"counters":`, '[')
		for i := range v.Counters {
			v.Counters[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.FixResult.Says) > 0 {
		w.String(`"says":`, v.FixResult.Says)
	}
	if v.FixResult.Fix != nil {
		v.FixResult.Fix.Encode(w, `"fix":`)
	}
	if len(v.Text) > 0 {
		w.source(`"text":`, v.Text)
	}
	w.Close('}')
}

func (v *SystemResults) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"confirmed":`, int64(v.SystemTotals.Confirmed))
	w.Int(`"open":`, int64(v.SystemTotals.Open))
	w.Int(`"p50":`, int64(v.SystemTotals.P50))
	w.Int(`"p99":`, int64(v.SystemTotals.P99))
	w.Int(`"cost":`, int64(v.SystemTotals.Cost))
	w.Open(`"counts":`, '[')
	for i := range v.SystemTotals.Counts {
		v.SystemTotals.Counts[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"availability":`, '[')
	for i := range v.SystemTotals.Availability {
		v.SystemTotals.Availability[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"outages":`, '[')
	for i := range v.SystemTotals.Outages {
		v.SystemTotals.Outages[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"parts":`, '[')
	for i := range v.Parts {
		v.Parts[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *SystemTotals) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"confirmed":`, int64(v.Confirmed))
	w.Int(`"open":`, int64(v.Open))
	w.Int(`"p50":`, int64(v.P50))
	w.Int(`"p99":`, int64(v.P99))
	w.Int(`"cost":`, int64(v.Cost))
	w.Open(`"counts":`, '[')
	for i := range v.Counts {
		v.Counts[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"availability":`, '[')
	for i := range v.Availability {
		v.Availability[i].Encode(w, "")
	}
	w.Close(']')
	w.Open(`"outages":`, '[')
	for i := range v.Outages {
		v.Outages[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *Table) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"table":`, int64(v.Table))
	w.Int(`"of":`, int64(v.Of))
	w.Int(`"shift":`, int64(v.Shift))
	w.Int(`"since":`, v.Since)
	w.Open(`"members":`, '[')
	for i := range v.Members {
		v.Members[i].Encode(w, "")
	}
	w.Close(']')
	v.Deal.Encode(w, `"deal":`)
	w.Open(`"played":`, '[')
	for i := range v.Played {
		v.Played[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *TableMember) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"p":`, int64(v.P))
	w.Int(`"seat":`, int64(v.Seat))
	w.String(`"name":`, v.Name)
	w.Bool(`"away":`, v.Away)
	w.Close('}')
}

func (v *Tables) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"n":`, int64(v.N))
	w.String(`"protocol":`, v.Protocol)
	w.Int(`"size":`, int64(v.Size))
	w.Open(`"tables":`, '[')
	for i := range v.Tables {
		v.Tables[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *TextResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.source(`"text":`, v.Text)
	w.Close('}')
}

func (v *TimerState) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.Int(`"set":`, int64(v.Set))
	w.Int(`"due":`, int64(v.Due))
	w.String(`"fire":`, v.Fire)
	w.Bool(`"waits":`, v.Waits)
	w.Close('}')
}

func (v *Translation) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.String(`"title":`, v.Title)
	w.String(`"text":`, v.Text)
	w.Close('}')
}

func (v *TryResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"outcomes":`, '[')
	for i := range v.Outcomes {
		v.Outcomes[i].Encode(w, "")
	}
	w.Close(']')
	w.Close('}')
}

func (v *Unfinished) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Bool(`"more":`, v.More)
	w.Close('}')
}

func (v *Until) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"n":`, int64(v.N))
	w.String(`"cond":`, v.Cond)
	w.Bool(`"again":`, v.Again)
	v.From.Encode(w, `"from":`)
	v.Limit.Encode(w, `"limit":`)
	w.Bool(`"found":`, v.Found)
	w.Close('}')
}

func (v *Valency) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.strings(`"open":`, v.Outlook.Open)
	w.strings(`"unknown":`, v.Outlook.Unknown)
	w.Bool(`"decided":`, v.Outlook.Decided)
	w.Open(`"next":`, '[')
	for i := range v.Next {
		v.Next[i].Encode(w, "")
	}
	w.Close(']')
	w.Int(`"deliveries":`, int64(v.Deliveries))
	w.Int(`"longest":`, int64(v.Longest))
	w.Int(`"states":`, int64(v.States))
	w.Int(`"limit":`, int64(v.Limit))
	w.Close('}')
}

func (v *ValencyMessage) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"from":`, v.From)
	w.String(`"kind":`, v.Kind)
	w.String(`"label":`, v.Label)
	w.Int(`"waited":`, int64(v.Waited))
	w.Bool(`"inert":`, v.Inert)
	w.Close('}')
}

func (v *ValencyStep) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.strings(`"open":`, v.Outlook.Open)
	w.strings(`"unknown":`, v.Outlook.Unknown)
	w.Bool(`"decided":`, v.Outlook.Decided)
	w.String(`"line":`, v.Line)
	w.String(`"node":`, v.Node)
	if v.ValencyMessage != nil {
		w.String(`"from":`, v.ValencyMessage.From)
		w.String(`"kind":`, v.ValencyMessage.Kind)
		w.String(`"label":`, v.ValencyMessage.Label)
		w.Int(`"waited":`, int64(v.ValencyMessage.Waited))
		w.Bool(`"inert":`, v.ValencyMessage.Inert)
	}
	w.Close('}')
}

func (v *Variation) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.source(`"text":`, v.Text)
	if v.Who != nil {
		w.Open(`"who":`, '[')
		for i := range v.Who {
			w.Int("", int64(v.Who[i]))
		}
		w.Close(']')
	}
	if len(v.Dropped) > 0 {
		w.Open(`"dropped":`, '[')
		for i := range v.Dropped {
			v.Dropped[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *VerdictResponse) Encode(w *Writer, key string) {
	switch {
	case v.Unfinished != nil:
		v.Unfinished.Encode(w, key)
	case v.Verdict != nil:
		v.Verdict.Encode(w, key)
	default:
		w.Raw(key, "null")
	}
}

func (v *Voided) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"void":`, v.Void)
	w.String(`"say":`, v.Say)
	w.Close('}')
}

func (v *Votes) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"counts":`, '[')
	for i := range v.Counts {
		w.Int("", int64(v.Counts[i]))
	}
	w.Close(']')
	w.Open(`"who":`, '[')
	for i := range v.Who {
		w.Int("", int64(v.Who[i]))
	}
	w.Close(']')
	w.Close('}')
}

func (v *WayResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"way":`, '[')
	for i := range v.Way {
		w.Int("", int64(v.Way[i]))
	}
	w.Close(']')
	w.Close('}')
}

func (v *WhyResponse) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Open(`"why":`, '[')
	for i := range v.Why {
		w.Int("", int64(v.Why[i]))
	}
	w.Close(']')
	w.Close('}')
}

func (v *Widget) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"kind":`, string(v.Kind))
	if len(v.Name) > 0 {
		w.String(`"name":`, v.Name)
	}
	if len(v.Text) > 0 {
		w.String(`"text":`, v.Text)
	}
	if v.Since != nil {
		w.Int(`"since":`, int64((*v.Since)))
	}
	if len(v.Label) > 0 {
		w.String(`"label":`, v.Label)
	}
	if len(v.Mark) > 0 {
		w.String(`"mark":`, string(v.Mark))
	}
	if v.Height != 0 {
		w.Int(`"height":`, int64(v.Height))
	}
	if v.Width != 0 {
		w.Int(`"width":`, int64(v.Width))
	}
	if v.Chars != 0 {
		w.Int(`"chars":`, int64(v.Chars))
	}
	if v.Value != 0 {
		w.Int(`"value":`, int64(v.Value))
	}
	if v.Max != 0 {
		w.Int(`"max":`, int64(v.Max))
	}
	if v.Limit != 0 {
		w.Int(`"limit":`, int64(v.Limit))
	}
	if v.Slots {
		w.Bool(`"slots":`, v.Slots)
	}
	if len(v.Columns) > 0 {
		w.Open(`"columns":`, '[')
		for i := range v.Columns {
			v.Columns[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Buckets) > 0 {
		w.Open(`"buckets":`, '[')
		for i := range v.Buckets {
			v.Buckets[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Edges) > 0 {
		w.Open(`"edges":`, '[')
		for i := range v.Edges {
			v.Edges[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Cycle) > 0 {
		w.Open(`"cycle":`, '[')
		for i := range v.Cycle {
			w.Int("", int64(v.Cycle[i]))
		}
		w.Close(']')
	}
	if v.Tall {
		w.Bool(`"tall":`, v.Tall)
	}
	if v.Keep != 0 {
		w.Int(`"keep":`, int64(v.Keep))
	}
	if len(v.Over) > 0 {
		w.Open(`"over":`, '[')
		for i := range v.Over {
			w.String("", string(v.Over[i]))
		}
		w.Close(']')
	}
	if len(v.Totals) > 0 {
		w.Open(`"totals":`, '[')
		for i := range v.Totals {
			v.Totals[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Arrows) > 0 {
		w.Open(`"arrows":`, '[')
		for i := range v.Arrows {
			v.Arrows[i].Encode(w, "")
		}
		w.Close(']')
	}
	if len(v.Steps) > 0 {
		w.Open(`"steps":`, '[')
		for i := range v.Steps {
			v.Steps[i].Encode(w, "")
		}
		w.Close(']')
	}
	if v.More != 0 {
		w.Int(`"more":`, int64(v.More))
	}
	if len(v.Lines) > 0 {
		w.Open(`"lines":`, '[')
		for i := range v.Lines {
			v.Lines[i].Encode(w, "")
		}
		w.Close(']')
	}
	w.Close('}')
}

func (v *WidgetArrow) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"fromLine":`, int64(v.FromLine))
	w.Int(`"fromColumn":`, int64(v.FromColumn))
	w.Int(`"toLine":`, int64(v.ToLine))
	w.Int(`"toColumn":`, int64(v.ToColumn))
	if len(v.Mark) > 0 {
		w.String(`"mark":`, string(v.Mark))
	}
	w.Close('}')
}

func (v *WidgetBucket) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"succeeded":`, int64(v.Succeeded))
	w.Int(`"failed":`, int64(v.Failed))
	w.Close('}')
}

func (v *WidgetColumn) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"name":`, v.Name)
	w.Int(`"chars":`, int64(v.Chars))
	w.Close('}')
}

func (v *WidgetEdge) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"from":`, int64(v.From))
	w.Int(`"to":`, int64(v.To))
	w.String(`"label":`, v.Label)
	w.Close('}')
}

func (v *WidgetStep) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.Int(`"value":`, int64(v.Value))
	if len(v.Text) > 0 {
		w.String(`"text":`, v.Text)
	}
	if len(v.Label) > 0 {
		w.String(`"label":`, v.Label)
	}
	if v.Expected {
		w.Bool(`"expected":`, v.Expected)
	}
	w.Close('}')
}

func (v *WireMessage) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"m":`, v.ID)
	w.String(`"from":`, v.From)
	w.String(`"to":`, v.To)
	w.String(`"kind":`, v.MessageLabel.Kind)
	w.String(`"arg":`, v.MessageLabel.Arg)
	w.String(`"intent":`, string(v.MessageLabel.Intent))
	w.Int(`"epoch":`, v.MessageLabel.Epoch)
	w.String(`"text":`, v.Text)
	w.Int(`"leaves":`, int64(v.Leaves))
	w.Int(`"lands":`, int64(v.Lands))
	w.String(`"state":`, v.State)
	if v.Until != 0 {
		w.Int(`"until":`, int64(v.Until))
	}
	w.Close('}')
}

func (v *Witness) Encode(w *Writer, key string) {
	w.Open(key, '{')
	w.String(`"client":`, v.Client)
	w.String(`"call":`, v.Call)
	w.Int(`"event":`, int64(v.Event))
	if v.Answer != nil {
		w.String(`"answer":`, (*v.Answer))
	}
	w.Close('}')
}
