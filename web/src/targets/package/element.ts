// The npm package's element. It runs without our site: the engines and scenarios are bundled, and moment links point to the host page.

import { QuorumLab } from "../../assembly/element/quorum-lab";
import { scenarioName } from "../../assembly/element/shown-parts";
import { decode, type Link } from "../../features/share/link";

/** The moment link in the page's URL, until the matching figure claims it. */
let pendingLink: Link | undefined;

class PackagedLab extends QuorumLab {
  override connectedCallback(): void {
    // There is no playground to link to, unless the page's author names one.
    if (!this.hasAttribute("more")) this.setAttribute("more", "");
    if (pendingLink && !this.hasAttribute("run") && pendingLink.scenario === scenarioName(this)) {
      this.setAttribute("run", location.hash);
      pendingLink = undefined;
    }
    super.connectedCallback();
  }
}

export async function define(): Promise<void> {
  // The fragment may be the page's own rather than a moment link.
  pendingLink = await decode(location.hash).catch(() => undefined);
  if (!customElements.get("quorum-lab")) customElements.define("quorum-lab", PackagedLab);
}
