// The "Start class" button of a plan's page. The desk's link, /teach/PLAN#start=CLASS, presses it for that class.

const start = (classId?: string): Promise<void> => import("../../assembly/room/start-class").then((m) => m.startClass(classId));

export async function serve(): Promise<void> {
  const button = document.querySelector("[data-start-class]");
  button?.addEventListener("click", () => void start());
  const classId = new URLSearchParams(location.hash.slice(1)).get("start");
  if (classId) {
    // A reload or a restored tab must not start another meeting.
    history.replaceState(history.state, "", location.pathname + location.search);
    await start(classId);
  }
  // Until now, room-door.css has hidden the plan's answers.
  button?.setAttribute("data-idle", "");
}
