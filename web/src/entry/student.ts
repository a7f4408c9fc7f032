// A class's page for a student.

import { HomePage } from "../pages/student/page";
import { poll } from "../pages/student/poll";

const root = document.getElementById("student");
if (root) {
  const page = new HomePage(root, root.dataset["class"] ?? "");
  poll((returned) => page.update(returned));
  // Opening a private link on this page changes only the fragment.
  addEventListener("hashchange", () => location.hash.startsWith("#student=") && location.reload());
}
