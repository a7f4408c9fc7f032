// Text for the notice that a class has moved to a lesson's page.

export enum Words {
  inLesson = "This part continues in the lesson.",
  watch = "Watch your teacher’s screen.",
  open = "Open lesson",
}
