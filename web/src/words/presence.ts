// Who did what in a room, and what others have selected.

export enum Words {
  yourInitial = "Y",
}
