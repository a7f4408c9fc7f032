// Reloads a page after an edit. Only `make run` adds this script to pages: see server/internal/build/devserver/pages.go.

interface Versions {
  /** Changes when every page must reload. */
  readonly files: number;
  /** Changes when the server has restarted, so the page's HTML may have changed. */
  readonly server: number;
}

/** The pause before connecting again, in ms. */
const retryMs = 2000;

const loaded = document.currentScript?.dataset ?? {};
/** The page's URL before any script changed it. */
const address = (performance.getEntriesByType("navigation")[0]?.name ?? location.href).replace(/#.*/, "");

async function textChanged(): Promise<boolean> {
  const response = await fetch(address, { headers: { Accept: "text/html" }, cache: "no-store" });
  return response.headers.get("Quorumlab-Text") !== loaded["text"];
}

async function isOutdated({ files, server }: Versions): Promise<boolean> {
  if (String(files) !== loaded["files"]) return true;
  return String(server) !== loaded["server"] && textChanged();
}

function connect(): void {
  const socket = new WebSocket(`${location.origin.replace(/^http/, "ws")}/_reload`);
  socket.onmessage = ({ data }: MessageEvent<string>) => {
    isOutdated(JSON.parse(data) as Versions).then((outdated) => outdated && location.reload(), () => socket.close());
  };
  socket.onclose = () => setTimeout(connect, retryMs);
}

connect();

export {};
