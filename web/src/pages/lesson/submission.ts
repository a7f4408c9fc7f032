// Writes a lesson's submission, and reads one back when a draft is restored. protocols/play/answerkey documents the key and the format.

export interface Option {
  readonly value: string;
  readonly text: string;
  readonly hash: string;
  readonly right?: boolean;
}

export interface Wording {
  readonly language: string;
  readonly ask: string;
  readonly hash: string;
  readonly options?: readonly Option[];
}

export interface Item {
  readonly id: string;
  readonly kind: "prediction" | "question" | "challenge" | "written";
  readonly label: string;
  /** English first. */
  readonly wordings: readonly [Wording, ...Wording[]];
  /** The scenario's name on the site. */
  readonly figure?: string;
  readonly scenario?: string;
  readonly rules?: string;
  readonly module?: string;
  readonly impossible?: boolean;
}

const members = ["id", "asked", "choice", "chose", "text", "actions"] as const;

export type Answer = Partial<Record<(typeof members)[number], string | undefined>>;

export interface Submission {
  readonly language: string;
  readonly answers: readonly Answer[];
}

const version = 1;

export const itemsOf = (spec: string): readonly Item[] => (JSON.parse(spec) as { items: Item[] }).items;

export const wordingOf = ({ wordings }: Item, language: string): Wording => wordings.find((w) => w.language === language) ?? wordings[0];

export const printSubmission = ({ language, answers }: Submission): string => JSON.stringify({ version, language, answers });

/** Returns undefined for a text that is not a submission. */
export function parseSubmission(text: string): Submission | undefined {
  let all: Record<string, unknown>;
  try {
    all = Object(JSON.parse(text)) as typeof all;
  } catch {
    return undefined;
  }
  const { language, answers } = all;
  if (all["version"] !== version || !Array.isArray(answers)) return undefined;
  const answerOf = (entry: Record<string, unknown> | null): Answer => Object.fromEntries(members.flatMap((name) => (typeof entry?.[name] === "string" ? [[name, entry[name]]] : [])));
  return { language: typeof language === "string" ? language : "", answers: answers.map(answerOf) };
}

/** Each item's answer, which is empty if it has none. An answer is used once, and an item gets one, so listing every option gains nothing. */
export function match(items: readonly Item[], answers: readonly Answer[]): Answer[] {
  const matched = new Map<Item, Answer>(), left = [...answers];
  for (const [byID, byText] of [[true, true], [false, true], [true, false]]) {
    for (const item of items.filter((item) => !matched.has(item))) {
      const i = left.findIndex((a) => (!byID || a.id === item.id) && (!byText || item.wordings.some((w) => w.hash === a.asked)));
      if (i >= 0) matched.set(item, left.splice(i, 1)[0] ?? {});
    }
  }
  return items.map((item) => matched.get(item) ?? {});
}

/** The chosen option, or undefined if it is gone or revised. */
export const chosen = (options: readonly Option[], a: Answer): Option | undefined => options.find((o) => o.hash === a.chose) ?? options.find((o) => o.value === a.choice);
