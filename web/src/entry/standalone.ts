// The script of a run that was saved as one HTML file (share/one-file.ts). It is the npm package's element with the full player, and with
// the stand-ins in standalone/.

import { h } from "../base/dom/dom";
import { tell } from "../pages/page/old-browser";
import "../pages/page/theme";
import { Words } from "../base/words/one-file";

tell("main");
// Reading the run fails if the file was cut short or edited.
import("../targets/standalone/page").then((m) => m.show(), () => document.body.prepend(h("p", { class: "ql-toast alarm", role: "alert" }, Words.damaged)));
