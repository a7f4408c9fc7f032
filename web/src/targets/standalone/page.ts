// A saved file's page: a header, the full player, and a dialog that says what needs the site.

import { h, setText } from "../../base/dom/dom";
import { drawSign } from "../../drawing/draw/icon";
import { brand, icon } from "../../drawing/draw/index";
import { QuorumLab } from "../../assembly/element/quorum-lab";
import { isRecording } from "../../model/engine/program";
import { openShare } from "../../features/share/menu";
import { playerLink } from "../../features/share/open-in-player";
import { number } from "../../base/words/numbers";
import { Words } from "../../base/words/one-file";
import * as Say from "../../base/words/one-file";
import * as Player from "../../base/words/player";
import { savedMoment } from "./link";
import { saved, textOf } from "./saved";

const infoSign = "M10 3a7 7 0 1 0 .01 0ZM10 9.5V13.5M10 6.6h.01";
const recording = isRecording(saved.moment.text);

export function show(): void {
  customElements.define("quorum-lab", QuorumLab);
  const { moment, module, player, sandbox, start } = saved;
  const lab = h("quorum-lab" as "div", { controls: "full", scenario: moment.scenario, module, sandbox, more: player, run: /^#\d+\./.test(location.hash) ? location.hash : savedMoment },
    h("pre", { slot: "text", class: "ql-code" }, start || moment.text)) as HTMLElement as QuorumLab;
  addEventListener("hashchange", () => void lab.figure?.visit(location.hash));
  const dialog = about(lab);
  document.body.prepend(header(lab, dialog));
  document.querySelector("main")?.append(lab, dialog);
}

function header(lab: QuorumLab, dialog: HTMLDialogElement): HTMLElement {
  const facts = h("span", { class: "facts no-phone" });
  lab.addEventListener("ql-moment", (e) => {
    const { event, events, hash } = (e as CustomEvent<{ event: number; events: number; hash: string }>).detail;
    const seed = lab.figure?.player?.session.decl.recording?.seed;
    setText(facts, [Player.eventOf(number(event), number(events)), seed ? Player.seed(seed) : Player.trace(hash.slice(0, 8))].join(" · "));
  });
  const button = (classes: string, label: string, sign: Element, click: (e: Event) => void): HTMLElement =>
    h("button", { type: "button", class: `ql-b quiet ${classes}`, "aria-label": label, click }, sign, h("span", { class: "no-phone" }, label));
  const expert: HTMLElement = button("", Words.expertTools, icon("menu"), () => expert.setAttribute("aria-pressed", String(lab.toggleExpertTools())));
  expert.setAttribute("aria-pressed", "false");
  return h("header", { class: "ql-top" },
    h("span", { class: "ql-mark no-phone" }, brand(), h("span", {}, Words.name)),
    h("div", { class: "ql-crumb" }, h("h1", {}, saved.title), facts),
    h("nav", { "aria-label": Words.player },
      button("no-phone", recording ? Player.Words.recording : Words.scenario, icon("text"), () => void lab.openScenario()),
      button("", Words.share, icon("link"), (e) => lab.figure && void openShare(lab.figure, e.currentTarget as HTMLElement)),
      button("", Words.about, drawSign(infoSign), () => dialog.showModal()),
      h("button", { type: "button", class: "ql-b quiet", "data-theme-switch": true, "aria-label": Player.theme(Player.Words.followsTheSystem) }, icon("theme")),
      h("button", { type: "button", class: "ql-b quiet", "aria-label": Words.keys, click: () => void lab.openHelp() }, icon("help")),
      saved.sandbox && expert,
    ),
  );
}

function about(lab: QuorumLab): HTMLDialogElement {
  const licenses = textOf("licenses");
  const problem = h("p", { class: "fault", role: "status" }), refuses = (why: Error): boolean => {
    if (recording) setText(problem, Player.sendRecording(why.message));
    return recording;
  };
  const dialog: HTMLDialogElement = h("dialog", { class: "ql-about-file", "aria-label": Words.about },
    h("h2", {}, Words.about),
    h("p", {}, recording ? Words.holdsRecording : Words.holds),
    h("p", {}, !recording && Words.needsSite, " ", saved.player ? Words.linksToSite : Words.linksToFile),
    licenses && h("details", {}, h("summary", {}, Words.licenses), h("pre", { class: "ql-code", tabindex: 0 }, licenses)),
    recording && problem,
    h("footer", {},
      saved.player && playerLink(saved.player, Say.openOn(new URL(saved.player).host), async () => (await lab.runAddress()) ?? "", refuses),
      h("button", { type: "button", class: "ql-b", autofocus: true, click: () => dialog.close() }, Words.close),
    ),
  );
  return dialog;
}
