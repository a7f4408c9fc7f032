// Autoplay: if the link that the reader followed asks for it, starts playback at once, from its moment and at its speed.

interface Lab extends HTMLElement {
  readonly figure?: { keepSpeed(speed: number): void; toggle(): void };
}

const lab = document.querySelector<Lab>("quorum-lab[data-begins]");
lab?.addEventListener("ql-alive", () => {
  const [numerator, denominator = "1"] = (lab.dataset["begins"] ?? "").split("/"), speed = Number(numerator) / Number(denominator);
  if (speed) lab.figure?.keepSpeed(speed);
  lab.figure?.toggle();
}, { once: true });

export {};
