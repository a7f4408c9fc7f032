// The words of the full player's layout.

export enum Words {
  expertTools = "Expert tools",
  clickHint = "Click a node or a message to act on it",
  toSpaceTime = "Go to space-time",
  stagePanels = "The stage’s data in full",
}
