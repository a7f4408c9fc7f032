package schema

// TrialRequests run experiments, and check attempts on many seeds. The modules that handle [SearchRequests] handle them too. Each is
// self-contained, so any worker of a pool can take it.
type TrialRequests interface {
	// part X FIRST N: runs N seeds from FIRST at axis index X, and merges the samples. The body has samples (one per line), a ---- line,
	// and an experiment.
	Part(*Request) (*ExperimentSample, error)
	// one X MEASURE FIRST N: an example trial among those seeds. The body is as for part.
	One(*Request) (*ExampleTrial, error)
	// seeds FIRST LAST: checks an attempt with those seeds, up to the first failure. The body is the member tried from judge S K own.
	Seeds(*Request) (*SeedBatch, error)
}

type ExperimentSample struct {
	Sum      string     `json:"sum"` // the sample, as a line for a later request
	Trials   uint64     `json:"trials"`
	Cut      uint64     `json:"cut"` // the incomplete trials, which the estimates leave out
	Measures []Estimate `json:"measures"`
}

// An Estimate is a proportion in parts per million, or a median in the measure's unit, with its 95% confidence interval.
type Estimate struct {
	Value int64 `json:"value"`
	Low   int64 `json:"low"`
	High  int64 `json:"high"`
	Near  bool  `json:"near"` // it is within tolerance of the published result
}

// An ExampleTrial is empty if none of the seeds gives an example.
type ExampleTrial struct {
	Seed     *uint64 `json:"seed,omitempty"`
	Scenario string  `json:"scenario,omitempty"`
}

type SeedBatch struct {
	Passed int `json:"passed"`
	*FailedSeed
}

type FailedSeed struct {
	Seed     int            `json:"seed"`
	Verdict  AttemptVerdict `json:"verdict"`
	Scenario string         `json:"scenario"`
}
