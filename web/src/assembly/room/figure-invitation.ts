// A figure's Invite dialog, which also has the ways to share a run that need no room. Tables must not import it: it loads the player.

import { h } from "../../base/dom/dom";
import { icon, type IconName } from "../../drawing/draw/index";
import type { Shared } from "../../features/share/menu";
import { Words } from "../../base/words/invite";
import { InviteDialog } from "./invite-dialog";

export function inviteDialogFor(figure: Shared): InviteDialog {
  const dialog: InviteDialog = new InviteDialog(Words.invite, otherWays(figure, () => dialog.close()));
  return dialog;
}

function otherWays(figure: Shared, close: () => void): HTMLElement {
  const embed = document.getElementById("embedding"), button = document.querySelector<HTMLElement>("[data-opens=room]");
  const entry = (label: string, sign: IconName, go: () => unknown, title?: string): HTMLElement =>
    h("button", { type: "button", class: "ql-b quiet", title, click: () => {
      close();
      void go();
    } }, icon(sign), label);
  const menu = (): Promise<typeof import("../../features/share/menu")> => import("../../features/share/menu");
  // A lesson figure has none of these. Its link to the playground leads to them.
  return h("footer", { role: "group", "aria-label": Words.withoutRoom, hidden: !figure.options.whole },
    entry(Words.copyLink, "link", () => figure.link(), Words.copyLinkHelp),
    embed && entry(Words.embed, "paste", async () => (await menu()).showEmbed(embed)),
    button && entry(Words.export, "disk", async () => (await menu()).openShare(figure, button)));
}
