/** An element of server/internal/pages/desk/desk.templ. */
export const part = <T extends HTMLElement>(name: string): T => document.getElementById(`desk-${name}`) as T;
