// Saving a diagram as SVG or PNG.

export const Words = {
  stage: "stage",
  spacetime: "space-time diagram",
  /** A CSS font list, for programs that ignore embedded fonts. It must cover this language's script. */
  fallbackFonts: "Arial, Helvetica, sans-serif",
  notDrawn: "The diagram has not been drawn yet. Wait for the run to load, then try again.",
  noPng: "This browser could not make a PNG of the diagram. Save it as SVG instead.",
} as const;

export const title = (run: string, diagram: string, moment: string): string => `${run}: ${diagram} at ${moment}`;
