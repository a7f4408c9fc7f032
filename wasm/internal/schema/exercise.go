package schema

type ExerciseResponse struct {
	_        union
	Exercise *Exercise
	Runs     *ExerciseRuns
	Result   *ExerciseResult
}

// An Exercise is a system to design (package protocols/compose/exercise). In its prose, backticks mark scenario text.
type Exercise struct {
	Title      string           `json:"title"`
	Brief      []string         `json:"brief"`
	Hints      []string         `json:"hints"`
	Discussion []string         `json:"discussion"`
	Targets    []ExerciseTarget `json:"targets"`
	Start      string           `json:"start"`
	Reference  string           `json:"reference"`
}

type ExerciseTarget struct {
	Title string `json:"title"`
	Bound string `json:"bound"` // as on an expect line: ">= 95%"
}

type ExerciseRuns struct {
	Runs  []string `json:"runs"`  // their titles
	Notes []string `json:"notes"` // what the grader changed in the design
}

type ExerciseResult struct {
	Passed  bool             `json:"passed"`
	Stopped string           `json:"stopped"` // why the run ended early, or ""
	Causes  []string         `json:"causes"`  // sentences about why figures are missed
	Text    string           `json:"text"`    // a scenario that reproduces the run
	Figures []ExerciseFigure `json:"figures"`
}

type ExerciseFigure struct {
	Target int    `json:"target"` // an index into the exercise's targets
	Got    string `json:"got"`
	Met    bool   `json:"met"`
	Margin int64  `json:"margin"` // a target's worst figure has the lowest
}
