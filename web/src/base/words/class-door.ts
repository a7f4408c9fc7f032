// Text for joining a class by its code.

export enum Words {
  yourClasses = "Your classes",
  teacher = "You teach this class",
  code = "Class code",
  change = "Change",
  oneCode = "One code for every meeting and all homework.",
  name = "Your full name, as your teacher knows it",
  nameMissing = "Type your name first.",
  join = "Join the class",
  noAccount = "No account. This browser remembers you.",
  noStorage = "This browser can’t remember you, because its storage is blocked or full. Allow site data, or use another browser.",
  joinedBefore = "Joined before, on another device?",
  reconnect = "Open your private link here. If you have lost it, join with the same name, and your teacher can reconnect you to your work.",
}

export function privacy(name: string): string {
  const [first = "", ...rest] = name.trim().split(/\s+/);
  const [initial] = rest.at(-1) ?? "";
  const shown = initial ? `“${first} ${initial}.”` : "your first name and last initial.";
  return `Classmates see ${shown} Only your teacher sees your full name, your work and your grades.`;
}
