// The search of an exported site, which runs in the browser.

export const Words = {
  loading: "Loading the search…",
  failed: "The search couldn’t load. Check your connection, then search again.",
} as const;
