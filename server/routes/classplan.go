package routes

import (
	"regexp"
	"slices"

	"quorumlab/protocols/scenario"
	"quorumlab/server/catalog"
	"quorumlab/server/internal/pages"
	"quorumlab/server/lesson"
)

// A classPlan is the JSON that a scenario's page passes to a room opened from it (web/src/clients/room-client/ready.ts). Part is the index of the
// step that starts with this scenario.
type classPlan struct {
	Part int        `json:"part"`
	Plan []planStep `json:"plan"`
	Held string     `json:"held,omitempty"` // the lesson whose answers it lacks
}

// A planStep continues a class with a run or "Play a node".
type planStep struct {
	Name   string `json:"name"`
	Run    string `json:"run,omitempty"`
	At     string `json:"at,omitempty"`
	Until  string `json:"until,omitempty"`
	Branch string `json:"branch,omitempty"`
	Page   string `json:"page,omitempty"`  // only in a site's own plan, for a step without a run
	Roles  string `json:"roles,omitempty"` // the protocol to play at tables

	Minutes int      `json:"minutes,omitempty"`
	View    []string `json:"view,omitempty"`

	Text    string   `json:"text,omitempty"` // the question
	Options []string `json:"options,omitempty"`
	Right   string   `json:"right,omitempty"` // the correct option
	Why     string   `json:"why,omitempty"`   // its explanation
	Whys    []string `json:"whys,omitempty"`  // an explanation for each option
	See     string   `json:"see,omitempty"`   // for a run with hidden actions: the time to look at
	Goal    string   `json:"goal,omitempty"`

	Challenge *pages.StageChallenge `json:"challenge,omitempty"`

	Presses []string `json:"presses,omitempty"` // button labels, from which the room takes its next step
}

// classPlanJSON returns the class plan that includes a scenario, or "" if none does. of is the ID of the lesson whose plan to try
// first.
func (s *Server) classPlanJSON(scenario, at, of string) string {
	return planJSON(s.findPlan(scenario, at, of))
}

// planJSON returns a plan that starts at the given step, or "" if it has no such step.
func planJSON(plan []pages.Stage, start int) string {
	if start < 0 || start >= len(plan) {
		return ""
	}
	made := classPlan{Part: start, Plan: make([]planStep, len(plan))}
	if plan[start].Held {
		made.Held = plan[start].Lesson
	}
	for i, x := range plan {
		made.Plan[i] = planStep{Name: x.Heading, Run: x.Opens, At: x.At, Until: x.Until, Roles: x.Roles, Text: x.Ask.Text, Options: x.Ask.Options, Goal: x.Goal, View: x.View, Why: x.Why, Whys: x.Ask.Whys, See: x.See, Presses: x.Presses}
		made.Plan[i].Branch, made.Plan[i].Challenge = x.Branch, x.Challenge
		made.Plan[i].Minutes = x.To - x.From
		if x.Ask.Right > 0 && x.Ask.Right <= len(x.Ask.Options) {
			made.Plan[i].Right = x.Ask.Options[x.Ask.Right-1]
		}
		if x.Part != "" && x.Opens == "" {
			made.Plan[i].Page = x.Page()
		}
	}
	return string(asJSON(made))
}

// description matches the comments at the top of a scenario.
var description = regexp.MustCompile(`^(#.*\n|\n)*`)

// withoutSpoilers gives a scenario of a class plan the name of its step, because its own title and description may tell the answer.
func (s *Server) withoutSpoilers(x catalog.Scenario) catalog.Scenario {
	if plan, i := s.findPlan(x.Name, "", ""); i >= 0 {
		program, lines := scenario.CutProgram(x.Text)
		x.Text = program + "# Title: " + plan[i].Heading + "\n" + description.ReplaceAllString(lines, "")
	}
	return x
}

// hidesActions reports whether the plan hides the scenario's actions from the class.
func (s *Server) hidesActions(scenario, at, of string) bool {
	plan, start := s.findPlan(scenario, at, of)
	return start >= 0 && slices.Contains(plan[start].View, pages.Curtain)
}

// followsUp reports whether a step is a replay or a lesson's challenge. A link to its scenario leads to the poll on that, if there is one.
func followsUp(x pages.Stage) bool { return x.Part != "" && x.Ask.Text == "" }

// findPlan returns the plan that includes a scenario and the index of its step, or -1. It prefers a step that starts at the given
// time, and otherwise takes the first step with that scenario.
func (s *Server) findPlan(scenario, at, of string) (plan []pages.Stage, start int) {
	var plans [][]pages.Stage
	if l, ok := s.now().lesson(of, lesson.English); ok {
		plans = append(plans, s.planOf(l))
	}
	plans = append(plans, s.words.Teach.Stages)
	if l, ok := s.now().lesson(catalog.Scenario{Name: scenario}.Lesson(), lesson.English); ok {
		plans = append(plans, s.planOf(l))
	}
	for _, matches := range []func(pages.Stage) bool{
		func(x pages.Stage) bool { return x.Opens == scenario && x.At == at && !followsUp(x) },
		func(x pages.Stage) bool { return x.Opens == scenario },
	} {
		for _, plan := range plans {
			if i := slices.IndexFunc(plan, matches); i >= 0 {
				return plan, i
			}
		}
	}
	return nil, -1
}
