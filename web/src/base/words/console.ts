// The words of a console.

export const Words = { examples: "Examples", run: "Run", runNext: "Run next", placeholder: "Type SQL, or \\? for help" } as const;

export const input = (title: string): string => `${title}: statement`;
export const transcript = (title: string): string => `${title}: transcript`;
export const queued = (title: string): string => `${title}: queued statements`;
export const examples = (title: string): string => `${title}: examples`;
export const run = (title: string): string => `${Words.run} in ${title}`;
export const runNext = (title: string): string => `${Words.runNext} in ${title}`;
export const busy = (why: string): string => `Not sent: this session is busy (${why}).`;
