// Gives messages the names that their stage has for them.

import type { Stage } from "../../base/bridge/schema";
import type { Scene } from "../../model/view/scene";

export function withPhrases(scene: Scene, { phrases }: Stage): Scene {
  if (!phrases) return scene;
  const flying = scene.flying.map((message) => {
    const phrase = phrases.find((w) => w.kind === message.kind), refusal = message.intent === "no" ? phrase?.refusal : undefined;
    return phrase ? { ...message, kind: refusal ?? phrase.text, arg: "" } : message;
  });
  return { ...scene, flying };
}
