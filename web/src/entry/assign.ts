// The script of /assignments: the teacher's form, and this browser's assignments.

import { startForm } from "../pages/assignments/teacher/form";
import { showList } from "../pages/assignments/teacher/list";

startForm(showList);
showList();
// The Back button restores the page without running this script again.
addEventListener("pageshow", (e) => e.persisted && showList());
