// The parts of Node that the harness uses. The project has no types for Node, so that page code can't use it by mistake.

declare module "node:vm" {
  export function runInNewContext(code: string, globals: object, filename: string): unknown;
}

declare module "node:http" {
  export interface Stream {
    on(event: "data", listener: (bytes: Uint8Array) => void): void;
    on(event: "close" | "error", listener: () => void): void;
    write(bytes: Uint8Array): void;
    destroy(): void;
  }
  export function get(url: string, options: { agent: false; headers: Record<string, string> }): {
    on(event: "upgrade", listener: (response: unknown, stream: Stream, head: Uint8Array) => void): void;
    on(event: "response" | "error", listener: () => void): void;
  };
}
