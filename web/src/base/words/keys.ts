// What keys do, as their map says it.

export enum Words {
  play = "play, pause",
  steps = "step back, step",
  runUntil = "run until the selected goal",
  speed = "slower, faster",
  zoom = "zoom in, zoom out",
  pan = "pan earlier, later; 0 returns to the playhead",
  walk = "move between nodes, messages and links",
  menu = "open actions for the selection",
  more = "more actions: add or remove nodes, start a workload, set random choices",
  choose = "select a node",
  why = "why: highlight causes and effects",
  branchHere = "branch here",
  scenario = "edit or open a scenario",
  link = "link to this moment",
  map = "show this help",
  escape = "close, clear the selection",
}
