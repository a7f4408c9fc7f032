// Shows the Share menu over the page. It can't be inside the figure like other menus, because its button is in the page's header, and the
// figure may be scrolled away or in another tab of the page.

import hands from "../../../styles/hands.css";
import own from "../../../styles/share.css";
import { Menu, type Choice } from "../actions/menu";
import { h } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { styles } from "../../figure/styles";
import { Words } from "../../base/words/share";

/** Below this width, in px, the menu is a bottom sheet. */
const sheetBelow = 720;
/** The popover's width and its margin, in px. */
const popoverRoom = 356;

export class MenuDialog extends Menu {
  private constructor(private readonly dialog: HTMLDialogElement, private readonly host: HTMLElement) {
    // The dialog covers the viewport, but a menu closes when its root is out of view, as a dialog is just before it opens.
    super(document.documentElement, () => Promise.resolve(undefined));
    dialog.append(this.element);
    // Android's back button closes a dialog by itself.
    dialog.addEventListener("close", () => dialog.open || this.close(true));
  }

  /** Adds it to the page, in a shadow root with a figure's styles. */
  static async create(): Promise<MenuDialog> {
    const host = h("div", { id: "share-menu" }), shadow = host.attachShadow({ mode: "open" });
    const dialog = h("dialog", { class: "lab share", "aria-label": Words.share });
    shadow.adoptedStyleSheets = [await styles()];
    shadow.append(dialog);
    new LazyStyles(hands + own).on(dialog);
    document.body.append(host);
    return new MenuDialog(dialog, host);
  }

  /** Opens the menu below a button, which gets the focus back when it closes. */
  showBelow(button: HTMLElement, choices: readonly Choice[]): void {
    const { left, bottom } = button.getBoundingClientRect(), at = { x: Math.min(left, innerWidth - popoverRoom) - 14, y: bottom + 18 };
    // Browsers without light-dark() mark a dark figure this way.
    this.host.toggleAttribute("data-dark", document.querySelector("quorum-lab[data-dark]") !== null);
    if (!this.dialog.open) this.dialog.showModal();
    this.show({ title: Words.share, choices, nodes: new Set(), at, sheet: innerWidth < sheetBelow }, button);
  }

  override close(back: boolean): void {
    // First, because nothing outside a modal dialog can take the focus.
    this.dialog.close();
    super.close(back);
  }
}
