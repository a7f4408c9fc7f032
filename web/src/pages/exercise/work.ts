// A design exercise as work to hand in.

import type { Work } from "../assignments/student/work";
import type { DesignHost } from "../design/host";

/** The learner's design in the browser's storage. */
interface Draft {
  get(): string | undefined;
  set(text: string | undefined): void;
}

export const designWork = (name: string, start: string, host: DesignHost, draft: Draft): Work => ({
  name: `design/${name}`,
  text: () => host.text(),
  untouched: () => host.text() === start,
  // A design from a link becomes the learner's draft only when they change it.
  borrowed: () => host.borrowed() || host.text() !== (draft.get() ?? start),
  load(text) {
    if (!host.borrowed()) draft.set(text);
    host.replace(text);
    return host.settled();
  },
  onChange: (listener) => void host.onChange(listener),
});
