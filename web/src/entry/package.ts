// The npm package's entry point. During server-side rendering there is no element to define, so nothing else is loaded.

import { tell } from "../pages/page/old-browser";

if ("customElements" in globalThis) {
  tell("quorum-lab");
  void import("../targets/package/element").then((m) => m.define());
}
