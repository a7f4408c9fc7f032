// The sliders of a challenge that is solved by choosing settings or node counts.

import { h } from "../../base/dom/dom";

interface Slider {
  readonly element: HTMLElement;
  /** The attempt's line for its value, or "" while that is the scenario's own. */
  line(): string;
}

function slider(control: string, attempt: string, changed: () => void): Slider {
  const [verb = "", name = "", initial = "", ...steps] = control.split(" ");
  const chosen = attempt.split(/\s+/).findLast((word) => word.startsWith(`${name}=`))?.slice(name.length + 1);
  const values = steps.includes(initial) ? steps : [initial, ...steps];
  let value = chosen ?? initial;
  const output = h("output", { class: "num" }, value);
  const input = h("input", { type: "range", class: "ql-slider", min: 0, max: values.length - 1, "aria-valuetext": value });
  input.value = String(values.indexOf(value));
  input.addEventListener("input", () => {
    value = values[Number(input.value)] ?? initial;
    output.value = value;
    input.setAttribute("aria-valuetext", value);
  });
  input.addEventListener("change", changed);
  return {
    element: h("label", {}, h("span", {}, name), input, output),
    line: () => (value === initial ? "" : `${verb} ${name}=${value}`),
  };
}

/** Returns the sliders among a challenge's controls, set as in an attempt. Each change restarts with the lines of a new attempt. */
export function attemptSliders(controls: readonly string[], attempt: string, restart: (text: string) => void): HTMLElement[] {
  const changed = (): void => restart(sliders.map((s) => s.line()).filter(Boolean).join("\n"));
  const sliders = controls.filter((control) => /^(set|cluster) /.test(control)).map((control) => slider(control, attempt, changed));
  return sliders.map(({ element }) => element);
}
