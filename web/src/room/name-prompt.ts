// Asks for a student's name where the teacher will see it, if they still have the one that the server gave them.

import { h, setText } from "../dom/dom";
import { Words } from "../words/seat";
import type { Room } from "./model";
import { nickname } from "./nickname";

const serverGiven = /^Guest \d+$/;

export function namePrompt(room: Room): HTMLElement[] {
  if (!serverGiven.test(room.people[room.me - 1]?.name ?? "")) return [];
  const refused = h("p", { class: "fault small", role: "alert" });
  const field = h("input", { class: "ql-in", required: true, maxlength: 32, dir: "auto", autocomplete: "name", spellcheck: "false" });
  const save = async (e: Event): Promise<void> => {
    e.preventDefault();
    const name = field.value.trim(), why = await room.name(room.me, name);
    setText(refused, why ?? "");
    if (why) return;
    nickname.keep(name);
    prompt.remove();
  };
  const prompt = h("div", { class: "ql-name-prompt" },
    h("form", { class: "ql-beside", submit: (e) => void save(e) }, h("label", { class: "ql-field" }, h("span", {}, Words.nameForTeacher), field), h("button", { class: "ql-b" }, Words.saveName)),
    refused);
  return [prompt];
}

/** Saves a name that was typed into a prompt in container, for a student who answers without pressing its button. */
export function saveTypedName(container: Element): void {
  const field = container.querySelector<HTMLInputElement>(".ql-name-prompt input");
  if (field?.value.trim()) field.form?.requestSubmit();
}
