// Signs that only rooms have, of the same family as the player's.

import { drawSign } from "../../drawing/draw/icon";

const SIGNS = {
  cap: "M1.5 8L10 4L18.5 8L10 12ZM5 10V14Q10 17 15 14V10",
  eye: "M2 10Q6 4.5 10 4.5T18 10Q14 15.5 10 15.5T2 10ZM10 7.5a2.5 2.5 0 1 0 .01 0Z",
  hidden: "M2 10Q6 4.5 10 4.5T18 10Q14 15.5 10 15.5T2 10ZM3.5 16.5L16.5 3.5",
  flag: "M5 17V4H15L13 7L15 10H5",
  saving: "M10 3a7 7 0 1 0 7 7M10 6.5V10L12.5 12",
} as const;

export const roomSign = (name: keyof typeof SIGNS): SVGSVGElement => drawSign(SIGNS[name]);
