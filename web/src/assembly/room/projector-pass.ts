// Gets a projector into a room. A room's code is enough, but a class's meeting needs its teacher's pass.

import { enterMeeting, memberFor } from "../../clients/class-client/meeting";
import { h, setText } from "../../base/dom/dom";
import * as Say from "../../base/words/meeting";
import { Words } from "../../base/words/meeting";
import { lecternPass } from "./admission";
import type { Refusal, Screen } from "../../clients/room-client/model";
import { kept, leads, move } from "../../clients/room-client/passes";

/** Shows why there is nothing to project, and what to do. */
type Explain = (heading: string, text: string, ...controls: HTMLElement[]) => void;

/** Returns undefined after it has called explain. */
export async function screenFor(code: string, explain: Explain): Promise<Screen | undefined> {
  const stored = kept(code);
  if (stored && !stored.class) return { code, of: stored };
  const me = memberFor(code);
  if (me?.role === "teacher") {
    try {
      const live = await enterMeeting(me);
      if (live) return { code: live.pass.code, of: live.pass };
      explain(Say.projectorOf(me.name), Words.notMeeting);
    } catch (e) {
      explain(Say.projectorOf(me.name), (e as Refusal).say);
    }
    return undefined;
  }
  const lectern = await lecternPass(code);
  if (lectern) return { code, of: lectern.pass };
  const { class: name } = await leads(code);
  if (!name) return { code };
  explain(Say.projectorOf(name), Words.projectorHelp, oneTimeCodeForm());
  return undefined;
}

/** Entered here, the code opens only the projector, so the teacher's own computer keeps her seat. */
function oneTimeCodeForm(): HTMLElement {
  const field = h("input", {
    class: "ql-in ql-typed", required: true, maxlength: 20, autocomplete: "off", autocapitalize: "characters", spellcheck: "false",
  });
  const error = h("p", { class: "fault", role: "alert" });
  const project = async (): Promise<void> => {
    const to = await leads(field.value);
    if (!to.moves) return setText(error, to.say ?? Words.notOneTime);
    const pass = await move(field.value);
    location.replace(`/room/${pass.code}/screen`);
  };
  const submit = (e: Event): void => {
    e.preventDefault();
    project().catch(({ say }: Refusal) => setText(error, say));
  };
  return h("form", { submit },
    h("label", { class: "ql-field" }, h("span", {}, Words.oneTimeCode), field),
    error,
    h("button", { class: "ql-b main" }, Words.project));
}
