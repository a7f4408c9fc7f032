package schema

// In a request's syntax, S is the name that the page gave to a session, and R the name that it gave to a room. K is a number of events
// (0: before the first), and T a time. events=N is a budget: the request computes at most about N events.

// ModuleRequests need no session or room, or start a session. All modules but config handle them.
type ModuleRequests interface {
	// list: the module's protocols.
	List(*Request) (*ListResponse, error)
	// declare PROTOCOL: its declaration. A system's depends on its text, so it comes only with a session.
	Declare(*Request) (*DeclareResponse, error)
	// check: parses the scenario in the body.
	Check(*Request) (*Empty, error)
	// others [PROTOCOL]: the module's other protocols that can run the scenario in the body, without its expectations. If one is named,
	// only that one, or an error.
	Others(*Request) (*OthersResponse, error)
	// override: the scenario below the body's first line, with the settings on that line in its cluster line.
	Override(*Request) (*TextResponse, error)
	// open S [override] [events=N]: starts a session with the scenario in the body. With override, the body is as for that request.
	Open(*Request) (*Run, error)
	// join S R [B] [events=N]: starts a mirror, which is a session that follows a room's run, at branch B or else at the branch that the
	// room shows. It fails if the module lacks that branch's protocol.
	Join(*Request) (*Run, error)
	// attempt S R C: starts an ordinary session with the room's challenge C (from 1). The body may have the acts of an earlier response
	// to deeds, one per line, which are applied again.
	Attempt(*Request) (*Run, error)
	// close S: forgets a session.
	Close(*Request) (*Empty, error)
	// survey S [events=N]: runs all of the sandbox's incidents on the cluster that S starts with. It outlives the reopening of S, and
	// starts over if the cluster has changed. The body is as for story.
	Survey(*Request) (*SurveyProgress, error)
}

// SessionRequests are about one figure's run. Unless they say otherwise, they mean its current branch.
type SessionRequests interface {
	// more S [events=N]: continues the script or, in a mirror, the room's actions.
	More(*Request) (*Run, error)
	// extend S T [events=N]: computes the run to T at least.
	Extend(*Request) (*Run, error)
	// act S K [T]: applies the action in the body after event K, at T or at the next event if that is earlier. Later actions are dropped.
	Act(*Request) (*Run, error)
	// until S K [events=N]: runs on from K until the goal in the body becomes true.
	Until(*Request) (*Run, error)

	// branch S K NAME: forks the run after event K, and switches to the new branch.
	Branch(*Request) (*Run, error)
	// switch S NAME: makes another branch current, and reports it from its first event.
	Switch(*Request) (*Run, error)
	// name S NAME: renames the current branch.
	Name(*Request) (*Run, error)
	// prune S NAME: deletes a branch, and those that fork from it.
	Prune(*Request) (*Run, error)
	// sights S T BRANCH BRANCH [NODE]: whether each node can tell two branches apart at T.
	Sights(*Request) (*SightsResponse, error)

	// frame S K: everything that is shown after event K.
	Frame(*Request) (*FrameResponse, error)
	// panel S K T NAME: a panel that is computed from the run, such as a chart or a trace. Frames don't have those.
	Panel(*Request) (*PanelResponse, error)
	// past S K [events=N]: each event after K, including those that a Run skipped or summarized.
	Past(*Request) (*PastResponse, error)
	// count S T [PLACE]: how many events have happened by T, or by that place among the events at T.
	Count(*Request) (*CountResponse, error)
	// why S K: event K and its chain of causes.
	Why(*Request) (*WhyResponse, error)
	// way S K L: a causal path from event K to event L.
	Way(*Request) (*WayResponse, error)
	// clocks S K L: the logical clocks of the events after K up to L, at most 2,000.
	Clocks(*Request) (*ClocksResponse, error)
	// lines S K: the lines of a program that event K executed.
	Lines(*Request) (*LinesResponse, error)
	// costs S K T: what the run has cost by event K and time T.
	Costs(*Request) (*CostsResponse, error)
	// context S MESSAGE: the message's traceparent header.
	Context(*Request) (*ContextResponse, error)
	// replay S K: runs again from the start to event K.
	Replay(*Request) (*Replay, error)

	// order S K: a linearization of the client operations up to event K, or why there is none.
	Order(*Request) (*OrderResponse, error)
	// follow S K OP…: checks that order of the operations. Those that have not returned may be left out.
	Follow(*Request) (*FollowResponse, error)
	// consistency S K: which consistency models the history meets, if the declaration has keyed.
	Consistency(*Request) (*ConsistencyResponse, error)

	// text S [K T]: the session as a scenario, or the current branch as one that ends at event K and time T. Without them, a mirror gives
	// the current branch up to the room's clock, or with the argument "all" every branch.
	Text(*Request) (*TextResponse, error)
	// opening S K T [plays]: the run up to event K and time T, to open a room with. With plays, the whole branch.
	Opening(*Request) (*Opening, error)
	// export S FORMAT [from=T] [to=T] [start=N] [no-heartbeats]: the run so far in a format of package protocols/analysis/export. N is the Unix
	// time in µs at which otlp begins. It has no budget. An empty range is an error.
	Export(*Request) (*Exported, error)

	// story S [sandbox|planned] [upto=K [paused=T]] [causes] [events=N]: the run in chapters. With upto, as if it stopped at event K,
	// without end, outcome or description; but for a room paused at T, a sandbox run that has ended or settled gets its end and outcome.
	// With causes, the response has nothing but more while the outcome that was told last is pending. The body may be a Reading's
	// deployment, which then limits verdicts and advice.
	Story(*Request) (*Story, error)
	// sandbox S K [planned]: the sandbox's settings, and the incidents that apply after event K. planned says that a mirror has a class
	// plan's run: each incident is then tried out on a copy, in which the scenario plays on.
	Sandbox(*Request) (*SandboxState, error)
	// incident S K T I [planned]: applies all actions of incident I (from 0) or none, as act does, and records a chapter. One that waits for a phase
	// of the protocol applies them after T, and the response still shows event K. A mirror only says where the incident belongs.
	Incident(*Request) (*IncidentResponse, error)
	// vary S [planned]: the same actions at the same times, with the NAME=VALUE settings in the body, which may use their real names. It has no
	// budget: it simulates, without a trace, up to the last action. With planned, the settings also replace the run's set actions.
	Vary(*Request) (*Variation, error)
	// fix S [events=N]: searches for the first change of settings that improves the verdict under the same faults. The body is as for
	// story.
	Fix(*Request) (*FixSearch, error)

	// challenge S: restarts the session where a challenge begins. From then on, act refuses what the rules in the body forbid.
	Challenge(*Request) (*Run, error)
	// judge S [K [own] | tried | attempt] [events=N]: checks an attempt in a fresh simulation, or without arguments continues the check.
	//   - K: the actions up to event K. With own, only on the scenario's seed, unless it is a system.
	//   - tried: the body has rules, "at T ACTION" lines and a scenario of the same protocol, separated by ---- lines.
	//   - attempt: the body has "at T ACTION" and "cluster ROLE=N…" lines, for the session's challenge on all its seeds.
	Judge(*Request) (*Judgement, error)
	// deeds S: the actions of a session that attempt started.
	Deeds(*Request) (*Deeds, error)

	// sync S [events=N]: brings a mirror up to date with the entries folded since.
	Sync(*Request) (*Run, error)
	// goal S [events=N]: searches a mirror's run for the goal that the room runs until.
	Goal(*Request) (*GoalResponse, error)
	// hash S K: a mirror's hash after event K. It costs nothing at every 4,096th event.
	Hash(*Request) (*RunHash, error)
}

// RoomRequests fold a shared room's log. Package protocols/play/roomlog defines the entries. Any module can fold any room.
type RoomRequests interface {
	// room R: starts a room without entries.
	Room(*Request) (*Empty, error)
	// fold R [by=P]: applies the JSON list of entries in the body. With by, it reports only that participant's outcomes.
	Fold(*Request) (*FoldResponse, error)
	// try R: what would become of each entry in the body if it were the next. It changes nothing.
	Try(*Request) (*TryResponse, error)
	// shown R T: what a display shows when the log is complete up to T, in µs since 1970 on the log's clock.
	Shown(*Request) (*ShownResponse, error)
	// tables R: the groups in which the room plays a protocol's nodes.
	Tables(*Request) (*Tables, error)
	// leave R: forgets a room. Its sessions stay as they are.
	Leave(*Request) (*Empty, error)
}

// Empty is the response to a request that has nothing to report.
type Empty struct{}

// A Failure replaces the response to a request that cannot be carried out.
type Failure struct {
	Error Refusal `json:"error"`
}

// A Refusal says why a request failed.
type Refusal struct {
	Line int    `json:"line"` // the scenario line that caused it; 0 if none did
	Text string `json:"text"`
}
