// Replaces words/package.ts in a saved file.

import { Words } from "../../base/words/one-file";

export { noScenario as notPackaged } from "../../base/words/one-file";

export const noModule = (): string => Words.otherEngine;
