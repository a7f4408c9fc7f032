// A person's avatar: their initials in a disc, or "Y" in the accent color for the reader.

import css from "../../../styles/avatar.css";
import { h } from "../../base/dom/dom";
import { LazyStyles } from "../../base/dom/lazy-styles";
import { Words } from "../../base/words/presence";

/** Call avatarStyles.on(element) for an element in each document or shadow root that shows avatars. room.css already includes them. */
export const avatarStyles = new LazyStyles(css);

/** The avatar is hidden from screen readers, so name the person beside it or on its parent. */
export const avatar = ({ tag }: { readonly tag: string }, mine = false): HTMLElement =>
  h("i", { "class": mine ? "ql-avatar mine" : "ql-avatar", "aria-hidden": "true" }, mine ? Words.yourInitial : tag);

/** Stands for the people that a row has no space for: "+3". */
export const moreAvatars = (count: number): HTMLElement => h("i", { "class": "ql-avatar more", "aria-hidden": "true" }, `+${count}`);
