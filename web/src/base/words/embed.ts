// The words of a figure that shows parts of the sandbox page.

export enum Words {
  code = "Code",
  scenario = "Scenario",
  program = "Python program and scenario",
}
