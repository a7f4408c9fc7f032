// The text of the canvas's start and of its design. Each view has a separate file, such as design-page.ts.

export const Words = {
  fixTextFirst: "Fix the error in the text first, or undo the change.",
  exerciseMissing: "The exercise didn’t load. Check your connection and reload the page.",
} as const;

export const missingPart = (id: string): string => `The page has no ${id}.`;
