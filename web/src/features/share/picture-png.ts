// Rasterizes a standalone SVG. The page's Content-Security-Policy must allow blob: images.

import { Words } from "../../base/words/picture";

/** A PNG is at least twice as large as on screen, and fills a slide of this width, in px, if it can. */
const slideWidth = 1920;
/** The largest canvas that Safari on iOS allows, in pixels. */
const maxArea = 4096 * 4096;

/** How many pixels of the PNG stand for one CSS pixel. */
export function pngScale(width: number, height: number): number {
  const wanted = Math.ceil(Math.max(2 * devicePixelRatio, slideWidth / width));
  return Math.max(2, Math.min(wanted, Math.floor(Math.sqrt(maxArea / (width * height)))));
}

/** Renders an SVG at its own width and height. */
export async function rasterize(svg: Blob): Promise<Blob> {
  const image = new Image(), canvas = document.createElement("canvas");
  image.src = URL.createObjectURL(svg);
  try {
    await image.decode();
    [canvas.width, canvas.height] = [image.naturalWidth, image.naturalHeight];
    const context = canvas.getContext("2d");
    context?.drawImage(image, 0, 0);
    const png = context && (await new Promise<Blob | null>((resolve) => canvas.toBlob(resolve, "image/png")));
    if (png) return png;
  } catch (cause) {
    throw new Error(Words.noPng, { cause });
  } finally {
    URL.revokeObjectURL(image.src);
    // Safari limits the memory of all canvases together, and frees it late.
    canvas.width = 0;
  }
  throw new Error(Words.noPng);
}
