// Text for an exported site that is opened at the wrong path or from a disk.

export enum Words {
  wrongPath = "This site was exported for a different path",
  exportAgain = "If it is your site, export it again with this path in --url, keeping any other options, and publish the new files:",
  fromDisk = "This site needs a web server",
  noFiles = "Browsers don’t run its simulations from files on a disk.",
  previewHere = "To preview it, run this command in the exported folder and open http://127.0.0.1:8000/",
  previewCopy = "To preview it, export a copy without --url, keeping any other options. Then serve the copy and open http://127.0.0.1:8000/",
  serve = "python3 -m http.server --bind 127.0.0.1",
  serveCopy = "quorumlab export preview\npython3 -m http.server --bind 127.0.0.1 --directory preview",
}

export const servedAt = (exported: string, served: string): string =>
  `It was exported for ${exported}/ but is served at ${served}/, so it can’t load its scripts and styles.`;
export const exportCommand = (url: string): string => `quorumlab export DIR --url ${url}`;
