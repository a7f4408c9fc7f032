// The answers of teachers' own lessons and exercises.

export const enum Words {
  needsLink = "Students: your teacher will give you a link when the work is over. Teachers: open or paste the author link, which the server prints when it starts. On a hosted site, ask its administrator.",
  planNeedsLink = "This plan’s answers need the author link, which the server prints when it starts. On a hosted site, ask its administrator. Without it, the polls won’t know which option is correct.",
  link = "Link to the answers",
  open = "Open",
  withoutAnswers = "Start without answers",
  remembered = "This browser has the author link. It opens these answers, and adds them to the plans that you start.",
  notRemembered = "This browser can’t store the author link, so you will need it again on other pages.",
  forget = "Forget the author link",
  share = "When the work is over for all your classes, give students this link. It opens only the answers on this page.",
  studentsLink = "Link for students",
}
