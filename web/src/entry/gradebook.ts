// A class's page for its teacher.

import { showGradebook } from "../pages/gradebook/page";

const root = document.getElementById("gradebook");
if (root) void showGradebook(root, root.dataset["class"] ?? "", root.dataset["homework"] ?? "");
