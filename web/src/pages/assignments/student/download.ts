// Saves a version of a student's work as a file.

import { download, fileName } from "../../../features/share/download";

const extensions: Readonly<Record<string, string>> = { lab: "py", lesson: "json" };

/** work: lab/ID, lesson/ID or design/NAME. */
export function downloadWork(work: string, text: string): void {
  const [kind = "", ...name] = work.split("/");
  download(fileName(name, extensions[kind] ?? "txt"), new Blob([text], { type: "application/octet-stream" }));
}
