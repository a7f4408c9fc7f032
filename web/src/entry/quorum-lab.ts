// The element's script, which a page loads for its figures: what the element is stands in element/quorum-lab.ts. On our own pages
// it serves what is round them as well.

import { abroad } from "../base/dom/site";
import { QuorumLab } from "../assembly/element/quorum-lab";
import { claimPreload } from "../model/engine/preload";
import { servePage } from "../pages/page/player-page";

// A page that has the script twice has it once.
if (!customElements.get("quorum-lab")) customElements.define("quorum-lab", QuorumLab);
if (!abroad) {
  claimPreload();
  servePage();
}
