// The row above the gradebook: the class's name, its code, and what the teacher does next.

import { report } from "../assignments/teacher/settings";
import type { Membership } from "../../clients/class-client/keys";
import { goToMeeting } from "../../clients/class-client/meeting";
import type { About } from "../../clients/class-client/model";
import { publicUrl, siteAddress } from "../../clients/class-client/site-address";
import { h, setText } from "../../base/dom/dom";
import { drawSign, icon } from "../../drawing/draw/icon";
import { showDialog } from "../../assembly/room/title-row";
import { Words as Assign } from "../../base/words/assign";
import * as Say from "../../base/words/gradebook";
import { Words } from "../../base/words/gradebook";
import { showSettings } from "./settings";
import type { Term } from "./term";

const qrSign = "M3 3H8V8H3ZM12 3H17V8H12ZM3 12H8V17H3ZM12 12H14M17 12V14M12 17H17", plusSign = "M10 4V16M4 10H16";
const weekMs = 7 * 86_400_000;

const spaced = (code: string): string => `${code.slice(0, 3)}\u00a0${code.slice(3)}`;

function weekOf({ created, termEnds, now }: About): string {
  const week = (at: number): number => Math.max(1, Math.ceil((at - created) / weekMs));
  return now > termEnds ? Words.termOver : Say.week(week(now), week(termEnds));
}

async function showCode({ name, code }: About): Promise<void> {
  const site = await siteAddress();
  showDialog(name, h("div", { class: "ql-class-qr" },
    site.address && h("img", { src: `/room/${code}/qr.svg`, alt: Words.qrAbout, width: 320, height: 320 }),
    h("p", {}, Say.joinAt(publicUrl(site, "/room"), spaced(code))),
    !site.address && h("p", { class: "doubt" }, Assign.unreachable, " ", Assign.unreachableHelp)));
}

export class TitleRow {
  readonly element: HTMLElement;
  readonly #name = h("h1", { dir: "auto" });
  readonly #week = h("small");
  readonly #code = h("b");
  readonly #start: HTMLElement;
  readonly #return: HTMLElement;

  constructor(private readonly term: Term, teacher: Membership) {
    const desk = `/teach#class=${teacher.id}`, status = h("p", { role: "status" });
    const enter = async (): Promise<string> => {
      const live = await goToMeeting(teacher);
      if (!live) await term.refresh();
      return "";
    };
    this.#start = h("a", { class: "ql-b", href: desk }, icon("play"), Words.startClass);
    this.#return = h("button", { type: "button", class: "ql-b main", click: () => void report(status, enter) }, icon("play"), Words.returnToClass);
    this.element = h("div", { class: "ql-gradebook-title" },
      h("div", { class: "ql-gradebook-name" },
        h("a", { href: desk }, Words.yourClasses), h("span", { "aria-hidden": "true" }, "/"), this.#name, this.#week),
      h("div", { class: "ql-gradebook-code" },
        h("small", {}, Words.classCode), this.#code,
        h("button", { type: "button", class: "ql-b", click: () => void showCode(term.overview) }, drawSign(qrSign), Words.qrCode)),
      h("div", { class: "ql-page-actions" },
        h("button", { type: "button", class: "ql-b quiet", click: () => showSettings(term) }, Words.settings),
        h("a", { class: "ql-b", href: `/assignments?course=${teacher.id}` }, drawSign(plusSign), Words.assign),
        this.#start, this.#return),
      status);
  }

  update(): void {
    const { overview } = this.term;
    setText(this.#name, overview.name);
    setText(this.#week, weekOf(overview));
    setText(this.#code, spaced(overview.code));
    this.#start.hidden = Boolean(overview.live);
    this.#return.hidden = !overview.live;
  }
}
