// Replaces dom/site.ts in the npm package. The page is never ours, and no requests go to other origins.

export const site = location.origin;
export const hasSite = false;
export const abroad = true;
/** Selects the replacement for engine/other-site.ts. */
export const crossOrigin = true;
