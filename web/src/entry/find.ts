// Search as you type. The server does the ranking: results from /find appear below the field, or replace the results on /find itself.
// Without this script, the form submits to /find. Results link to runs, so a teacher's class code is shown here too.
// An exported site has no server, and ranks in the browser instead (static/search.ts).

import { showClassCode } from "../pages/page/class-code";
import { Words } from "../base/words/find";

/** The query is sent after this long without typing. */
const debounceMs = 150;

/** Moves focus between the field and the results. One of stops has focus. */
function moveFocus(stops: readonly HTMLElement[], by: number): void {
  const at = stops.indexOf(document.activeElement as HTMLElement);
  stops[Math.min(Math.max(at + by, 0), stops.length - 1)]?.focus();
}

const parse = (html: string): Document => new DOMParser().parseFromString(html, "text/html");

/** Returns an element that holds only a message, in place of results. */
function notice(text: string): HTMLElement {
  const { body } = parse('<p class="said"></p>');
  body.firstElementChild?.append(text);
  return body;
}

function serve(form: HTMLFormElement): void {
  const field = form.querySelector("input"), dropdown = form.querySelector<HTMLElement>(".panel"), status = form.querySelector("[role=status]");
  if (!field || !dropdown || !status) return;
  const page = document.getElementById("answers"), place = page ?? dropdown;
  let debounce = 0, inFlight: AbortController | undefined;

  /** If focus has left the form, a late response must not reopen the results. */
  let blurred = false;
  form.addEventListener("focusin", () => (blurred = false));
  form.addEventListener("focusout", () => (blurred = true));

  const show = (open: boolean): void => {
    if (page) return;
    const opened = open && dropdown.hidden;
    dropdown.hidden = !open;
    // A phone's keyboard covers the lower half of the screen.
    if (opened && dropdown.getBoundingClientRect().top > (visualViewport?.height ?? innerHeight) / 2) form.scrollIntoView();
  };

  const present = (found: HTMLElement): void => {
    status.textContent = [found.querySelector(".said"), found.querySelector("li b")].map((e) => e?.textContent ?? "").join(" ");
    place.replaceChildren(...found.childNodes);
    show(!blurred);
  };

  const local = window.quorumlabSearch;
  let loaded = false;

  /** Returns the element that holds the results. to: the search page for the query. */
  const ask = async (query: string, to: URL, signal: AbortSignal): Promise<HTMLElement | null> => {
    if (!local) return parse(await (await fetch(to, { signal })).text()).getElementById("answers");
    if (!loaded) present(notice(Words.loading));
    try {
      const html = await local(query);
      loaded = true;
      return parse(html).body;
    } catch (e) {
      console.error(e);
      loaded = false;
      return notice(Words.failed);
    }
  };

  const search = async (): Promise<void> => {
    const query = field.value.trim(), to = new URL(page ? location.pathname : form.action, location.href);
    inFlight?.abort();
    if (!query) {
      show(false);
      return;
    }
    const { signal } = (inFlight = new AbortController());
    to.searchParams.set("q", query);
    const found = await ask(query, to, signal);
    if (!found || signal.aborted) return;
    present(found);
    if (page) history.replaceState(null, "", to);
  };

  if (local && page) {
    field.value ||= new URLSearchParams(location.search).get("q") ?? "";
    void search();
    // Loading the page again would build the index again.
    form.addEventListener("submit", (e) => {
      e.preventDefault();
      void search();
    });
  }

  field.addEventListener("input", () => {
    clearTimeout(debounce);
    // Errors can be ignored, since submitting the form still works.
    debounce = window.setTimeout(() => void search().catch(() => undefined), debounceMs);
  });
  field.addEventListener("focus", () => show(field.value.trim() !== "" && dropdown.childElementCount > 0));
  form.parentElement?.addEventListener("keydown", (e) => {
    const stops = [field, ...place.querySelectorAll("a")];
    if (!stops.includes(e.target as HTMLInputElement)) return;
    if (e.key === "ArrowDown" || e.key === "ArrowUp") {
      e.preventDefault();
      moveFocus(stops, e.key === "ArrowDown" ? 1 : -1);
    } else if (e.key === "Escape" && !dropdown.hidden) {
      e.preventDefault();
      field.focus();
      show(false);
    }
  });
  const leave = (e: Event): void => {
    if (!form.contains(e.target as Node)) show(false);
  };
  document.addEventListener("pointerdown", leave);
  document.addEventListener("focusin", leave);
}

for (const form of document.querySelectorAll<HTMLFormElement>("form.ql-find")) serve(form);

showClassCode();
