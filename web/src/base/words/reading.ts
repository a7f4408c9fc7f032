// The words of a lesson's framed figure.

export enum Words {
  showAll = "Show all",
  views = "Views of the run",
  cluster = "System",
  spacetime = "Space-time",
  details = "Details",
  earlier = "Earlier,",
  client = "Client",
  server = "Server",
  unknown = "unknown",
}
