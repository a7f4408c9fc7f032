// The page of a teacher's answers.

import { AnswersPage } from "../pages/answers/page";

const root = document.getElementById("answers");
if (root) {
  const page = new AnswersPage(root, root.dataset["folder"] ?? "");
  page.start();
  // Opening a link on this page changes only the fragment.
  addEventListener("hashchange", () => location.hash.startsWith("#key=") && page.start());
}
