// The module quorumlab:engines in a saved file, which holds one engine.

import { saved, textOf } from "./saved";

export const engines = { [saved.module]: () => Promise.resolve({ default: textOf("engine") }) };
