// Code generated from wasm/internal/schema by make generate. DO NOT EDIT.

/** DesignRequests are about a system's text, and need no session. The modules system and system-raft handle them. */
export interface DesignRequests {
  /** breaks [I M]: the faults that can be applied to the system in the body, or its text with fault I at its moment M (both from 0). */
  breaks: BreaksResponse;
  /** describe: what the canvas shows of the system in the body. */
  describe: DesignDescription;
  /** edit: applies the gesture on the body's first line to the system on its other lines. */
  edit: EditedDesign;
  /**
   * exercise NAME [runs | run I] [secret-bytes=N] [spec-bytes=N]: an exercise, the runs that grade a design, or the result of one.
   * The body has the secret, the spec and the design's text, in that order. Only the lengths separate them, so no design can pass for
   * a spec.
   */
  exercise: ExerciseResponse;
  /** verdict: runs the system in the body, a slice at a time, without recording it. */
  verdict: VerdictResponse;
}

/** LabRequests grade a lab, in the module script-find. H is an ID that the page picks. A worker keeps up to 8 gradings. */
export interface LabRequests {
  /**
   * grade H secret=WORD | assigned=WORD | ms=N: starts or continues a grading.
   *   - secret: starts, with seeds that are derived from WORD. The body has the submission, a line "==== lab", and the lab's checks
   *     (package protocols/script/lab).
   *   - assigned: the same, but the grading stops at lab.AssignedWork.
   *   - ms: continues for about that long, or until a check ends, so that a crash loses no result.
   */
  grade: LabGrades;
  /** stop H: discards the grading with that ID, or else the search. */
  stop: Empty;
}

/** ModuleRequests need no session or room, or start a session. All modules but config handle them. */
export interface ModuleRequests {
  /**
   * attempt S R C: starts an ordinary session with the room's challenge C (from 1). The body may have the acts of an earlier response
   * to deeds, one per line, which are applied again.
   */
  attempt: Run;
  /** check: parses the scenario in the body. */
  check: Empty;
  /** close S: forgets a session. */
  close: Empty;
  /** declare PROTOCOL: its declaration. A system's depends on its text, so it comes only with a session. */
  declare: DeclareResponse;
  /**
   * join S R [B] [events=N]: starts a mirror, which is a session that follows a room's run, at branch B or else at the branch that the
   * room shows. It fails if the module lacks that branch's protocol.
   */
  join: Run;
  /** list: the module's protocols. */
  list: ListResponse;
  /** open S [override] [events=N]: starts a session with the scenario in the body. With override, the body is as for that request. */
  open: Run;
  /**
   * others [PROTOCOL]: the module's other protocols that can run the scenario in the body, without its expectations. If one is named,
   * only that one, or an error.
   */
  others: OthersResponse;
  /** override: the scenario below the body's first line, with the settings on that line in its cluster line. */
  override: TextResponse;
  /**
   * survey S [events=N]: runs all of the sandbox's incidents on the cluster that S starts with. It outlives the reopening of S, and
   * starts over if the cluster has changed. The body is as for story.
   */
  survey: SurveyProgress;
}

/**
 * RoleRequests are those of "Play a node", which the module core handles. Each is self-contained. Package protocols/play/roleplay defines
 * what the responses mean.
 */
export interface RoleRequests {
  /** roleplay PROTOCOL: its seats and rounds. */
  roleplay: Roleplay;
  /**
   * round PROTOCOL ROUND SEED SEAT: what a seat sees of a deal, or a spectator if SEAT is -1. Each line of the body is
   * "player SEAT AFTER" or "answer Q OPTION", without OPTION where the protocol decided.
   */
  round: RoundView;
}

/** RoomRequests fold a shared room's log. Package protocols/play/roomlog defines the entries. Any module can fold any room. */
export interface RoomRequests {
  /** fold R [by=P]: applies the JSON list of entries in the body. With by, it reports only that participant's outcomes. */
  fold: FoldResponse;
  /** leave R: forgets a room. Its sessions stay as they are. */
  leave: Empty;
  /** room R: starts a room without entries. */
  room: Empty;
  /** shown R T: what a display shows when the log is complete up to T, in µs since 1970 on the log's clock. */
  shown: ShownResponse;
  /** tables R: the groups in which the room plays a protocol's nodes. */
  tables: Tables;
  /** try R: what would become of each entry in the body if it were the next. It changes nothing. */
  try: TryResponse;
}

/**
 * SearchRequests run the model checker, in the modules find, raft-find and script-find. H is an ID that the page picks for a search.
 * A worker keeps up to 8 searches.
 *
 * If a run can't be searched, the error's text is meant for the user. An error in a program's goal has its line. For a program, draw
 * and futures also end after a time limit, so they may make fewer runs than requested.
 */
export interface SearchRequests {
  /**
   * draw H from=SEED runs=N: tries random runs from the same point, with real timing, slow disks and clock drift, until one has a
   * violation. tell then returns that run, shrunk, unless the exhaustive search has a counterexample.
   */
  draw: RandomRuns;
  /**
   * find H [ms=N] [memory=MB]: a body starts a search. It has the scenario up to the starting point (from text S K T), a ---- line,
   * and the bounds (package protocols/search/bounds). ms continues for about that long. memory raises the limit of a search that hit it.
   */
  find: SearchProgress;
  /** future H K seed=SEED: one of those runs. */
  future: Future;
  /** futures H K n=N from=SEED: continues the counterexample from event K, with N seeds and no further actions. */
  futures: Futures;
  /** offer: the default bounds for the scenario in the body. */
  offer: SearchDefaults;
  /** outcomes: the values that the scenario in the body can still decide at its end (search.Valency). */
  outcomes: Valency;
  /** stop H: discards a search and frees its memory. */
  stop: Empty;
  /** tell H: the counterexample as a run. */
  tell: Counterexample;
}

/** SessionRequests are about one figure's run. Unless they say otherwise, they mean its current branch. */
export interface SessionRequests {
  /** act S K [T]: applies the action in the body after event K, at T or at the next event if that is earlier. Later actions are dropped. */
  act: Run;
  /** branch S K NAME: forks the run after event K, and switches to the new branch. */
  branch: Run;
  /** challenge S: restarts the session where a challenge begins. From then on, act refuses what the rules in the body forbid. */
  challenge: Run;
  /** clocks S K L: the logical clocks of the events after K up to L, at most 2,000. */
  clocks: ClocksResponse;
  /** consistency S K: which consistency models the history meets, if the declaration has keyed. */
  consistency: ConsistencyResponse;
  /** context S MESSAGE: the message's traceparent header. */
  context: ContextResponse;
  /** costs S K T: what the run has cost by event K and time T. */
  costs: CostsResponse;
  /** count S T [PLACE]: how many events have happened by T, or by that place among the events at T. */
  count: CountResponse;
  /** deeds S: the actions of a session that attempt started. */
  deeds: Deeds;
  /**
   * export S FORMAT [from=T] [to=T] [start=N] [no-heartbeats]: the run so far in a format of package protocols/analysis/export. N is the Unix
   * time in µs at which otlp begins. It has no budget. An empty range is an error.
   */
  export: Exported;
  /** extend S T [events=N]: computes the run to T at least. */
  extend: Run;
  /**
   * fix S [events=N]: searches for the first change of settings that improves the verdict under the same faults. The body is as for
   * story.
   */
  fix: FixSearch;
  /** follow S K OP…: checks that order of the operations. Those that have not returned may be left out. */
  follow: FollowResponse;
  /** frame S K: everything that is shown after event K. */
  frame: FrameResponse;
  /** goal S [events=N]: searches a mirror's run for the goal that the room runs until. */
  goal: GoalResponse;
  /** hash S K: a mirror's hash after event K. It costs nothing at every 4,096th event. */
  hash: RunHash;
  /**
   * incident S K T I [planned]: applies all actions of incident I (from 0) or none, as act does, and records a chapter. One that waits for a phase
   * of the protocol applies them after T, and the response still shows event K. A mirror only says where the incident belongs.
   */
  incident: IncidentResponse;
  /**
   * judge S [K [own] | tried | attempt] [events=N]: checks an attempt in a fresh simulation, or without arguments continues the check.
   *   - K: the actions up to event K. With own, only on the scenario's seed, unless it is a system.
   *   - tried: the body has rules, "at T ACTION" lines and a scenario of the same protocol, separated by ---- lines.
   *   - attempt: the body has "at T ACTION" and "cluster ROLE=N…" lines, for the session's challenge on all its seeds.
   */
  judge: Judgement;
  /** lines S K: the lines of a program that event K executed. */
  lines: LinesResponse;
  /** more S [events=N]: continues the script or, in a mirror, the room's actions. */
  more: Run;
  /** name S NAME: renames the current branch. */
  name: Run;
  /** opening S K T [plays]: the run up to event K and time T, to open a room with. With plays, the whole branch. */
  opening: Opening;
  /** order S K: a linearization of the client operations up to event K, or why there is none. */
  order: OrderResponse;
  /** panel S K T NAME: a panel that is computed from the run, such as a chart or a trace. Frames don't have those. */
  panel: PanelResponse;
  /** past S K [events=N]: each event after K, including those that a Run skipped or summarized. */
  past: PastResponse;
  /** prune S NAME: deletes a branch, and those that fork from it. */
  prune: Run;
  /** replay S K: runs again from the start to event K. */
  replay: Replay;
  /**
   * sandbox S K [planned]: the sandbox's settings, and the incidents that apply after event K. planned says that a mirror has a class
   * plan's run: each incident is then tried out on a copy, in which the scenario plays on.
   */
  sandbox: SandboxState;
  /** sights S T BRANCH BRANCH [NODE]: whether each node can tell two branches apart at T. */
  sights: SightsResponse;
  /**
   * story S [sandbox|planned] [upto=K [paused=T]] [causes] [events=N]: the run in chapters. With upto, as if it stopped at event K,
   * without end, outcome or description; but for a room paused at T, a sandbox run that has ended or settled gets its end and outcome.
   * With causes, the response has nothing but more while the outcome that was told last is pending. The body may be a Reading's
   * deployment, which then limits verdicts and advice.
   */
  story: Story;
  /** switch S NAME: makes another branch current, and reports it from its first event. */
  switch: Run;
  /** sync S [events=N]: brings a mirror up to date with the entries folded since. */
  sync: Run;
  /**
   * text S [K T]: the session as a scenario, or the current branch as one that ends at event K and time T. Without them, a mirror gives
   * the current branch up to the room's clock, or with the argument "all" every branch.
   */
  text: TextResponse;
  /** until S K [events=N]: runs on from K until the goal in the body becomes true. */
  until: Run;
  /**
   * vary S [planned]: the same actions at the same times, with the NAME=VALUE settings in the body, which may use their real names. It has no
   * budget: it simulates, without a trace, up to the last action. With planned, the settings also replace the run's set actions.
   */
  vary: Variation;
  /** way S K L: a causal path from event K to event L. */
  way: WayResponse;
  /** why S K: event K and its chain of causes. */
  why: WhyResponse;
}

/** SystemRequests are about the session of a system. The modules system and system-raft handle them, ahead of [SessionRequests]. */
export interface SystemRequests {
  /** blame S K: the boxes in which requests were harmed, as of event K. */
  blame: BlameResponse;
  /** follow S K: the path, as far as event K, of the request whose ID is the body. */
  follow: PathResponse;
  /** part S K: the stage, after event K, of the part whose name is the body. */
  part: PartResponse;
  /** results S K: the end-to-end results after event K. */
  results: SystemResults;
}

/**
 * TrialRequests run experiments, and check attempts on many seeds. The modules that handle [SearchRequests] handle them too. Each is
 * self-contained, so any worker of a pool can take it.
 */
export interface TrialRequests {
  /** one X MEASURE FIRST N: an example trial among those seeds. The body is as for part. */
  one: ExampleTrial;
  /**
   * part X FIRST N: runs N seeds from FIRST at axis index X, and merges the samples. The body has samples (one per line), a ---- line,
   * and an experiment.
   */
  part: ExperimentSample;
  /** seeds FIRST LAST: checks an attempt with those seeds, up to the first failure. The body is the member tried from judge S K own. */
  seeds: SeedBatch;
}

/**
 * ConfigRequests are all that the module config handles. Unlike the tables of package schema, this one is dispatched by hand, and
 * encoding/json encodes its responses.
 */
export interface ConfigRequests {
  /** accepts PROTOCOL: the usual names of its files. */
  accepts: AcceptedFiles;
  /** fix: turns a fix into changes to the files. The body is a [Request] that has one. */
  fix: Edit;
  /** read: what the files mean for the scenario. The body is a [Request] as JSON. */
  read: Reading;
}

/** LessonRequests are all that the module lesson-grader handles. It is dispatched by hand, and encoding/json encodes its responses. */
export interface LessonRequests {
  /**
   * score: grades a submission, up to the first attempt that has not been replayed. The body is JSON, with the strings spec and
   * submission, and the list replays.
   */
  score: LessonProgress;
}

/** AcceptedFiles has names such as server.properties. */
export interface AcceptedFiles {
  names: string[];
}

/** An ActResult is what became of a room's action. */
export interface ActResult {
  /** its entry */
  n: number;
  by: number;
  /** the action itself or, if it was refused, the event before */
  event: number;
  refused?: string;
}

export interface ActionBudget {
  verb: string;
  left: number;
  of: number;
}

/** An ActionClass is a kind of action that a grant can lock, with the first words of its lines. */
export interface ActionClass {
  name: "clients" | "network" | "nodes" | "cluster";
  verbs: string[];
}

export interface AppliedIncident {
  name: string;
  /** its first action */
  event: number;
  actions: number;
}

/** An Assumption is the value that the run uses for a modeled key that no file sets. */
export interface Assumption {
  key: string;
  value: string;
  /** such as "Kafka's default" */
  reason: string;
}

/** At is a position as a room's entries have it. The events before T have happened, and at T those up to Place, or else all. */
export type At = readonly [t: number, place?: number];

/** An AttemptVerdict is the result of replaying an attempt in a fresh simulation. */
export interface AttemptVerdict {
  reached: boolean;
  /** where it was reached or came closest; 0 if that was the start */
  event: number;
  t: number;
  line: number;
  /** the goal that was missed; "holds" if an invariant was violated */
  goal?: string;
  got?: string;
  /** the action that the rules forbid, or that makes no sense there */
  refused?: string;
  /** unless it is the scenario's, the page has no run with Event */
  seed: number;
  text: string;
  /** for a failed attempt, the explanation for the reader */
  says?: string;
}

export interface BlameList {
  blame: BoxBlame[];
}

export type BlameResponse = Unfinished | BlameList;

/** A BoxBlame counts the requests that had one bad outcome in one box. See inspect.Blame. */
export interface BoxBlame {
  box: string;
  kind: string;
  count: number;
}

/** BranchInfo names a branch. A mirror's are main, b1, b2 and so on, by their numbers in the room. */
export interface BranchInfo extends Partial<Fork> {
  name: string;
}

export interface BranchOrigin {
  /** of the protocol */
  title: string;
  /** its open or scenario entry */
  n?: number;
  /** the entry with its text */
  text?: number;
  /** by a revision */
  replaced?: boolean;
}

export type BreaksResponse = DesignBreaks | TextResponse;

/** CallTotals counts the calls that a client made in one interval, and how many succeeded, failed or had an unknown outcome. */
export type CallTotals = readonly [client: string, interval: number, made: number, yes: number, no: number, unsure: number];

export interface Card {
  /** "n1" for a node, "n1/pool" for a part of it, or "@name" */
  id: string;
  title: string;
  icon: string;
  tier: number;
  control?: boolean;
  group?: string;
  ink?: number;
  busy?: number;
  queued?: number;
  excluded?: boolean;
  note?: string;
  style?: CardStyle;
  /** sentences call its node by its title */
  named?: boolean;
  /** in a stage with rows: its share of its row */
  span?: number;
  /** or it stands at the left of all rows */
  side?: boolean;
  /** the kinds of messages that leave from a node's second card */
  sends?: string[];
  receives?: string[];
  badge?: Chip;
  /** present, even if empty, when the card has room for it */
  status?: string;
  shape?: Shape;
  tokens?: number[];
  widgets?: Widget[];
  /** drawn beside a large disc */
  tally?: StageLine[];
  parts?: Card[];
}

export type CardStyle = "bare" | "heading" | "shaded";

/** A Cell is an entry of a row or a line. Only a node's rows have Epoch and Mark when they are zero. */
export interface Cell {
  text: string;
  epoch?: number;
  mark?: Mark;
  at?: number;
}

/** A Challenge is the reader's progress, as the session sees it. Only the request judge decides whether it is won. */
export interface Challenge {
  /** where the reader takes over */
  from: number;
  /** the deadline */
  until: number;
  locked: string[];
  /** the actions taken */
  did: number;
  /** and those that remain, if there is a limit */
  actions?: number;
  left: ActionBudget[];
  with?: RequiredValue[];
  goals: GoalState[];
  /** the first event at which all goals hold; not before a deadline that decides */
  reached?: number;
}

/**
 * A Change is an edit to the files. If the key is not set, Old is empty. New then goes above Line, with the same indentation, or anywhere if
 * Line is 0; if no file suits the key, File is -1 too. An ellipsis (…) in Old or New stands for a part of the line that the report leaves
 * out, such as host names.
 */
export interface Change extends Place {
  /** the key and its value, in the file's syntax */
  old?: string;
  /** empty if the key is to be removed */
  new: string;
  /** the kind of file that the key belongs in, such as "the producer's properties" */
  in: string;
  /** External means that the setting is not in any configuration file, like a keyspace's replication factor. In says where it is set. */
  external?: boolean;
  /** what else to know before making the change, in full sentences */
  note?: string;
}

/** A Chapter is a turning point of a run. It lasts until the next one, and the first begins at time 0. */
export interface Chapter {
  event: number;
  t: number;
  /** it never reveals harm: "n1 crashes" */
  title: string;
  /** the verb of the action that begins it */
  icon?: string;
  /** the narration that best explains its event */
  caption?: string;
  /** in a sandbox: the page's headline from here on */
  question?: string;
  /** and the verdict at its end, unless that is good */
  verdict?: Verdict;
  harm?: ChapterHarm;
}

/** ChapterHarm is harm that first shows in a chapter, such as "2 lost writes". */
export interface ChapterHarm {
  text: string;
  event: number;
}

export interface Chip {
  text: string;
  note?: string;
  icon?: string;
  /** absent for a box */
  style?: ChipStyle;
  mark?: Mark;
  epoch?: number;
  at?: number;
}

export type ChipStyle = "bold" | "large" | "plain";

export interface ClocksResponse {
  nodes: string[];
  /** only for events at a node */
  clocks: EventClock[];
}

export interface CommandDecl {
  name: string;
  role: string;
  letter: string;
  /** a verb phrase to show if the name is not a verb */
  does?: string;
  fields: Field[];
}

export interface ComparedIncident {
  label: string;
  protocol: string;
  incident: string;
}

/** A Comparison lists the same fault in other protocols' sandboxes. */
export interface Comparison {
  title: string;
  others: ComparedIncident[];
}

export interface ConsistencyResponse {
  /** the check has not finished: ask again */
  judging?: boolean;
  models?: ModelReport[];
}

export interface ConsoleLine {
  /** set if the line is an input */
  prompt?: string;
  text: string;
  error?: boolean;
}

export interface ContextResponse {
  /** absent for a response */
  traceparent?: string;
}

/** Costs are as in package protocols/analysis/cost. The last three are absent if the protocol has no such thing. */
export interface Costs {
  messages: number;
  bytes: number;
  asked: number;
  answered: number;
  refused: number;
  median: number;
  longest: number;
  /** the longest time that a lock was held */
  locked?: number;
  /** that others could see changes that might be undone */
  exposed?: number;
  /** that there was no leader */
  leaderless?: number;
}

export interface CostsResponse {
  costs: Costs;
}

export interface CountResponse {
  count: number;
}

/** A Counter is one of the figures that an engine declares for the scoreboard. */
export interface Counter {
  name: string;
  value: string;
  note?: string;
  /** absent if it is good */
  verdict?: Verdict;
  /** the value is the time from then to the playhead */
  since?: number;
}

/**
 * A Counterexample is a finding as a run. If the bounds inject a bug, the run differs from the start: Scenario has the bug on its
 * cluster line, and Rest is only valid after such a line.
 */
export interface Counterexample {
  /** the whole run, verified by replay; its last line expects the violation */
  scenario: string;
  /** where it leaves the given run, as in "branch NAME at=118.4ms#3" */
  fork: string;
  /** its lines after that point */
  rest: string;
  /** the key events (package protocols/search/story) */
  steps: CounterexampleStep[];
  /** false if the run needs manually controlled nodes */
  natural: boolean;
  /** replaces the given run, if the search had to end its loads */
  start?: string;
}

export interface CounterexampleStep {
  event: number;
  t: number;
  node: string;
  says: string;
}

/** A Deal is one round at one table so far. It determines the run. */
export interface Deal {
  protocol: string;
  /** from 0 */
  round: number;
  /** selects the round's variant */
  seed: number;
  /** the protocol plays the other seats */
  players: DealPlayer[];
  answers: DealAnswer[];
}

export interface DealAnswer {
  q: number;
  /** empty where the protocol decided */
  option: string;
}

export interface DealPlayer {
  seat: number;
  /** the answers to be given before they are asked: 0 unless they joined during the round */
  after: number;
}

/** A Debrief explains a finished round. It was lucky if someone chose an unsafe option, and no invariant was violated. */
export interface Debrief {
  verdict: "safe" | "lucky" | "violated";
  /** "Atomicity violated" */
  label: string;
  /** the headline, addressed to the viewer */
  title: string;
  /** how the round ended */
  text: string;
  violations: DebriefViolation[];
  /** every seat at the end */
  nodes: SeatNode[];
  /** what happened, on every node */
  steps: DebriefStep[];
  lessons: DebriefLesson[];
  /** the number of answers to keep for "Rewind and choose again" */
  rewind: number;
  /** the round, with each choice as a decide action */
  scenario: string;
}

/** A DebriefLesson says why an unsafe option that was chosen is forbidden, or what a safe one cost or avoided. */
export interface DebriefLesson {
  kind: "blamed" | "lucky" | "unsafe" | "cost" | "avoided";
  seat: number;
  lead: string;
  text: string;
}

/** A DebriefStep is one thing that happened. A player's choice is safe, lucky or blamed. */
export interface DebriefStep {
  at: number;
  /** bold, and possibly empty: "You choose “Abort alone”." */
  lead: string;
  text: string;
  kind: "event" | "fault" | "safe" | "lucky" | "blamed" | "violation";
  /** of one seat's choice; otherwise -1 */
  seat: number;
  /** a client gets its result in this step, as when a write commits */
  responds?: boolean;
}

export interface DebriefViolation {
  name: string;
  /** what the invariant requires */
  text: string;
}

/** A DecisionDecl is a point at which a person can choose for a node, with the action decide. */
export interface DecisionDecl {
  name: string;
  help: string;
  options: string[];
}

/** A Decl is a protocol's description of itself. */
export interface Decl {
  name: string;
  title: string;
  about?: string;
  layout: Layout;
  /** its runs play out over seconds rather than single messages */
  seconds?: boolean;
  /** or over minutes */
  minutes?: boolean;
  /** its name for an epoch, such as "term"; empty if it has none */
  epoch?: string;
  /** it has bulk traffic, crowds or charts */
  masses?: boolean;
  /** it decides one value, and the checker can find those still open */
  outcomes?: boolean;
  /** it says how a single copy of the data would respond */
  model?: boolean;
  /** its clients read and write keys, so all consistency models apply */
  keyed?: boolean;
  roles: RoleDecl[];
  statuses: StatusDecl[];
  kinds: KindDecl[];
  params?: Field[];
  /** the injectable bugs */
  mistakes?: Field[];
  /** the simulator's parameters, such as latency and loss */
  world?: Field[];
  commands?: CommandDecl[];
  decisions?: DecisionDecl[];
  goals?: GoalDecl[];
  panels?: PanelDecl[];
  spans?: SpanDecl[];
  invariants?: InvariantDecl[];
  assumes?: string;
  sandbox?: SandboxDecl;
  recording?: Recording;
}

export interface DeclareResponse {
  decl: Decl;
}

/** Deeds are the members of a branch entry that shows an attempt to the room. */
export interface Deeds {
  from: number;
  at: At;
  upto: number;
  acts: string[];
}

/** A DesignBreach says which part has violated an invariant. */
export interface DesignBreach {
  part: string;
  /** it has lost writes or messages that it had acknowledged */
  loses: boolean;
}

/** A DesignBreak is one of the grader's faults. */
export interface DesignBreak {
  box: string;
  title: string;
  /** at how many it can be tried */
  moments?: number;
}

export interface DesignBreaks {
  breaks: DesignBreak[];
}

export interface DesignComponent {
  name: string;
  /** visitors, service, job, proxy, breaker, queue, store, cache, coordinator or provider */
  role: string;
  /** "Kafka" */
  title: string;
  /** "" unless it is a part */
  engine: string;
  help: string;
  line: number;
  machines: string[];
  settings: DesignSetting[];
  /** the gesture; "" if it must stay */
  remove: string;
  /** the setting that matters most, such as "acks=1", or "" */
  summary: string;
  /** null until someone has placed it */
  position: DesignPoint | null;
  handlers: DesignHandler[];
  /** the region of each machine */
  placement: DesignSetting[];
  faults: DesignFault[];
  /** the gesture, without the new name */
  rename: string;
  /** the gesture, without the route's name; "" unless it is a service or visitors */
  addRoute: string;
}

/** A DesignConnection is what one handler sends to one box, or what a queue or a proxy passes on to a service. */
export interface DesignConnection {
  from: string;
  to: string;
  title: string;
  line: number;
  settings: DesignSetting[];
  remove: string;
  /** the other statements that disconnecting removes */
  also: string[];
  /** unique, and unchanged by edits of other connections */
  id: string;
  /** Via is the proxy that a request passes through, or "". The arrow ends there, since the proxy has its own connection to the service. */
  via: string;
  /** the name of the handler in From that sends it, or "" */
  handler: string;
  /** "order", "charge, refund", "consume" */
  label: string;
  /** "timeout 500ms · 3 attempts", or "" */
  detail: string;
  /** its place among the handler's connections, from 1; 0 if it is the only one */
  order: number;
}

/** A DesignDescription is a design as package protocols/compose/edit describes it. A gesture is one line that edits the text. */
export interface DesignDescription {
  components: DesignComponent[];
  connections: DesignConnection[];
  offers: DesignOffer[];
  loads: DesignLoad[];
  incidents: DesignIncident[];
  targets: DesignTarget[];
  regions: DesignRegion[];
  notes: DesignNote[];
  /** from the line "# Title:", or ""; the gesture title sets it */
  title: string;
  /** Run is the text without its title, notes and positions, on the same lines. While it is unchanged, so is the run. */
  run: string;
  /** End is when the audit starts, or else the run ends. It is a lower bound if the text waits for a goal before that. */
  end: number;
  audited: boolean;
  next: DesignStep;
}

export interface DesignExpectation {
  line: number;
  /** without the word expect */
  text: string;
  met: boolean;
  /** the value, or why there is none */
  got: string;
  unmeasured: boolean;
}

/** A DesignFault is an incident that a box offers. */
export interface DesignFault {
  kind: string;
  /** "Crash" */
  title: string;
  help: string;
  /** it hits the whole box rather than one machine */
  whole: boolean;
  /**
   * Gesture is to be followed by a box or a machine, and a time such as 12.5s. The engine picks the nearest time that works, and the
   * duration.
   */
  gesture: string;
}

export interface DesignHandler {
  /** its route, its queue, or "every" */
  name: string;
  /** "on order", "every 1s" */
  title: string;
  settings: DesignSetting[];
  remove: string;
  statements: DesignStatement[];
}

export interface DesignIncident {
  /** "10s to 22s: log.n1 crashes" */
  title: string;
  /** "" unless it is about one machine */
  machine: string;
  remove: string;
  /** of its first action */
  line: number;
  /** the title without its times */
  label: string;
  /** "" unless it is about one box */
  box: string;
  start: number;
  /** equal to Start for a single action, and -1 if nothing repairs it */
  end: number;
  /** the gesture, to be followed by a start and a duration; "" if its times depend on the run */
  move: string;
}

export interface DesignLoad {
  visitors: string;
  route: string;
  title: string;
  settings: DesignSetting[];
  start: number;
  /** 0 if it lasts for the whole run */
  end: number;
  /** requests a second */
  rate: number;
}

export interface DesignNote {
  name: string;
  text: string;
  position: DesignPoint | null;
  /** the gesture, without the new text */
  rewrite: string;
  remove: string;
}

/** A DesignOffer is a connection that can be added. */
export interface DesignOffer {
  from: string;
  to: string;
  title: string;
  help: string;
  gesture: string;
  /** Handler is where it is written, such as "on order", if the service has several. The title ends with it, in parentheses. */
  handler: string;
}

/** A DesignPoint is the center of a box or a note, in the diagram's own pixels. */
export interface DesignPoint {
  x: number;
  y: number;
}

export interface DesignRegion {
  name: string;
  machines: string[];
}

export interface DesignSetting {
  name: string;
  help: string;
  value: string;
  default: string;
  type: string;
  min: string;
  max: string;
  choices: string[];
  main: boolean;
  /** it injects a bug */
  bug: boolean;
  /** what the canvas adds a component with; "" if that is the default */
  initial: string;
  /** without the value */
  gesture: string;
}

/** A DesignStatement is a line of a handler. Its gestures are "" where they are impossible. */
export interface DesignStatement {
  line: number;
  depth: number;
  text: string;
  up: string;
  down: string;
  remove: string;
}

/** A DesignStep suggests what to do next. */
export interface DesignStep {
  text: string;
  label: string;
  gesture: string;
  /** the component to connect, if the gesture is only the likeliest of its offers */
  box: string;
  optional: boolean;
}

export interface DesignTarget {
  line: number;
  goal: string;
  title: string;
  /** if it is a number that the reader can change */
  bound: DesignSetting | null;
}

/** A DesignVerdict is the result of a design's whole run. */
export interface DesignVerdict extends SystemTotals {
  expectations: DesignExpectation[];
  /** why the run did not do all that its text says, or "" */
  stopped: string;
  /** the parts' invariants that were violated, but that their settings don't guarantee */
  lapses: string[];
  /** the failed requests that were charged, and lack another of their effects */
  charged: number;
  refunded: number;
  /** says that the consumers are too slow, or is "" */
  backlog: string;
  routes: RouteTotals[];
  chart: RequestChart;
  /** keys were overwritten, and no target tells whether that is intended */
  undecided?: boolean;
  /** the routes with lasting effects that no audit has read back */
  unaudited?: string[];
  /** one for each lapse */
  breaches?: DesignBreach[];
}

/** A DroppedLine no longer applies, or is a partition that is kept although new nodes are on neither side. */
export interface DroppedLine {
  line: string;
  why: string;
}

/**
 * An Edit makes a fix in the files. It is empty if the scenario doesn't have their settings, because their lines then don't explain its
 * verdicts.
 */
export interface Edit {
  changes?: Change[];
  /** after the changes, which may add a file */
  texts?: string[];
  /** the fix, and the defaults that follow from it, as the body for vary */
  settings?: string;
  /** as in a Reading of those texts */
  deployment?: string;
}

export interface EditedDesign {
  text: string;
  /** the name of the component that was added or renamed, or "" */
  added: string;
}

/** Empty is the response to a request that has nothing to report. */
export type Empty = Record<never, never>;

export interface Ending {
  reason: Reason;
  name?: string;
  text: string;
  event: number;
}

/** An Entry is one key of a file, or a line that could not be read. */
export interface Entry extends Place {
  status: Status;
  /** as written; empty if the line has none, or if it could be a secret */
  key: string;
  /** as written, and only for a key that the engine models */
  value?: string;
  /** what it adds to the cluster line */
  settings?: string;
  /** why it was not applied, or how the model differs, in full sentences */
  reason?: string;
  /**
   * Important marks an entry that can make the run's verdict differ from the real system's: an invalid line, a likely typo, or a key that
   * affects durability or availability but is not applied.
   */
  important?: boolean;
}

/** An EntryOutcome is what became of an entry. */
export interface EntryOutcome extends Partial<Voided> {
  n: number;
  by: number;
  k: number;
  is: string;
  b: number;
  /** where an action applies, or else where the room stands */
  at: At;
}

/** An Estimate is a proportion in parts per million, or a median in the measure's unit, with its 95% confidence interval. */
export interface Estimate {
  value: number;
  low: number;
  high: number;
  /** it is within tolerance of the published result */
  near: boolean;
}

export interface EventClock {
  k: number;
  lamport: number;
  /** a number for each node */
  vector: number[];
}

/** An EventViolation is what an event broke. The name "engine" with a line means an error in a user's program instead. */
export interface EventViolation {
  name: string;
  text: string;
  stack?: string;
  line?: number;
}

/** An ExampleTrial is empty if none of the seeds gives an example. */
export interface ExampleTrial {
  seed?: number;
  scenario?: string;
}

export interface ExecutedLine {
  line: number;
  /** "total 3 → 4" */
  effect: string;
}

/** An Exercise is a system to design (package protocols/compose/exercise). In its prose, backticks mark scenario text. */
export interface Exercise {
  title: string;
  brief: string[];
  hints: string[];
  discussion: string[];
  targets: ExerciseTarget[];
  start: string;
  reference: string;
}

export interface ExerciseFigure {
  /** an index into the exercise's targets */
  target: number;
  got: string;
  met: boolean;
  /** a target's worst figure has the lowest */
  margin: number;
}

export type ExerciseResponse = Exercise | ExerciseRuns | ExerciseResult;

export interface ExerciseResult {
  passed: boolean;
  /** why the run ended early, or "" */
  stopped: string;
  /** sentences about why figures are missed */
  causes: string[];
  /** a scenario that reproduces the run */
  text: string;
  figures: ExerciseFigure[];
}

export interface ExerciseRuns {
  /** their titles */
  runs: string[];
  /** what the grader changed in the design */
  notes: string[];
}

export interface ExerciseTarget {
  title: string;
  /** as on an expect line: ">= 95%" */
  bound: string;
}

export interface Expectation {
  line: number;
  text: string;
  ok: boolean;
  /** the check has not finished, or had nothing to check */
  unjudged?: boolean;
  got: string;
  event: number;
}

export interface ExperimentSample {
  /** the sample, as a line for a later request */
  sum: string;
  trials: number;
  /** the incomplete trials, which the estimates leave out */
  cut: number;
  measures: Estimate[];
}

export interface Exported {
  text: string;
  from: number;
  to: number;
  /** how many events the text covers */
  events: number;
  /** how many the range has */
  of: number;
  /** if those differ, a sentence that names the tool's limit */
  limit?: string;
  /** what else the tool can't show */
  warning?: string;
}

export interface FailedSeed {
  seed: number;
  verdict: AttemptVerdict;
  scenario: string;
}

/** A Failure replaces the response to a request that cannot be carried out. */
export interface Failure {
  error: Refusal;
}

export interface FaultBudget {
  name: string;
  /** in the protocol's own check, on its small cluster */
  usual: number;
  /** for other runs */
  suggested: number;
  /** it is outside the protocol's fault model */
  never: boolean;
}

/**
 * A Field is a value that the user can set: a parameter, an injectable bug, or a field of a command or goal. Its type is int, bool,
 * string, duration, time, node, share or distribution; "list of" one of these; or the name of a named string type.
 */
export interface Field {
  name: string;
  type: string;
  value?: string;
  help?: string;
  min?: string;
  max?: string;
  /** for an injectable bug, what the engine does wrong when it is on */
  mistake?: string;
  /** the real system's keys, each with an optional unit: "linger.ms:ms" */
  alias?: string;
  /** the real system's values, as THEIRS=OURS pairs */
  values?: string;
  /** the allowed values of a string */
  oneof?: string[];
  /** a positional argument, written before the name=value words */
  arg?: boolean;
  /** a named field that must be given */
  required?: boolean;
  /** a positional argument that may be omitted */
  optional?: boolean;
}

export interface Fix {
  /** the body for vary */
  settings: string;
  /** as the real system names it */
  label: string;
}

export interface FixResult {
  /** what the reruns showed, including what the fix leaves wrong */
  says?: string;
  /** absent if there is none, or nothing is wrong */
  fix?: Fix;
}

export interface FixSearch extends FixResult {
  /** ask again */
  more?: boolean;
}

/** A Flow counts the messages of one kind and intent from one node to another, and how many of them were lost. */
export type Flow = readonly [from: string, to: string, kind: string, intent: Intent, many: number, lost: number];

export interface FoldResponse {
  /** the last 500 */
  outcomes: EntryOutcome[];
  room: RoomUpdate;
}

export interface FollowResponse {
  follow: OrderCheck;
}

/** A Fork is where a branch leaves its parent. In a mirror, Event is 0 until the branch has been looked at. */
export interface Fork {
  of: string;
  event: number;
  t: number;
}

/**
 * A Frame is everything that is shown after one event. A log panel shows unsynced entries as in doubt, and
 * a crashed node lacks them.
 */
export interface Frame {
  event: number;
  t: number;
  /** in scenario notation: "507.2ms#1" */
  at: string;
  hash: string;
  nodes: NodeFrame[];
  /** only the impaired ones */
  links?: LinkFrame[];
  /** empty if there are none, but nodes are on a hash ring */
  regions?: RegionFrame[];
  /** the messages that are in flight or held */
  wire?: WireMessage[];
  rules?: string[];
  challenge?: Challenge;
  panels?: Panel[];
  invariants?: Invariant[];
  /** linearizability, where the protocol doesn't guarantee it */
  measured?: Invariant;
  score?: Score;
  counters?: Counter[];
  harm?: Harm[];
  /** the groups of a system that has regions, and so no stage */
  boxes?: Group[];
  /** without it, nodes are drawn as circles */
  stage?: Stage;
  /** what sentences call the nodes whose cards are named, by ID */
  names?: Record<string, string>;
  /** a check is still running: request the frame again */
  judging?: boolean;
  ops?: OpenOp[];
}

export interface FrameResponse {
  frame: Frame;
}

export interface Future {
  /** its lines after the counterexample's fork */
  rest: string;
  /** the position of event K, such as "131ms#1" */
  from: string;
}

/** Futures count how random continuations end (package protocols/search/futures). */
export interface Futures {
  /** with a violation */
  bad: number;
  /** inconclusive */
  cut: number;
  n: number;
  /** the first seed that passes, or 0 */
  good: number;
  /** the first that fails, or 0 */
  broken: number;
}

export interface GoalDecl {
  name: string;
  help: string;
  /** completes "Run until …"; for a measure, a noun phrase */
  label?: string;
  /** it has a numeric value, and is reached when that is not zero */
  measure?: boolean;
  fields: Field[];
}

export interface GoalPending {
  of: number;
  /** the goal is not reached before this time */
  clear: number;
  /** ask again; otherwise, extend first */
  more: boolean;
}

/** GoalReached is where displays stop. Of, Upto and At are the members of a stop entry. */
export interface GoalReached {
  of: number;
  upto: number;
  at: At;
  event: number;
}

export interface GoalResponse {
  /** null if the room waits for nothing, or the session shows another branch */
  goal: GoalSearch | null;
}

export type GoalSearch = GoalReached | GoalPending;

/** A GoalState is one goal of a challenge. Once all have been true together, those that are not limits stay OK. */
export interface GoalState {
  /** in the rules */
  line: number;
  text: string;
  ok: boolean;
  got: string;
  /** the goal and the progress toward it, for the reader */
  near?: string;
  /** replaces Near after a winning verdict */
  met?: string;
}

export interface Grant {
  can: number;
  lock: ("clients" | "network" | "nodes" | "cluster")[];
}

export interface Group {
  name: string;
  note?: string;
  columns?: number;
  tiles?: boolean;
  /** if set, the group is a box of a system */
  kind?: string;
  /** colors its note */
  mark?: Mark;
  ring?: boolean;
  /** the ring has large discs, with timers and labels */
  large?: boolean;
  keys?: RingKey[];
  selected?: RingKey;
  replicas?: string[];
}

/** A Harm counts lost writes, duplicate writes or stale reads; and, if there are any, failed writes that took effect or writes still waiting. */
export interface Harm {
  /** the name of the corresponding goal */
  name: string;
  title: string;
  /** absent where it is not measured */
  count?: number;
  /** the first case */
  says?: string;
  /** the first few cases, briefly: "m14, m15" */
  items?: string;
  /** where the first case's operation returned */
  event?: number;
}

export interface IncidentDecl {
  name: string;
  title: string;
  icon: string;
}

/** An IncidentPlace is where a room's incident entry is to put an incident. */
export interface IncidentPlace {
  /** as in a Run */
  rewound?: number;
  at: At;
}

export type IncidentResponse = Run | IncidentPlace;

export type Intent = "ack" | "ask" | "beat" | "data" | "no" | "order" | "tell" | "yes";

export interface IntervalTotals {
  flows: Flow[];
  asked: CallTotals[];
}

export interface Invariant {
  name: string;
  title: string;
  ok: boolean;
  /** it could not be checked, and Says has the reason; OK is then true */
  unjudged?: boolean;
  says: string;
  /** the setting under which it is not guaranteed */
  because?: string;
  /** why it disagrees with the counter of the same harm */
  differs?: string;
  /** where it was violated */
  event?: number;
  /** for a history, the operations that no order explains */
  ops?: number[];
}

export interface InvariantDecl {
  name: string;
  title: string;
}

export interface JudgedAttempt {
  /** as "at T ACTION" lines */
  actions?: string;
  /** the run that the verdict is about */
  scenario?: string;
  verdict: AttemptVerdict;
  /** after a win with own: how many more seeds to try */
  seeds?: number;
  /** and the body for the request seeds */
  tried?: string;
}

/** A Judgement is the progress of checking an attempt, or its result. */
export interface Judgement extends Partial<JudgedAttempt> {
  /** ask again */
  more: boolean;
  /** how many seeds */
  passed: number;
}

export interface KindDecl {
  name: string;
  intent: Intent;
  means: string;
}

/** A LabCheck is the result of one check so far. */
export interface LabCheck {
  name: string;
  title: string;
  /** the points that passing earns */
  worth: number;
  status: "pending" | "running" | "passed" | "failed" | "skipped";
  /** tried */
  seeds: number;
  /** explored by the current search */
  states: number;
  /** in steps */
  depth: number;
  /** what went wrong; if the check has passed, why a search stopped early */
  text: string;
  /** the teacher's; empty unless the check has failed */
  advice: string;
  /** what the failed check did and expected, without the advice's hints */
  summary: string;
  /** when and why the part that failed was added to the lab, or empty */
  added: string;
  /** the submission's line with an error, or else the first suggestion's, or 0 */
  line: number;
  /** the likeliest first; an error has none */
  suggestions: LabSuggestion[];
  /** the shortest failing run, without the program; empty if no single run shows the failure */
  replay: string;
  /** of that run, to look at first */
  event: number;
  /** describes that event */
  step: string;
}

export interface LabGrades {
  done: boolean;
  points: number;
  results: LabCheck[];
  /** why it is done although checks are pending, or "" */
  stopped: string;
  /** Program is only in the first response. It goes before a replay, and has the submission and the teacher's code. */
  program?: string;
}

/** A LabSuggestion is a guess at where the bug is. */
export interface LabSuggestion {
  line: number;
  reason: string;
}

export type Layout = "chain" | "keyspace" | "ring" | "star" | "tiers";

/** A LessonGrade has a part for each item that is graded so far. */
export interface LessonGrade {
  points: number;
  /** for the whole lesson */
  of: number;
  parts: LessonPart[];
  /** why the submission couldn't be read or a replay didn't finish, or "" */
  note: string;
  /** a replay crashed or hung */
  cutOff?: boolean;
}

/** A LessonPart is the result of one item. */
export interface LessonPart {
  title: string;
  passed: boolean;
  points: number;
  of: number;
  text: string;
  /** a link */
  replay?: string;
}

/** LessonProgress has the final grade, unless an attempt is pending. */
export interface LessonProgress {
  grade: LessonGrade;
  pending?: PendingAttempt;
}

export interface LineCursor {
  name: string;
  at: number;
}

export type Linearizability = "linearizable" | "not linearizable" | "unknown";

export interface Linearization {
  /** the check has not finished: ask again */
  judging?: boolean;
  verdict?: Linearizability;
  /** why the verdict is unknown */
  says?: string;
  /** the first response that no order explains */
  op?: number;
  /** an order, or a minimal set without one; empty if that takes too long */
  ops?: number[];
}

export interface LinesResponse {
  lines: ExecutedLine[];
}

/** A LinkFrame is an impaired link. One that stands for all links between two regions has the regions' names. */
export interface LinkFrame {
  from: string;
  to: string;
  state: "cut" | "lossy" | "slow";
  /** the loss rate or latency */
  says?: string;
}

export type LinkKind = "bulk" | "control" | "data" | "peer";

export type LinkState = "blocked" | "failing" | "idle" | "quiet";

export interface ListResponse {
  protocols: ProtocolName[];
}

export type Mark = "" | "caution" | "committed" | "copy" | "doubt" | "locked" | "lost" | "missing" | "outlined" | "struck" | "undone";

/** A MessageChange is an event's effect on a message that was sent earlier. */
export interface MessageChange {
  m: string;
  what: "held" | "released" | "dropped" | "duplicated" | "delayed";
  lands: number;
}

/** A MessageLabel is how a message is drawn. */
export interface MessageLabel {
  kind: string;
  arg?: string;
  intent: Intent;
  epoch?: number;
}

export type ModelOutcome = "holds" | "not checked" | "violated";

export interface ModelReport {
  name: string;
  outcome: ModelOutcome;
  says?: string;
  /** the violation follows from a weaker model's, which has the witness */
  implied: boolean;
  strongest: boolean;
  witness: Witness[];
}

export interface NodeFrame extends Partial<RingShare> {
  id: string;
  role: string;
  /** it is a client of the cluster, not a member */
  outside?: boolean;
  /** it has work or disk writes that take time */
  slowable?: boolean;
  status: string;
  epoch?: number;
  tally?: string;
  tier?: number;
  place?: number;
  /** crashed, paused, skewed, unsynced, manual, locked, ended or slow */
  flags?: string[];
  /** names and values */
  fields?: [string, string][];
  timers?: TimerState[];
  /** its first log */
  cells?: Cell[];
  /** what waits at a paused or manual node */
  inbox?: WireMessage[];
  commands?: string[];
}

export interface NodeState {
  status: string;
  epoch?: number;
  tally?: string;
  /** only from an old room's module, which shows a state once it is durable */
  from?: number;
}

/** An OpTick is a client operation on the timeline. */
export interface OpTick {
  t: number;
  /** 0 if it never returns */
  end: number;
  failed?: boolean;
  /** from when it counts as lost */
  lost?: number;
}

/** An OpTurn describes an operation's invocation or response. */
export interface OpTurn {
  op: number;
  says: string;
  /** a failure, or an unknown outcome */
  sort?: "no" | "unsure";
}

export interface OpenOp {
  op: number;
  client: string;
  text: string;
  since: number;
}

/** An Opening is the members of a room's first entry. */
export interface Opening {
  scenario: string;
  at: At;
}

/** An OrderCheck is empty if an order explains every response. */
export interface OrderCheck {
  /** the first operation whose response it does not explain */
  op?: number;
  /** what that would have been, if the protocol's model says */
  would?: string;
}

export interface OrderResponse {
  order: Linearization;
}

export interface OthersResponse {
  protocols: Translation[];
}

/**
 * An Outcome is how a run ended. The kind harm means that a counter is above zero, or that an invariant is violated that the settings
 * don't guarantee. The kind failed means that the verdict is not good, without harm.
 */
export interface Outcome {
  kind: "ok" | "harm" | "violated" | "limit" | "failed";
  /** absent for a limit, and where the model differs from the deployment */
  verdict?: Verdict;
  /** the verdict in a word or two: "Blocked" */
  label: string;
  title: string;
  /** the cause, with settings in backticks; a line is a paragraph */
  text: string;
  /** the event that "Show why" goes to */
  why?: number;
  /** a search for a fix may find one; an older module implies that by a verdict that is not good */
  fixable?: boolean;
  steps?: OutcomeStep[];
  /**
   * Pending says that reruns are still finding the faults and repairs that the outcome needs. Each story request continues them. When
   * they finish, the steps gain those, and nothing else changes.
   */
  pending?: boolean;
  /** Counters are read at the story's end, which may be long after the last frame. */
  counters?: Counter[];
  recover?: Recovery;
  compare?: Comparison;
}

/** An OutcomeCount lists the requests that had one outcome. */
export interface OutcomeCount {
  name: string;
  /** the outcome is harm to data */
  harm: boolean;
  /** why there is no count, or "" */
  unmeasured: string;
  /** of the first request */
  route: string;
  /** separated by spaces */
  ids: string;
}

/** An OutcomeStep is one of the causal steps that lead to an outcome. */
export interface OutcomeStep {
  event: number;
  t: number;
  text: string;
  /** places on the stage, such as "n1" or "n1#log" */
  pins: string[];
}

/** An Outlook is the values that a run can still decide. */
export interface Outlook {
  /** those that a run was found for */
  open: string[];
  /** those at which the search hit its limit */
  unknown: string[];
  /** a node has decided the one open value */
  decided: boolean;
}

export interface Owner {
  node: string;
  p: number;
}

/** A Pace is the period for which the log says how fast the run plays, and whether playback stops at its end. */
export interface Pace {
  from: number;
  to: number;
  stops: boolean;
}

export interface Panel {
  name: string;
  kind: PanelKind;
  legend?: string;
  /** a log's columns are numbered from 0 */
  zeroBased?: boolean;
  /** a ledger's accounts count different things, and have no total */
  mixedUnits?: boolean;
  /** in a time series, a cell's interval ends at its At times this */
  every?: number;
  rows: PanelRow[];
}

export interface PanelDecl {
  name: string;
  kind: PanelKind;
  legend?: string;
  /** shown in place of the name */
  label?: string;
  /** the stage shows the same data */
  onStage?: boolean;
  /** for a time series, which no frame has: the length of an interval */
  every?: number;
}

export type PanelKind = "chart" | "keyspace" | "ledger" | "log" | "queue" | "table" | "waterfall";

export interface PanelResponse {
  panel: Panel;
}

export interface PanelRow {
  name: string;
  node?: string;
  epoch?: number;
  /** a divider is drawn after the cell whose At has this value */
  bar?: number;
  /** in a chart: ms or % */
  unit?: string;
  cells: Cell[];
}

export interface PartName {
  name: string;
  kind: string;
}

export type PartResponse = Unfinished | PartStage;

export interface PartStage {
  stage: Stage;
}

export interface Participant {
  name: string;
  can: number;
  lock?: ("clients" | "network" | "nodes" | "cluster")[];
  away?: boolean;
  deleted?: boolean;
  /** of a budget of network faults */
  left?: number;
}

export interface PastResponse {
  events: RunEvent[];
}

export type PathResponse = Unfinished | RequestPath;

export interface PathStep {
  event: number;
  t: number;
  machine: string;
  text: string;
  tone: "" | "fault" | "harm";
  box: string;
  /** the box that a call or a request goes to, or "" */
  to: string;
  /** it is one of the few steps that tell the story */
  key: boolean;
}

/** A Pause is where playback waits for the reader to act. */
export interface Pause {
  t: number;
  reason: string;
}

/** A PendingAttempt is for the page to replay. Only its actions come from the submission. */
export interface PendingAttempt {
  /** the scenario's name on the site */
  figure: string;
  module: string;
  scenario: string;
  rules: string;
  actions: string;
  /** in each step of the replay */
  sliceEvents: number;
  /** steps, after which it has reached the event limit */
  slicesMax: number;
  /** Earlier has the request's replays. The next request has these, and then this attempt's. */
  earlier?: ReplayResult[];
}

/** A Place is a line of one of the files. */
export interface Place {
  /** its index */
  file: number;
  /** from 1; 0 stands for the whole file */
  line: number;
}

/** Playback is added in a room whose scenario plays (log version 5). */
export interface Playback {
  notes?: ScenarioNote[];
  /** in pairs: an action's event, and the participant behind it */
  authors: number[];
  incidents?: AppliedIncident[];
}

export interface ProtocolName {
  name: string;
  title: string;
}

export interface RandomRuns {
  runs: number;
  events: number;
  found: SearchFinding | null;
}

/** A Reading has the files' text, and one of Report, Other and Problem. */
export interface Reading {
  texts: string[];
  report?: Report;
  /** the settings that the scenario doesn't have yet, as the body for vary */
  pending?: string;
  /** Deployment is the report's, as the body for story, fix and survey. */
  deployment?: string;
  /** the sandbox that the files are for */
  other?: Sandbox;
  problem?: string;
}

export type Reason = "bytes" | "events" | "time" | "violated";

/** A Recording is what a recording of real code says about its run. The run can't be changed, and its texts are shown verbatim. */
export interface Recording {
  seed: string;
  end: number;
  /** degraded if the run was aborted or checked nothing */
  verdict: Verdict;
  /** the verdict in a few words */
  title: string;
  /** and in a sentence */
  text: string;
  /** further lines of the failure, such as a stack trace */
  detail?: string;
  /** the event that shows the failure, if one does */
  event?: number;
  t?: number;
  /**
   * Cited says that the outcome's steps are those that the failure cites, and that Event is one of them. Each step is pinned to the
   * sender and the receiver of its message, or to its host if it has no message.
   */
  cited?: boolean;
}

/** A Recovery would end the faults. It is an incident of the sandbox, or else action lines. */
export interface Recovery {
  /** -1 if it has lines */
  incident: number;
  title: string;
  /** an older module leaves it to the incident's declaration */
  icon?: string;
  lines?: string[];
}

/** A Refusal says why a request failed. */
export interface Refusal {
  /** the scenario line that caused it; 0 if none did */
  line: number;
  text: string;
}

export interface RegionFrame {
  name: string;
  nodes: string[];
  /** the round-trip time to each region */
  trips: number[];
}

export interface Replay {
  events: number;
  hash: string;
}

export type ReplayEnd = "cut-off" | "event-limit" | "missed" | "reached" | "refused";

/** A ReplayResult is what the replay of an attempt showed. */
export interface ReplayResult {
  end: ReplayEnd;
  /** it missed or was refused */
  why?: string;
  /** the hidden seed on which it missed, from 1; 0 for the scenario's own */
  seed?: number;
  /** a scenario on the command line, and a link in the browser */
  run?: string;
}

/** A Report says how some files configure a protocol. */
export interface Report {
  /** the real system's name */
  system: string;
  /** the engine that Settings are for */
  protocol: string;
  /** key=value words for the cluster line */
  settings: string;
  /** in the order of the files and their lines */
  entries: Entry[];
  assumed: Assumption[];
  /**
   * Unsafe lists the unsafe settings, whether or not a run shows their harm. Headline names them in one sentence, which belongs in front
   * of any summary of verdicts. Both are empty if there are none.
   */
  unsafe?: Warning[];
  headline?: string;
}

export interface RequestBar {
  ok: number;
  slow: number;
  failed: number;
  harmed: number;
  /** the first harmed request, or else the first failed one, or else the first */
  first: string;
  refused?: number;
}

/** A RequestChart has the outcomes of the visitors' requests over time. */
export interface RequestChart {
  /** of each bar; the first starts at 0 */
  width: number;
  /** when the last audit began, or 0 */
  auditAt: number;
  end: number;
  bars: RequestBar[];
}

export interface RequestPath {
  id: string;
  outcome: string;
  harmed: boolean;
  /** the number of steps left out of the middle */
  omitted: number;
  steps: PathStep[];
}

/** A RequiredValue is a value that the rules demand in a command. */
export interface RequiredValue {
  command: string;
  name: string;
  value: string;
}

export interface RingKey {
  name?: string;
  at: number;
}

/** A RingShare is a node's tokens and keys on the hash ring, in millionths of a turn from the top. */
export interface RingShare {
  places: number[];
  keys: StoredKey[];
}

export interface RoleDecl {
  name: string;
  letter: string;
  min: number;
  max: number;
  default: number;
  outside?: boolean;
  /** with at least this many nodes, the role is drawn as one */
  crowd?: number;
  help?: string;
}

export interface Roleplay {
  protocol: string;
  title: string;
  guarantee: string;
  /** in the order in which players fill them */
  seats: Seat[];
  rounds: RoundDecl[];
}

export interface RoomBranch extends Partial<BranchOrigin> {
  /** its parent, or -1 if it begins a scenario */
  of: number;
  /** where it left its parent */
  at: At;
  /** unless it is the current branch */
  stands?: At;
}

export interface RoomChallenge {
  n: number;
  b: number;
  at: At;
  rules: string;
}

/** RoomLists are each absent while they are as last reported. Participants, questions and challenges are numbered from 1. */
export interface RoomLists {
  participants?: Participant[];
  owners?: Owner[];
  branches?: RoomBranch[];
  questions?: RoomQuestion[];
  challenges?: RoomChallenge[];
  classes?: ActionClass[];
}

/** RoomPlayback is added from log version 5. */
export interface RoomPlayback {
  /** the pace sets the speed */
  auto: boolean;
  /** the entry of the current branch's last action */
  last: number;
  /** where the clock will stop */
  stop: At;
  pace: Pace | null;
}

export interface RoomQuestion extends Partial<Votes> {
  n: number;
  text: string;
  options: string[];
  free: boolean;
  named?: boolean;
  review?: boolean;
  /** with Review: how many of the options are the teacher's */
  fixed?: number;
  /** the entry that closed it */
  closed?: number;
  /** the entry that revealed the answer; in older modules, that is Closed */
  answered?: number;
}

/** A RoomUpdate is a room's state after its entries so far. The page lays it over the previous one. */
export interface RoomUpdate extends Partial<RoomPlayback>, RoomLists {
  /** the number of entries */
  n: number;
  ended: boolean;
  /** of the log */
  v?: number;
  build: string;
  rules: string[];
  /** for someone who joins now */
  usual?: Grant;
  running: boolean;
  /** Num µs of simulated time pass in Den µs */
  num: number;
  den: number;
  b: number;
  at: At;
  /** the refer entry that is in force, or 0 */
  referred?: number;
  until: Until | null;
}

export interface RoundDecl {
  title: string;
  intro: string;
}

/** A RoundTurn is the question that the table waits for. Only the seat that is asked gets its text and offers. */
export interface RoundTurn extends Partial<SeatQuestion> {
  q: number;
  seat: number;
}

/** A RoundView is what one seat may see of a deal. It has either a turn or a debrief. */
export interface RoundView {
  /** absent for a spectator */
  node?: SeatNode;
  turn?: RoundTurn;
  debrief?: Debrief;
}

/** A RouteAvailability counts one route's requests. One that was refused by design was served. */
export interface RouteAvailability {
  route: string;
  served: number;
  failed: number;
  /** the first failed request, or "" */
  first: string;
}

/** A RouteOutage is a stretch in which more than a fifth of a route's requests failed. */
export interface RouteOutage {
  route: string;
  start: number;
  end: number;
  sent: number;
  failed: number;
  /** the route served no request in the whole run */
  always: boolean;
  /** the first failed request */
  first: string;
}

export interface RouteTotals {
  name: string;
  sent: number;
  confirmed: number;
}

/**
 * A Run is what has been computed since the last one. The page keeps the current branch's events up to Keep, and appends Events.
 *
 * Any request for a Run takes since=T, so that a page that joins late need not wait for the past. Until the run reaches T, no events are
 * reported and Now stands still. Then all but the last 500 events before T are skipped.
 */
export interface Run extends Partial<Playback> {
  /** when the session starts */
  decl?: Decl;
  /** after until: whether the goal was reached */
  found?: boolean;
  /** after an incident whose phase was over: when it applies */
  rewound?: number;
  /** the scenario, if it has changed; never in a mirror */
  text?: string;
  branch: string;
  branches: BranchInfo[];
  /** the state after event Keep, in place of skipped events */
  since?: Frame;
  keep: number;
  events: RunEvent[];
  /** in a mirror: each once, and again after join or switch */
  acts?: ActResult[];
  /** the events computed so far */
  count: number;
  /** nothing more can happen up to this time */
  now: number;
  /** the script has not finished: request more */
  more: boolean;
  /** the event to show, after a request that moves the playhead */
  at?: number;
  ended?: Ending;
  expect: Expectation[];
  /** as of the last event computed */
  challenge?: Challenge;
  hash: string;
}

/**
 * A RunEvent is an event. Its number is its position in the branch, unless it has Number.
 *
 * With bulk traffic (engine.Kind.Bulk), the 100 ms after a second with 200 events are summarized. Only events that are not bulk traffic,
 * each node's last change of status and the first three narrated events are reported. The interval's last event has the totals, and is of
 * the kind many if it has nothing else. If an interval comes in parts, their totals add up.
 */
export interface RunEvent extends Partial<IntervalTotals> {
  t: number;
  k: "start" | "recv" | "timer" | "command" | "return" | "lost" | "action" | "many";
  /** empty for an action that targets none */
  n: string;
  /** the event that caused it */
  c?: number;
  /** its place among the events at its time, as in "507.2ms#1" */
  p?: number;
  /** for recv and lost: the sender */
  from?: string;
  /** and the message's ID */
  m?: string;
  /** the message, timer, command or action, as text */
  x?: string;
  /** the narration */
  notes?: string[];
  /** why it had no notable effect; shown only for the current event */
  asides?: string[];
  sends?: Send[];
  msgs?: MessageChange[];
  spans?: SpanChange[];
  /** the node's flags, separated by spaces, if they have changed */
  f?: string;
  /** if it has changed */
  s?: NodeState;
  /** the operations that begin with it */
  calls?: OpTurn[];
  /** the operations that it answers, including other nodes' */
  answers?: OpTurn[];
  bad?: EventViolation;
  /** its number, if events before it were summarized */
  e?: number;
}

/** A RunHash is what the simulations of one room compare: if the first three are equal, so is Hash. */
export interface RunHash {
  b: number;
  ev: number;
  /** the entry of the last action by then */
  a: number;
  x: string;
}

/** A Sandbox names another protocol's sandbox. */
export interface Sandbox {
  protocol: string;
  title: string;
}

export interface SandboxDecl {
  question: string;
  settings: SettingDecl[];
  /** why an incident that comes too late rewinds the run */
  rewindReason?: string;
  incidents: IncidentDecl[];
  warmup: number;
  settle: number;
}

export interface SandboxState {
  /** of each declared setting */
  values: string[];
  /** whether each declared incident applies */
  available: boolean[];
}

/** A ScenarioNote says why a line of a room's scenario did not do what its author meant. For a goal, From and To span the wait. */
export interface ScenarioNote {
  kind: "skipped" | "waiting" | "stopped";
  line: string;
  why?: string;
  from: number;
  to: number;
}

/** A Score is the clients' totals. */
export interface Score {
  sent: number;
  acknowledged: number;
  failed: number;
  /** of the acknowledged operations, by nearest rank */
  p99?: number;
}

/** SearchCoverage is what an exhaustive search left out. */
export interface SearchCoverage {
  /** why finding nothing says little */
  gap: "" | "events" | "commands" | "properties" | "unused" | "skipped";
  /** the protocol takes commands, and the bounds have none */
  idle: boolean;
  /** a bug is injected, and was not found */
  missed: boolean;
  /** properties that were never evaluated */
  unchecked: string;
  /** faults and events that never happened */
  unexplored: string;
}

export interface SearchDefaults {
  faults: FaultBudget[];
  /** the budget of timeouts: 0 for unlimited, -1 for none */
  timers: number;
  /** commands */
  asks: string[];
  small: SmallCluster;
  /** the given cluster has more nodes than a search accepts */
  tooLarge?: boolean;
}

export interface SearchFinding {
  /** the violated invariant, or "goal" if the search was for a goal */
  name: string;
  text: string;
  /** from find */
  steps?: number;
  /** from draw */
  seed?: number;
  /** with the injected bug, the run fails at this time, before the search would start */
  before?: number;
}

export interface SearchProgress {
  states: number;
  /** the depth without a violation */
  steps: number;
  /** the states in the queue */
  wait: number;
  /** states per second */
  rate: number;
  /** the memory in use */
  bytes: number;
  /** the search was exhaustive */
  all: boolean;
  /** Limit says why the search ended incomplete. */
  limit: "" | "states" | "bytes" | "moves" | "histories" | "depth" | "program" | "sampled";
  /** the protocol reads its clock, which was not explored */
  clock: boolean;
  /** the cluster is so large that a page should begin with random runs */
  large: boolean;
  /** ends the search */
  found: SearchFinding | null;
  /** only if the search was exhaustive */
  coverage?: SearchCoverage;
}

export interface Seat {
  node: string;
  /** its short name: "n2", "Payment" */
  name: string;
  /** completes "You are" */
  role: string;
  job: string;
}

export interface SeatMessage {
  kind: "from" | "to" | "timeout" | "client" | "crash" | "restart" | "choice" | "protocol";
  /** of from and to: "n1", "n2, n3" */
  peers: string;
  /** of choice and protocol: the label of the option that was picked */
  head: string;
  text: string;
  /** how often it happened in a row */
  times: number;
  /** the question is about it */
  current: boolean;
}

export interface SeatNode {
  seat: number;
  down: boolean;
  sheet: Sheet;
  /** oldest first */
  messages: SeatMessage[];
}

export interface SeatOffer {
  option: string;
  label: string;
  detail: string;
}

export interface SeatQuestion {
  text: string;
  offers: SeatOffer[];
}

export interface SeedBatch extends Partial<FailedSeed> {
  passed: number;
}

/** A Send is a message as it is sent. If no recv or lost event names it after it lands, it is waiting at a paused or manual node. */
export interface Send extends MessageLabel {
  m: string;
  to: string;
  leaves: number;
  lands: number;
  /** absent if it is in flight */
  fate?: "held" | "lost" | "cut" | "nobody";
}

export interface SettingDecl {
  param: string;
  name: string;
  choices: string[];
}

export type Shape = "circle" | "dashed" | "diamond" | "double" | "hexagon" | "octagon" | "pill" | "square";

/** A Sheet is a node's state, as its player sees it. */
export interface Sheet {
  lines: SheetLine[];
  footer: string;
  footerNote: string;
  footerMark: Mark;
  footerIcon: string;
  status: string;
  brief: string;
}

/** A SheetChip is like a [Chip] on the stage, but no member is ever absent. */
export interface SheetChip {
  text: string;
  note: string;
  style: string;
  mark: Mark;
  epoch: number;
}

export interface SheetLine {
  name: string;
  note: string;
  mark: Mark;
  chips: SheetChip[];
}

export interface ShownResponse {
  b: number;
  at: At;
}

/** A Sight compares a node's inputs in two branches since it last started. */
export interface Sight {
  node: string;
  same: boolean;
  /** the index of the first input that differs; -1 if none does */
  apart: number;
  counts: [number, number];
  down: [boolean, boolean];
  /** the last 400, only for the node named in the request */
  inputs?: [SightInput[], SightInput[]];
}

export interface SightInput {
  i: number;
  event: number;
  t: number;
  text: string;
}

export interface SightsResponse {
  /** the branches have not been computed that far: ask again */
  more: boolean;
  nodes: Sight[];
}

/** A SmallCluster is a protocol's cluster for model checking, and the commands to run on it. */
export interface SmallCluster {
  scenario: string;
  asks: string[];
}

/** A SpanChange begins a span of the node, moves its end, or ends it. A crash ends all of a node's spans. */
export interface SpanChange {
  name: string;
  on: boolean;
  /** 0 if the node doesn't know */
  until: number;
}

/** A SpanDecl is a period during which a node believes something about itself, such as holding a lease. */
export interface SpanDecl {
  name: string;
  /** completes a sentence whose subject is the node */
  means: string;
  /** shown in place of the name */
  label?: string;
}

/** A Stage is an engine.Scene. The types in this file have the fields of their namesakes in package engine, which documents them. */
export interface Stage {
  cards: Card[];
  groups?: Group[];
  links?: StageLink[];
  legend?: StageLegend[];
  phrases?: StagePhrase[];
  consoles?: StageConsole[];
  /** the tiers are rows */
  rows?: boolean;
  /** the names of the timers to draw */
  timers?: string[];
  /** the cards or groups that a thumbnail shows */
  thumbnail: string[];
}

/** A StageConsole is a client's terminal. */
export interface StageConsole {
  node: string;
  title: string;
  note?: string;
  ink?: number;
  lines?: ConsoleLine[];
  prompt?: string;
  busy?: string;
  /** the start of the action line for typed input */
  action?: string;
  /** the action line that runs the first queued statement */
  next?: string;
  queued: string[];
  examples: string[];
}

export interface StageLegend {
  sample: string;
  text?: string;
  ink?: number;
}

export interface StageLine {
  name?: string;
  role?: string;
  shape?: Shape;
  epoch?: number;
  mark?: Mark;
  note?: string;
  tag?: string;
  depth?: number;
  /** the entries in a log or queue, of which Cells may have only some */
  length?: number;
  bar?: number;
  cursors?: LineCursor[];
  strong?: boolean;
  chips?: Chip[];
  cells: Cell[];
  /** lost entries that the log no longer has */
  gone?: Cell[];
}

export interface StageLink {
  /** a card's ID, optionally with "#" and a line's name; or "@group" */
  from: string;
  to: string;
  kind: LinkKind;
  state?: LinkState;
  label?: string;
  note?: string;
  both?: boolean;
}

/** A StagePhrase is what the messages of a kind are called on the stage. */
export interface StagePhrase {
  kind: string;
  text: string;
  /** for a message with the intent "no" */
  refusal?: string;
}

export type Status = "applied" | "invalid" | "not-modeled";

export interface StatusDecl {
  name: string;
  shape: Shape;
  means?: string;
  /** shown in place of the name */
  label?: string;
}

export type StoredKey = readonly [name: string, at: number];

/**
 * A Story is a run in chapters. The requests story and fix compute the run up to its end, and extend reports those events.
 *
 * A run ends with its script or challenge, or earlier at a violation or limit. After a reader's action, it lasts at least the protocol's
 * settling time. A sandbox run ends that long after its last action, or with its script if that has a chapter and runs longer; otherwise
 * it has no end before its first action. Nor has a room before log version 5. A run is a sandbox run if it has an incident, if its script
 * is the sandbox's apart from settings and warm-up, or once story has been requested with the word sandbox.
 */
export interface Story {
  /** ask again; while the script runs, only more advances it */
  more?: boolean;
  chapters: Chapter[];
  /** at most 200: an even sample, with the first lost operations */
  ticks: OpTick[];
  /** in a challenge */
  pauses?: Pause[];
  /** where playback stops */
  end?: number;
  /** as of End */
  outcome?: Outcome;
}

export interface SurveyProgress {
  /** ask again */
  more?: boolean;
  /** in incidents, counting the run that has none */
  done: number;
  total: number;
  /** at the end */
  summary?: string;
  /** all so far */
  rows: SurveyRow[];
}

/**
 * A SurveyRow is the result of one incident, of several that only do harm together or, in the first row, of none. The verdict none means
 * that the incident doesn't apply, that a limit cut its run short, or that the model differs from the deployment.
 */
export interface SurveyRow extends FixResult {
  title: string;
  incidents: string[];
  verdict: "good" | "degraded" | "broken" | "none";
  /** the outcome's label */
  label: string;
  /** its title */
  answer: string;
  /** and its text */
  detail: string;
  /** at how many moments it was tried */
  runs: number;
  /** and how many of those had this result */
  worst: number;
  notes?: string[];
  counters?: Counter[];
  /** its run, unless the incident doesn't apply */
  text?: string;
}

export interface SystemResults extends SystemTotals {
  parts: PartName[];
}

/** SystemTotals say what became of the visitors' requests. */
export interface SystemTotals {
  confirmed: number;
  open: number;
  p50: number;
  p99: number;
  cost: number;
  counts: OutcomeCount[];
  availability?: RouteAvailability[];
  outages?: RouteOutage[];
}

export interface Table {
  /** from 1 */
  table: number;
  /** the entry that began its deal */
  of: number;
  /** how far the members have moved from their first seats */
  shift: number;
  /** the time of its last deal or choice, in µs on the server's clock */
  since: number;
  members: TableMember[];
  deal: Deal;
  /** its earlier deals, oldest first */
  played: Deal[];
}

export interface TableMember {
  p: number;
  /** -1 for one who waits for the next round */
  seat: number;
  name: string;
  /** or removed */
  away: boolean;
}

/** Tables are the groups in which a room plays a protocol's nodes. */
export interface Tables {
  /** the entry that formed them, or 0 if there are none */
  n: number;
  protocol: string;
  /** the seats at each */
  size: number;
  tables: Table[];
}

export interface TextResponse {
  text: string;
}

export interface TimerState {
  name: string;
  set: number;
  due: number;
  /** its name in the action fire */
  fire?: string;
  /** it is due, and waits for the user to fire it */
  waits?: boolean;
}

/** A Translation is a scenario, adapted to another protocol. */
export interface Translation {
  name: string;
  title: string;
  text: string;
}

export interface TryResponse {
  outcomes: EntryOutcome[];
}

/** Unfinished replaces a response until the module has computed enough of the run. The page repeats the request. */
export interface Unfinished {
  /** always true */
  more: boolean;
}

/**
 * Until is the goal that a room runs until. With Again it is reached wherever it holds, and otherwise where it becomes true. So a room
 * waits for people with the goal inbox and Again: it stands still while a message waits at a manual node.
 */
export interface Until {
  n: number;
  cond: string;
  again: boolean;
  from: At;
  limit: At;
  found: boolean;
}

export interface Valency extends Outlook {
  next: ValencyStep[];
  /** the goal deliveries */
  deliveries: number;
  /** the goal longest-wait */
  longest: number;
  /** visited */
  states: number;
  /** of states, for one value and step */
  limit: number;
}

export interface ValencyMessage {
  from: string;
  kind: string;
  label: string;
  /** the deliveries since it was sent */
  waited: number;
  /** its receiver ignores it */
  inert: boolean;
}

/** A ValencyStep is a pending message or timer, and the outlook after it. */
export interface ValencyStep extends Outlook, Partial<ValencyMessage> {
  /** the action: "deliver n1.4" */
  line: string;
  node: string;
}

/**
 * A Variation is a run with other settings. Its incidents are resolved again on the new cluster, and it loses its description, its
 * expectations and an author's chapters. It runs longer than a script that ended on a goal or a violation, and without a load it waits up
 * to a minute for open operations.
 */
export interface Variation {
  text: string;
  /** in a room: the participant behind each action */
  who?: number[];
  dropped?: DroppedLine[];
}

export type Verdict = "broken" | "degraded" | "good";

export type VerdictResponse = Unfinished | DesignVerdict;

/** Voided says why an entry had no effect, as a code and as a sentence. */
export interface Voided {
  void: string;
  say: string;
}

/** Votes are a question's results, once they are revealed. */
export interface Votes {
  counts: number[];
  who: number[];
}

/** A Warning is a setting that the real system's documentation warns against. If it is a default, File is -1. */
export interface Warning extends Place {
  key: string;
  /** as in an [Entry] or an [Assumption] */
  value?: string;
  /** what can happen and what to set instead, in full sentences */
  reason: string;
  /** the page of the documentation */
  source: string;
}

export interface WayResponse {
  /** empty if the first event did not happen before the second */
  way: number[];
}

export interface WhyResponse {
  /** the root cause is last */
  why: number[];
}

export interface Widget {
  kind: WidgetKind;
  name?: string;
  text?: string;
  /** the text is followed by the time from then to the playhead */
  since?: number;
  label?: string;
  mark?: Mark;
  /** in lines */
  height?: number;
  /** in cells */
  width?: number;
  chars?: number;
  value?: number;
  max?: number;
  limit?: number;
  slots?: boolean;
  columns?: WidgetColumn[];
  buckets?: WidgetBucket[];
  edges?: WidgetEdge[];
  /** the indexes of the edges that a graph highlights */
  cycle?: number[];
  tall?: boolean;
  /** in a grid: an index to keep in view */
  keep?: number;
  /** the cards that its columns align with */
  over?: string[];
  /** and the headings of its lines' cells */
  totals?: Chip[];
  arrows?: WidgetArrow[];
  steps?: WidgetStep[];
  /** the number of lines that did not fit */
  more?: number;
  lines?: StageLine[];
}

export interface WidgetArrow {
  fromLine: number;
  fromColumn: number;
  toLine: number;
  toColumn: number;
  mark?: Mark;
}

export interface WidgetBucket {
  succeeded: number;
  failed: number;
}

export interface WidgetColumn {
  name: string;
  chars: number;
}

export interface WidgetEdge {
  from: number;
  to: number;
  label: string;
}

export type WidgetKind = "bars" | "blocks" | "facts" | "footer" | "graph" | "grid" | "log" | "meter" | "queue" | "rows" | "states" | "steps" | "table" | "text" | "tree";

export interface WidgetStep {
  value: number;
  text?: string;
  label?: string;
  expected?: boolean;
}

export interface WireMessage extends MessageLabel {
  m: string;
  from: string;
  to: string;
  text: string;
  leaves: number;
  lands: number;
  /** empty if it is in flight, or else the reason that it isn't */
  state: string;
  /** when it is delivered if the user doesn't act */
  until?: number;
}

/** A Witness is an operation, with its last event. */
export interface Witness {
  client: string;
  call: string;
  event: number;
  answer?: string;
}
