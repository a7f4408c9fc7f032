package schema

import "quorumlab/protocols/engine"

type VerdictResponse struct {
	_          union
	Unfinished *Unfinished
	Verdict    *DesignVerdict
}

// A DesignVerdict is the result of a design's whole run.
type DesignVerdict struct {
	SystemTotals
	Expectations []DesignExpectation `json:"expectations"`
	Stopped      string              `json:"stopped"` // why the run did not do all that its text says, or ""
	Lapses       []string            `json:"lapses"`  // the parts' invariants that were violated, but that their settings don't guarantee
	Charged      int                 `json:"charged"` // the failed requests that were charged, and lack another of their effects
	Refunded     int                 `json:"refunded"`
	Backlog      string              `json:"backlog"` // says that the consumers are too slow, or is ""
	Routes       []RouteTotals       `json:"routes"`
	Chart        RequestChart        `json:"chart"`
	Undecided    bool                `json:"undecided" ts:"optional"` // keys were overwritten, and no target tells whether that is intended
	Unaudited    []string            `json:"unaudited" ts:"optional"` // the routes with lasting effects that no audit has read back
	Breaches     []DesignBreach      `json:"breaches" ts:"optional"`  // one for each lapse
}

// A DesignBreach says which part has violated an invariant.
type DesignBreach struct {
	Part  string `json:"part"`
	Loses bool   `json:"loses"` // it has lost writes or messages that it had acknowledged
}

type DesignExpectation struct {
	Line       int    `json:"line"`
	Text       string `json:"text"` // without the word expect
	Met        bool   `json:"met"`
	Got        string `json:"got"` // the value, or why there is none
	Unmeasured bool   `json:"unmeasured"`
}

type RouteTotals struct {
	Name      string `json:"name"`
	Sent      int    `json:"sent"`
	Confirmed int    `json:"confirmed"`
}

// A RequestChart has the outcomes of the visitors' requests over time.
type RequestChart struct {
	Width   engine.Duration `json:"width"`   // of each bar; the first starts at 0
	AuditAt engine.Time     `json:"auditAt"` // when the last audit began, or 0
	End     engine.Time     `json:"end"`
	Bars    []RequestBar    `json:"bars"`
}

type RequestBar struct {
	OK     int    `json:"ok"`
	Slow   int    `json:"slow"`
	Failed int    `json:"failed"`
	Harmed int    `json:"harmed"`
	First  string `json:"first"` // the first harmed request, or else the first failed one, or else the first

	Refused int `json:"refused" ts:"optional"`
}

type BreaksResponse struct {
	_   union
	All *DesignBreaks
	One *TextResponse
}

type DesignBreaks struct {
	Breaks []DesignBreak `json:"breaks"`
}

// A DesignBreak is one of the grader's faults.
type DesignBreak struct {
	Box     string `json:"box"`
	Title   string `json:"title"`
	Moments int    `json:"moments,omitempty"` // at how many it can be tried
}
