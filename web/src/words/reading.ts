// The words of a lesson's framed figure.

export enum Words {
  showAll = "Show all",
  views = "Views of the run",
  cluster = "System",
  spacetime = "Over time",
  details = "Details",
}
