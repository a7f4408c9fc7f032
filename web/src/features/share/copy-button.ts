// <button data-copy="ID" data-copied="Copied"> copies the text of the element with that ID. If the browser refuses, the text is selected
// instead, so that the user can copy it with the keyboard.

const CONFIRMATION_MS = 2000;

function select(source: Element): void {
  const range = document.createRange();
  range.selectNodeContents(source);
  const selection = getSelection();
  selection?.removeAllRanges();
  selection?.addRange(range);
}

async function copy(button: HTMLElement, source: Element): Promise<void> {
  try {
    await navigator.clipboard.writeText(source.textContent ?? "");
  } catch {
    select(source);
    // The Clipboard API is unavailable over plain HTTP.
    if (!document.execCommand("copy")) return;
  }
  const label = button.querySelector<HTMLElement>("[data-word]") ?? button;
  const before = (label.dataset["before"] ??= label.textContent ?? "");
  label.textContent = button.dataset["copied"] ?? before;
  setTimeout(() => (label.textContent = before), CONFIRMATION_MS);
}

document.addEventListener("click", (e) => {
  const button = e.target instanceof Element ? e.target.closest<HTMLElement>("[data-copy]") : null;
  const source = button && document.getElementById(button.dataset["copy"] ?? "");
  if (button && source) void copy(button, source);
});

export {};
