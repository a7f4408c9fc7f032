// On paper stands the lesson: what explains it is open. Hints, rules and solutions stay closed, and so does an answer that one has
// not given yet.

export function openForPrint(article: HTMLElement): void {
  let opened: { readonly of: HTMLDetailsElement; readonly hidden: HTMLElement["hidden"] }[] = [];
  addEventListener("beforeprint", () => {
    opened = [...article.querySelectorAll<HTMLDetailsElement>("details[data-explains]:not([open])")].map((of) => ({ of, hidden: of.hidden }));
    for (const { of } of opened) [of.open, of.hidden] = [true, false];
  });
  addEventListener("afterprint", () => {
    for (const { of, hidden } of opened) [of.open, of.hidden] = [false, hidden];
    opened = [];
  });
}
