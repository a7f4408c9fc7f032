// Writes XML as text. Building it as a DOM would make its style element subject to the page's Content-Security-Policy.

/** Attributes that are undefined or null are left out. */
export type Attributes = Readonly<Record<string, string | number | undefined | null>>;

/** The characters that XML 1.0 forbids even as references. */
const forbidden = /[^ -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

/** A forbidden character's stand-in: its symbol in the Control Pictures block, or else U+FFFD. */
const symbolFor = (c: string): string => (c < " " ? String.fromCharCode(0x2400 + c.charCodeAt(0)) : "\ufffd");

/** Escapes text or an attribute value. Tabs and line breaks become spaces, as a browser shows them in SVG text. */
export const escaped = (text: string): string => text.replace(/[\t\n\r]/g, " ").replace(forbidden, symbolFor).replace(/[<>&"]/g, (c) => `&#${c.charCodeAt(0)};`);

/** An element. content is XML. */
export function element(name: string, attributes: Attributes, content = ""): string {
  const list = Object.entries(attributes).map(([key, value]) => (value === undefined || value === null ? "" : ` ${key}="${escaped(String(value))}"`)).join("");
  return content ? `<${name}${list}>${content}</${name}>` : `<${name}${list}/>`;
}
