// Remembers a press on a button whose script has not loaded yet. That script removes data-early, and acts on aria-busy.

document.addEventListener("click", ({ target }) => {
  if (target instanceof Element) target.closest("[data-early]")?.setAttribute("aria-busy", "true");
});
