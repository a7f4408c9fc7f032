// A design as the engine describes it. See protocols/compose/edit and wasm/composed/canvas.go. A gesture is one line that edits the text.
// Times are in µs.

/** The center of a box or a note, in the diagram's own pixels. */
export interface Point {
  readonly x: number;
  readonly y: number;
}

export interface Setting {
  readonly name: string;
  readonly help: string;
  readonly value: string;
  readonly default: string;
  readonly type: string;
  readonly min: string;
  readonly max: string;
  readonly choices: readonly string[];
  readonly main: boolean;
  /** Whether it injects a bug. */
  readonly bug: boolean;
  /** What the canvas adds a component with; "" if that is the default. */
  readonly initial: string;
  /** The gesture, without the value. */
  readonly gesture: string;
}

/** A line of a handler. Its gestures are "" where they are impossible. */
export interface Statement {
  readonly line: number;
  readonly depth: number;
  readonly text: string;
  readonly up: string;
  readonly down: string;
  readonly remove: string;
}

export interface Handler {
  /** Its route, its queue, or "every". */
  readonly name: string;
  /** "on order", "every 1s". */
  readonly title: string;
  readonly statements: readonly Statement[];
  readonly settings: readonly Setting[];
  readonly remove: string;
}

/** An incident that a box offers. */
export interface Fault {
  readonly kind: string;
  /** "Crash". */
  readonly title: string;
  readonly help: string;
  /** Whether it hits the whole box. Otherwise it hits one machine. */
  readonly whole: boolean;
  /** To be followed by a box or a machine, and a time such as 12.5s. The engine picks the nearest time that works, and the duration. */
  readonly gesture: string;
}

export interface Component {
  readonly name: string;
  /** visitors, service, job, proxy, breaker, queue, store, cache, coordinator or provider. */
  readonly role: string;
  /** "Kafka". */
  readonly title: string;
  /** "" unless it is a part. */
  readonly engine: string;
  /** The setting that matters most, such as "acks=1", or "". */
  readonly summary: string;
  readonly help: string;
  readonly line: number;
  /** null until someone has placed it. */
  readonly position: Point | null;
  readonly machines: readonly string[];
  readonly handlers: readonly Handler[];
  readonly settings: readonly Setting[];
  /** The region of each machine. */
  readonly placement: readonly Setting[];
  readonly faults: readonly Fault[];
  /** The gesture, without the new name. */
  readonly rename: string;
  /** The gesture, without the route's name; "" unless it is a service or visitors. */
  readonly addRoute: string;
  /** The gesture; "" if it must stay. */
  readonly remove: string;
}

/** What one handler sends to one box, or what a queue or a proxy passes on to a service. */
export interface Connection {
  /** Unique, and unchanged by edits of other connections. */
  readonly id: string;
  readonly from: string;
  readonly to: string;
  /** The proxy that a request passes through, or "". The arrow ends there, since the proxy has a separate connection to the service. */
  readonly via: string;
  /** The name of the handler in from that sends it, or "". */
  readonly handler: string;
  /** "order", "charge, refund", "consume". */
  readonly label: string;
  /** "timeout 500ms · 3 attempts", or "". */
  readonly detail: string;
  /** Its place among the handler's connections, from 1; 0 if it is the only one. */
  readonly order: number;
  readonly title: string;
  readonly line: number;
  readonly settings: readonly Setting[];
  readonly remove: string;
  /** The other statements that disconnecting removes. */
  readonly also: readonly string[];
}

export interface Offer {
  readonly from: string;
  readonly to: string;
  /** The handler that it is written into, such as "on order", if the service has several. The title ends with it, in parentheses. */
  readonly handler: string;
  readonly title: string;
  readonly help: string;
  readonly gesture: string;
}

export interface Target {
  readonly line: number;
  readonly goal: string;
  readonly title: string;
  /** The bound, if it is a number that the reader can change. */
  readonly bound: Setting | null;
}

export interface Load {
  readonly visitors: string;
  readonly route: string;
  readonly title: string;
  readonly start: number;
  /** 0 if it lasts for the whole run. */
  readonly end: number;
  /** Requests a second. */
  readonly rate: number;
  readonly settings: readonly Setting[];
}

export interface Incident {
  /** Of its first action. */
  readonly line: number;
  /** "10s to 22s: log.n1 crashes". */
  readonly title: string;
  /** The title without its times. */
  readonly label: string;
  /** "" unless it is about one machine, and one box. */
  readonly machine: string;
  readonly box: string;
  readonly start: number;
  /** Equal to start for a single action, and -1 if nothing repairs it. */
  readonly end: number;
  /** The gesture, to be followed by a start and a duration; "" if its times depend on the run. */
  readonly move: string;
  readonly remove: string;
}

export interface Note {
  readonly name: string;
  readonly text: string;
  readonly position: Point | null;
  /** The gesture, without the new text. */
  readonly rewrite: string;
  readonly remove: string;
}

export interface Description {
  /** From the line "# Title:", or "". The gesture `title` sets it. */
  readonly title: string;
  /** The text without its title, notes and positions, on the same lines. While this is unchanged, so is the run. */
  readonly run: string;
  readonly components: readonly Component[];
  readonly connections: readonly Connection[];
  readonly offers: readonly Offer[];
  readonly loads: readonly Load[];
  readonly incidents: readonly Incident[];
  readonly regions: readonly { readonly name: string; readonly machines: readonly string[] }[];
  readonly notes: readonly Note[];
  readonly targets: readonly Target[];
  /** When the audit starts, or else the run ends. It is a lower bound if the text waits for a goal before that. */
  readonly end: number;
  readonly audited: boolean;
  /** box: the component to connect, if the gesture is only the likeliest of its offers. */
  readonly next: { readonly text: string; readonly label: string; readonly gesture: string; readonly box: string; readonly optional: boolean };
}

/** An error in the text. Its line is 0 if it has none. */
export interface Problem {
  readonly line: number;
  readonly text: string;
}

/** The problem that an engine's refusal stands for. The figure comes from another bundle, so instanceof can't recognize one. */
export function problemOf(e: unknown): Problem | undefined {
  return e instanceof Error && "refused" in e && "line" in e ? { line: Number(e.line), text: e.message } : undefined;
}

/** Completes a gesture with a value, which may contain anything. */
export const withValue = (gesture: string, value: string): string => `${gesture} ${JSON.stringify(value)}`;

/** The gesture that places boxes and notes, by their names. */
export const placing = (positions: Iterable<readonly [string, Point]>): string =>
  ["place", ...Array.from(positions, ([name, { x, y }]) => `${name}=${Math.round(x)},${Math.round(y)}`)].join(" ");
