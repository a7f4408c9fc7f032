// Drafts and scores, stored only in this browser. Each has its own key, so tabs with different labs don't overwrite each other.

export interface Score {
  readonly points: number;
  readonly of: number;
}

function read(key: string): string | undefined {
  try {
    return localStorage.getItem(key) ?? undefined;
  } catch {
    return undefined;
  }
}

/** Stores a value, or removes it if it is undefined. Returns false if storage is full or blocked. */
function write(key: string, value: string | undefined): boolean {
  try {
    if (value === undefined) localStorage.removeItem(key);
    else localStorage.setItem(key, value);
    return true;
  } catch {
    return false;
  }
}

export const readDraft = (lab: string): string | undefined => read(`ql-lab-draft:${lab}`);
export const saveDraft = (lab: string, code: string | undefined): boolean => write(`ql-lab-draft:${lab}`, code);

export function readScore(lab: string): Score | undefined {
  const [, points, of] = /^(\d+)\/(\d+)$/.exec(read(`ql-lab-score:${lab}`) ?? "") ?? [];
  return points && of ? { points: Number(points), of: Number(of) } : undefined;
}

/** Keeps the best score. A score with another total is from an earlier version of the lab, and is replaced. */
export function saveScore(lab: string, { points, of }: Score): void {
  const best = readScore(lab);
  if (best?.of !== of || best.points < points) write(`ql-lab-score:${lab}`, `${points}/${of}`);
}
