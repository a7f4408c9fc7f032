// Replaces share/link.ts in a saved file, so that the figure opens the saved moment, and checks its hash, as it does a link's.

import { decode as decodeLink, type Link } from "../../features/share/link";
import { saved } from "./saved";

export * from "../../features/share/link";

/** The fragment that stands for the saved moment. No link format has version 0. */
export const savedMoment = "#0.saved";

export const decode = (fragment: string): Promise<Link> => (fragment === savedMoment ? Promise.resolve(saved.moment) : decodeLink(fragment));
