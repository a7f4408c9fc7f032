// The origin of this script. A figure may be embedded in another site, which loads nothing else of ours.

export const site = new URL(import.meta.url).origin;
/** Whether that origin has our pages. A saved file or the npm package may come without them. */
export const hasSite: boolean = true;
/** Whether the page has a different origin. That includes a sandboxed frame with an opaque origin, whatever its URL. */
export const crossOrigin = site !== self.origin;
/** Whether the page is not ours. It may still have our origin, as a blog does when the site is under a path of the same host. */
export const abroad = crossOrigin || globalThis.quorumlabEmbedded === true;
