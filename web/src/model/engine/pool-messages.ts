// The messages between a pool and its workers.

import type { Coming } from "./download";

/** Which module a pool uses: find for most protocols, raft for those on etcd's libraries, script for users' programs, or the one named. */
export type PoolKind = "find" | "raft" | "script" | "system" | "system-raft" | "lesson-grader";

/** Messages to a worker: first which module to use, with the compiled module if there is one, and then requests. */
export type ToPooled = { readonly module: WebAssembly.Module | undefined; readonly kind: PoolKind } | { readonly request: string };

/** took: the time that the worker spent on the request, in ms. */
export type FromPooled =
  | { readonly module: WebAssembly.Module }
  | { readonly coming: Coming }
  | { readonly answer: string; readonly took: number }
  | { readonly failed: string };
