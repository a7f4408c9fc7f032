// The icons of roles and actions, as strokes on a grid of 20 by 20.

const paths: Readonly<Record<string, string>> = {
  visitors: "M7 9a2.5 2.5 0 1 0 0-5a2.5 2.5 0 0 0 0 5ZM2.5 16Q2.5 11.5 7 11.5T11.5 16M13 9.5a2 2 0 1 0 0-4M13.5 12Q17.5 12 17.5 16",
  service: "M7 6L3 10L7 14M13 6L17 10L13 14M11 4.5L9 15.5",
  job: "M10 3a7 7 0 1 0 .01 0ZM10 6V10L13 12",
  proxy: "M2 10H8L13 5H18M8 10H18M8 10L13 15H18",
  breaker: "M2 13H6L13 6M14 13H18",
  queue: "M2 6H18V14H2ZM6 6V14M10 6V14M14 6V14",
  rabbitmq: "M2 6H13V14H2M6 8.5V11.5M9.5 8.5V11.5M13 10H18",
  store: "M4 5Q10 1 16 5V15Q10 19 4 15ZM4 5Q10 9 16 5M4 10Q10 14 16 10",
  cache: "M11 2L4 11H9.5L9 18L16 9H10.5Z",
  coordinator: "M5 9H15V17H5ZM7 9V6a3 3 0 0 1 6 0V9",
  provider: "M2 5H18V15H2ZM2 8.5H18M5 12H8",
  region: "M3 7V3H7M13 3H17V7M17 13V17H13M7 17H3V13",
  note: "M4 5H16M4 10H16M4 15H11",
  cross: "M5 5L15 15M15 5L5 15",
  cut: "M2 10H7M13 10H18M8 5.5V14.5M12 5.5V14.5",
  look: "M8.5 3.5a5 5 0 1 0 .01 0ZM12.2 12.2L17 17",
  remove: "M4 6H16M8 6V3.5H12V6M5.5 6L6.5 17H13.5L14.5 6",
  connect: "M3 10H17M12.5 5.5L17 10L12.5 14.5",
  rename: "M3.5 16.5L4.3 12.7L13.5 3.5L16.5 6.5L7.3 15.7ZM11.5 5.5L14.5 8.5",
  more: "M4 9.5a.5 .5 0 1 0 .01 0M10 9.5a.5 .5 0 1 0 .01 0M16 9.5a.5 .5 0 1 0 .01 0",
};

export function svg<K extends keyof SVGElementTagNameMap>(tag: K, attributes: Record<string, string | number> = {}, ...children: (Node | string)[]): SVGElementTagNameMap[K] {
  const element = document.createElementNS("http://www.w3.org/2000/svg", tag);
  for (const [name, value] of Object.entries(attributes)) element.setAttribute(name, String(value));
  element.append(...children);
  return element;
}

/** The icon of a component's role (or of its engine, if that has one), of "region" or "note", or of an action. It is hidden from screen readers. */
export function roleIcon(role: string, engine = ""): SVGSVGElement {
  const look = { width: 17, height: 17, fill: "none", stroke: "currentColor", "stroke-width": 1.6, "stroke-linecap": "round", "stroke-linejoin": "round" };
  return svg("svg", { class: "role-icon", viewBox: "0 0 20 20", "aria-hidden": "true", ...look }, svg("path", { d: paths[engine] ?? paths[role] ?? paths["service"] ?? "" }));
}
