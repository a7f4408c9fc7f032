// The "Start class" button of a plan's page. The desk's link, /teach/PLAN#start=CLASS, presses it for that class.

const start = (classId?: string): void => void import("../room/start-class").then((m) => m.startClass(classId));

export function serve(): void {
  document.querySelector("[data-start-class]")?.addEventListener("click", () => start());
  const classId = new URLSearchParams(location.hash.slice(1)).get("start");
  if (!classId) return;
  // A reload or a restored tab must not start another meeting.
  history.replaceState(history.state, "", location.pathname + location.search);
  start(classId);
}
