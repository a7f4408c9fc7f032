// Runs before the first paint and before any other script. It reserves the space of the Hand in bar, and moves a private link's key from
// the address to the history entry, where the bar or the class page collects it.

import { rememberedAssignment } from "./pages";

const root = document.documentElement, query = new URLSearchParams(location.search), id = query.get("assignment") ?? rememberedAssignment();
const [, student] = /^#student=(.*)/.exec(location.hash) ?? [];

if (student !== undefined) history.replaceState({ student }, "", location.pathname + location.search);
if (id && /^[\w-]+$/.test(id) && !root.hasAttribute("data-static") && !query.has("screen")) root.dataset["assignment"] = id;
