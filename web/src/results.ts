// The results page of a room or an assignment.

import { showResults } from "./results/page";
import { loaders } from "./results/sources";

const root = document.getElementById("results");
if (root) {
  const { code = "", assignment = "" } = root.dataset;
  void showResults(root, loaders(code, assignment));
}
