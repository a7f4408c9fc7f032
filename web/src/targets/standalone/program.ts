// Replaces engine/program.ts in a saved file. It has no model checker, so the player doesn't offer "Find a bad run".

export * from "../../model/engine/program";

export const searchable = (): boolean => false;
