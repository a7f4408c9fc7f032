// The code that a student and their teacher both see for a submission.

import { sha256 } from "../grading/sha256";
import type { Receipt } from "./api";

/** The first part identifies the text, and was the whole code in earlier releases. The second identifies the student and the attempt. */
export function receiptCode(student: string, receipt: Pick<Receipt, "sha256" | "attempt">): string {
  const submission = sha256(`${student} ${receipt.attempt} ${receipt.sha256}`);
  return `${receipt.sha256.slice(0, 8)}-${submission.slice(0, 6)}`;
}
