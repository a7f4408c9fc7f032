// A class's page for a student.

import { HomePage } from "./student/page";
import { poll } from "./student/poll";
import { takeLink } from "./student/private-link";

const root = document.getElementById("student");
if (root) {
  takeLink();
  const page = new HomePage(root, root.dataset["class"] ?? "");
  poll((returned) => page.update(returned));
  // Opening a private link on this page changes only the fragment.
  addEventListener("hashchange", () => takeLink() && location.reload());
}
