// The words of a figure that shows parts of the sandbox page.

export enum Words {
  views = "Views of the run",
  stage = "System",
  consoles = "Consoles",
  details = "Details",
  spacetime = "Space-time",
  code = "Code",
  scenario = "Scenario",
  program = "Python program and scenario",
}
