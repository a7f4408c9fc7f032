// The form in which someone changes their own name. A student who still has the name that the server gave them is asked for it wherever
// the teacher will see it.

import { nameMax } from "../../base/bridge/room-rules";
import { h, setText } from "../../base/dom/dom";
import { unreported } from "../../clients/room-client/delivery";
import { Words } from "../../base/words/seat";
import type { RoomBase } from "../../clients/room-client/room-base";
import { nickname } from "../../clients/room-client/nickname";

const serverGiven = /^Guest \d+$/;

interface NameForm {
  readonly field: HTMLInputElement;
  /** The form, and the place for a refusal. */
  readonly parts: readonly HTMLElement[];
}

/** row is the class that lays the form out on this page. */
export function nameForm(room: RoomBase, row: string, label: string, button: string, saved: () => void): NameForm {
  const refused = h("p", { class: "fault small", role: "alert" });
  const field = h("input", { class: "ql-in", required: true, maxlength: nameMax, dir: "auto", autocomplete: "nickname", spellcheck: "false" });
  const save = async (e: Event): Promise<void> => {
    e.preventDefault();
    const name = field.value.trim(), why = await room.name(room.me, name);
    setText(refused, unreported(why));
    if (why) return;
    nickname.keep(name);
    saved();
  };
  const form = h("form", { class: row, submit: (e) => void save(e) }, h("label", { class: "ql-field" }, h("span", {}, label), field), h("button", { class: "ql-b" }, button));
  return { field, parts: [form, refused] };
}

export function namePrompt(room: RoomBase): HTMLElement[] {
  if (room.classId || !serverGiven.test(room.people[room.me - 1]?.name ?? "")) return [];
  const prompt: HTMLElement = h("div", { class: "ql-name-prompt" }, ...nameForm(room, "ql-beside", Words.nameForTeacher, Words.saveName, () => prompt.remove()).parts);
  return [prompt];
}

/** Saves a name that was typed into a prompt in container, for a student who answers without pressing its button. */
export function saveTypedName(container: Element): void {
  const field = container.querySelector<HTMLInputElement>(".ql-name-prompt input");
  if (field?.value.trim()) field.form?.requestSubmit();
}
