// Replaces engine/download.ts in the npm package's worker, where the page sends each compressed module with its first request.

import type { Coming } from "../../model/engine/download";
import type { ToWorker } from "../../model/engine/messages";

/** The first request for a module includes the module itself. */
export interface ToPackagedWorker extends ToWorker {
  readonly engine: string | undefined;
}

const sent = new Map<string, string>();

addEventListener("message", ({ data: { module, engine } }: MessageEvent<ToPackagedWorker>) => {
  if (engine) sent.set(module, engine);
});

export class Download {
  private readonly module: string;

  /** file: the module's name. The worker adds ".wasm" to that of a site's own module. */
  constructor(file: string, private readonly size: number) {
    this.module = file.replace(/\.wasm$/, "");
  }

  get coming(): Coming {
    return { have: this.size, of: this.size, stands: false };
  }

  get body(): ReadableStream<Uint8Array> {
    const text = atob(sent.get(this.module) ?? ""), bytes = new Uint8Array(text.length);
    sent.delete(this.module);
    for (let i = 0; i < bytes.length; i++) bytes[i] = text.charCodeAt(i);
    // Not through a Blob: on a page from a disk, WebKit can't read one in a worker.
    const packed = new ReadableStream<BufferSource>({
      start(to) {
        to.enqueue(bytes);
        to.close();
      },
    });
    return packed.pipeThrough(new DecompressionStream("gzip"));
  }
}
