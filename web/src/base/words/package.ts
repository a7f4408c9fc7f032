// Error messages specific to the npm package.

import type { Put } from "./put";

export const notPackaged = (name: Put): string => `the package has no scenario “${name}”; see its SCENARIOS.md for the list`;
export const noModule = (name: Put): string => `module ${name} not found`;
