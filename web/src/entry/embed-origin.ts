// Puts the page's origin into its embed code, on a site that was exported without a host in --url.

const { placeholder } = document.currentScript?.dataset ?? {};
if (placeholder) {
  for (const code of document.querySelectorAll<HTMLElement>(".ql-lines pre")) {
    code.textContent = code.textContent.replaceAll(placeholder, location.origin);
    if (code.dataset["run"]) code.dataset["run"] = code.dataset["run"].replaceAll(placeholder, location.origin);
  }
}

export {};
