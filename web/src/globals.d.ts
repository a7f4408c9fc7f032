// What the asset builder puts in place of these names, and what it adds to the modules.

/** The address of the worker's script. */
declare const __WORKER_URL__: string;
/** The address of the pool's script, and of that of its workers. */
declare const __POOL_URL__: string;
declare const __POOL_WORKER_URL__: string;
/** The file of the module that tries runs by the hundred, which lies beside the workers' script, and how long it is. */
declare const __FIND_URL__: string;
declare const __FIND_SIZE__: number;
/** The same of the protocols on etcd's libraries. */
declare const __RAFT_FIND_URL__: string;
declare const __RAFT_FIND_SIZE__: number;
/** The same for users' programs. */
declare const __SCRIPT_FIND_URL__: string;
declare const __SCRIPT_FIND_SIZE__: number;
/** The file of the module that grades lessons, and its length. */
declare const __LESSON_GRADER_URL__: string;
declare const __LESSON_GRADER_SIZE__: number;
/** The URLs of the module that searches an exported site, and of its worker's script. */
declare const __SEARCH_URL__: string;
declare const __SEARCH_WORKER_URL__: string;
/** Where a search finds those known mistakes that a protocol's own does not come to, by "protocol mistake", as JSON. */
declare const __RECIPES__: string;
/** A page with the whole player, for a run that has none of its own. */
declare const __PLAY_URL__: string;
/** The address of the frame in which engines run on a page of another origin. */
declare const __FRAME_URL__: string;
/** The files of the engines, by module: they lie beside the worker's script. */
declare const __WASM_URLS__: Readonly<Record<string, string>>;
/** The same table as JSON. */
declare const __WASM_FILES__: string;
/** The URL of the template for a run that is saved as one HTML file. */
declare const __STANDALONE_URL__: string;
/** The module of each protocol that is not in the first one, as JSON. An object would be in a chunk that every page loads. */
declare const __MODULE_OF__: string;
/** The protocols whose configuration files config.wasm reads, separated by spaces. It is empty where there is no such module. */
declare const __CONFIGURABLE__: string;
/** The script that helps with popovers. */
declare const __POPOVER_URL__: string;
/** The element's script, and what it imports as it is loaded. */
declare const __ELEMENT_URLS__: readonly string[];
/** Set by element.ts, on a page that is not ours. */
declare var quorumlabEmbedded: true | undefined;
/** How long they are, in bytes. */
declare const __WASM_SIZES__: Readonly<Record<string, number>>;
/** How many bytes of a file the server gives in one part. */
declare const __PART_SIZE__: number;
/** The build that this page belongs to: a run is (build, scenario, seed, actions). */
declare const __BUILD__: string;
/** The version of wasm/bridge that this page speaks. */
declare const __BRIDGE__: number;

/** Go's own glue between a module and a page, from the toolchain: it defines Go on globalThis. */
declare module "wasm_exec";

/** A style sheet's text, of a part that is loaded when it is wanted. */
declare module "*.css" {
  const text: string;
  export default text;
}

/** The address of the style sheet, and its text. */
declare const __STYLES_URL__: string;
/** The address of the style sheet of lessons, which has what only their figures have. */
declare const __LESSON_STYLES_URL__: string;
declare const __STYLES_TEXT__: string;

/** Of the npm package: the text of its worker's script, the engines by module, each packed and in base64, and the scenarios by their folders. */
declare const __WORKER_TEXT__: string;
declare module "quorumlab:engines" {
  export const engines: Readonly<Record<string, () => Promise<{ default: string }>>>;
}
declare module "quorumlab:scenarios" {
  export const scenarios: Readonly<Record<string, () => Promise<{ default: Readonly<Record<string, string>> }>>>;
}
