// The script of /assignments: the teacher's form.

import { adoptAssignmentKeys } from "../clients/class-client/assignment-keys";
import { startForm } from "../pages/assignments/teacher/form";

void adoptAssignmentKeys().then(startForm);
