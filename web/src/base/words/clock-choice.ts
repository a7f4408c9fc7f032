// Text for the logical clock selector.

export enum Words {
  clocks = "Clocks",
  noClocks = "No clocks",
  lamport = "Lamport clocks",
  vector = "Vector clocks",
}
