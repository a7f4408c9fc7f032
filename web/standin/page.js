// The stand-in page's script. It shows the build's progress, starts the cluster once that can run, and loads the site's
// own page once the site has the address.

const pollMs = 500;
let started = false;

/** @param {string[]} done */
function show(done) {
  for (const step of document.querySelectorAll("li[id]")) step.classList.toggle("done", done.includes(step.id));
  if (started || !done.includes("raft")) return;
  started = true;
  document.querySelector("#cluster")?.replaceChildren(document.querySelector("template")?.content ?? "");
  document.querySelector("link[rel=stylesheet]")?.before(Object.assign(document.createElement("link"), { rel: "stylesheet", href: "/_standin/quorumlab.css" }));
  document.head.append(Object.assign(document.createElement("script"), { type: "module", src: "/_standin/quorum-lab.js" }));
}

async function poll() {
  // Nothing responds while the address changes hands, or after make has stopped.
  const response = await fetch("/_standin/progress").catch(() => undefined);
  document.querySelector("#stopped")?.toggleAttribute("hidden", response !== undefined);
  if (response && !response.ok) return location.reload();
  setTimeout(() => void poll(), pollMs);
  if (response) show(/** @type {string[]} */ (await response.json()));
}

void poll();
