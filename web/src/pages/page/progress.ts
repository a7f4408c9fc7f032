// The reader's progress, stored only in this browser. Lesson pages write it, and these elements display it. They update during parsing,
// before the first paint.
//
// <ql-progress lesson="elections"> gets data-state="seen" or "done", and CSS does the rest.
// <ql-left-off lesson="elections" data-at=… data-anew=…> links to the last section read and to the saved answers. It is empty on a first
// visit, and must come after the table of contents.
// <ql-finished lessons="a b c" data-one=… data-other=…> shows how many of these lessons are done. It is empty if none is.
// <ql-track chosen="basics"> remembers a learning track, until a link with data-leaves-track is followed. <ql-track way="basics"> shows
// only on that track.

/** The storage key that lesson pages write: an object that maps lesson IDs to progress. */
const storageKey = "ql-progress";
const trackKey = "ql-track";

interface LessonProgress {
  seen?: unknown;
  done?: unknown;
}

const isObject = (x: unknown): x is Record<string, unknown> => typeof x === "object" && x !== null;

/** The object stored under a key. Anything else counts as empty. */
function readObject(key: string): Record<string, unknown> {
  try {
    const stored: unknown = JSON.parse(localStorage.getItem(key) ?? "{}");
    return isObject(stored) ? stored : {};
  } catch {
    return {};
  }
}

/** The stored progress for a lesson. */
function progressOf(lesson: string): LessonProgress {
  const all = readObject(storageKey), entry = Object.hasOwn(all, lesson) ? all[lesson] : undefined;
  return isObject(entry) ? entry : {};
}

class Progress extends HTMLElement {
  connectedCallback(): void {
    this.draw();
  }

  draw(): void {
    const { seen, done } = progressOf(this.getAttribute("lesson") ?? "");
    if (done) this.dataset["state"] = "done";
    else if (seen) this.dataset["state"] = "seen";
    else delete this.dataset["state"];
  }
}

class Finished extends HTMLElement {
  connectedCallback(): void {
    this.draw();
  }

  draw(): void {
    const n = (this.getAttribute("lessons") ?? "").split(" ").filter((id) => id && progressOf(id).done).length;
    const sentence = this.dataset[n === 1 ? "one" : "other"] ?? "";
    this.textContent = n === 0 ? "" : ` ${sentence.replace("{n}", String(n))}`;
  }
}

class LeftOff extends HTMLElement {
  connectedCallback(): void {
    const { place } = readObject(`ql-lesson-${this.getAttribute("lesson") ?? ""}`), { at = "", anew = "" } = this.dataset;
    const section = [...document.querySelectorAll<HTMLAnchorElement>(".toc a")].find((a) => a.hash === `#${String(place)}`);
    if (!section) return;
    const link = (to: string, label: string): HTMLAnchorElement => Object.assign(document.createElement("a"), { href: to, textContent: label });
    this.append(link(section.hash, at.replace("{section}", section.textContent)), link("#kept", anew));
  }
}

class Track extends HTMLElement {
  connectedCallback(): void {
    const chosen = this.getAttribute("chosen");
    if (chosen) chooseTrack(chosen);
    this.draw();
  }

  draw(): void {
    this.hidden = readObject(trackKey)["id"] !== this.getAttribute("way");
  }
}

function chooseTrack(id?: string): void {
  try {
    localStorage.setItem(trackKey, JSON.stringify({ id }));
  } catch {
    // Without storage, lessons follow the course's order.
  }
}

addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.closest("[data-leaves-track]")) chooseTrack();
});

customElements.define("ql-track", Track);
customElements.define("ql-progress", Progress);
customElements.define("ql-left-off", LeftOff);
customElements.define("ql-finished", Finished);

function drawAll(): void {
  for (const e of document.querySelectorAll<Progress | Finished | Track>("ql-progress, ql-finished, ql-track")) e.draw();
}

// Redraw when another tab changes the progress or the track, or when the page returns from the back/forward cache.
addEventListener("storage", drawAll);
addEventListener("pageshow", (e) => {
  if (e.persisted) drawAll();
});

export {};
