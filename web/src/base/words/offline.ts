// Text about offline use and updates of an exported site.

export enum Words {
  language = "en",
  updated = "This site has been updated. Reload the page to get the new version.",
  edited = "This page works only online. The site’s host changes its HTML, so it can’t be saved for offline use.",
  editedAdvice = "Quorumlab: offline use is disabled, because this page differs from the exported file. Turn off the host’s HTML processing, such as link rewriting, minification or script injection.",
  reload = "Reload",
  dismiss = "Dismiss",
  unavailable = "This page is not available offline",
  why = "The site can’t be reached, and this page has not been saved on this device. Pages are saved when you visit them.",
  available = "Available offline",
  nothingSaved = "No pages have been saved yet.",
  partial = "(partly saved: some figures may not run)",
  tryAgain = "Try again",
}
