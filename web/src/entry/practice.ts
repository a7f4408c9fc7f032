// The entry point for the pages that start and review practice sessions: the question list and /interview/practice.

import { servePanel } from "../pages/interview/panel";

for (const panel of document.querySelectorAll<HTMLElement>("[data-practice]")) servePanel(panel);
