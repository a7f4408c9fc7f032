// Gives messages the names that their stage has for them, and leaves out those whose name is empty.

import type { Stage } from "../../base/bridge/schema";
import type { Scene } from "../../model/view/scene";

export function withPhrases(scene: Scene, { phrases }: Stage): Scene {
  if (!phrases) return scene;
  const flying = scene.flying.flatMap((message) => {
    const phrase = phrases.find((w) => w.kind === message.kind), refusal = message.intent === "no" ? phrase?.refusal : undefined;
    if (phrase?.text === "") return [];
    return phrase ? { ...message, kind: (refusal ?? phrase.text).replace("%", () => message.arg), arg: "" } : message;
  });
  return { ...scene, flying };
}
