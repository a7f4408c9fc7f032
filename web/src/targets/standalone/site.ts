// Replaces dom/site.ts in a saved file. Only links lead to the site that it was saved from, or to the file itself if there is none.

import { saved } from "./saved";

export const site = saved.player ? new URL(saved.player).origin : location.href;
export const hasSite = Boolean(saved.player);
export const abroad = true;
/** Selects the replacement for engine/other-site.ts. */
export const crossOrigin = true;
