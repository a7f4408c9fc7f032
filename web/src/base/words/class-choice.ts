// Text for assigning homework to a class.

export enum Words {
  class = "Class",
  choose = "Choose a class",
  newClass = "New class: students get a link",
  reachesStudents = "It appears on your students’ class page and in your gradebook. There is no link to send.",
  notTaught = "This browser doesn’t have the key to that class. To assign homework to it, open your private link first.",
}
