// A node's two-state actions: crash or restart, pause or resume, and manual or automatic.

import type { NodeFrame } from "../../base/bridge/schema";
import { may } from "./toolbar-actions";
import type { IconName } from "../../drawing/draw/index";
import { hasFlag, isDown, type View } from "../../model/view/view";
import { Words } from "../../base/words/player";

export interface Toggle {
  label: string;
  icon: IconName;
  key?: string;
  line: string;
}

export function toggles(n: NodeFrame, view: View): Toggle[] {
  const { id } = n, paused = hasFlag(n, "paused"), manual = hasFlag(n, "manual");
  const all: Toggle[] = isDown(n)
    ? [{ label: Words.restart, icon: "restart", key: "k", line: `restart ${id}` }]
    : [
        { label: Words.crash, icon: "crash", key: "k", line: `crash ${id}` },
        paused ? { label: Words.resume, icon: "play", key: "p", line: `resume ${id}` } : { label: Words.pause, icon: "freeze", key: "p", line: `pause ${id}` },
        manual ? { label: Words.runByItself, icon: "hand", line: `manual ${id} off` } : { label: Words.driveByHand, icon: "hand", line: `manual ${id} on` },
      ];
  return all.filter((t) => may(view, t.line));
}
