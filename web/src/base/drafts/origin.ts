// Names the separate draft of an example or a link after it, so that opening that again finds the reader's edits. Each function gives the
// start of the draft's ID.

export const exampleOrigin = (name: string): string => `example/${name}/`;

/** fragment includes the "#". It may have 64 kB, so the name has its FNV-1a hash. */
export function linkOrigin(fragment: string): string {
  let hash = 0x811c9dc5;
  for (let i = 0; i < fragment.length; i++) hash = Math.imul(hash ^ fragment.charCodeAt(i), 0x01000193);
  return `link/${(hash >>> 0).toString(36)}/`;
}
