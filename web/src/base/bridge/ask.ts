// Types that look up a request's response by its verb, in the generated tables. A request must be a string literal or a template that
// begins with its verb. The compiler does not check its arguments.

import type { DesignRequests, LabRequests, LessonRequests, ModuleRequests, RoleRequests, RoomRequests, SearchRequests, SessionRequests, TrialRequests } from "./schema";

/** The name of a WebAssembly module, as assigned by the asset builder. */
export type ModuleName = string;

/** What the page's own worker answers. */
export interface EngineRequests extends ModuleRequests, SessionRequests, RoomRequests, RoleRequests, DesignRequests {}

/** What the pool's workers answer. */
export interface PoolRequests extends SearchRequests, TrialRequests, LabRequests, LessonRequests, DesignRequests {}

/** A request with one of these verbs. */
export type Line<Verb> = Verb extends string ? Verb | `${Verb} ${string}` | `${Verb}\n${string}` : never;

/** A request of a table. */
export type RequestIn<Table> = Line<keyof Table>;

/** The response to request R. */
export type ResponseIn<Table, R> = { [Verb in keyof Table]: R extends Line<Verb> ? Table[Verb] : never }[keyof Table];

export type Ask<Table> = <R extends RequestIn<Table>>(request: R) => Promise<ResponseIn<Table, R>>;

export type EngineRequest = RequestIn<EngineRequests>;

/** took: the time that the engine spent on the request plus the time to parse the response, in ms. Not every worker reports it. */
export type EngineResponse<R> = ResponseIn<EngineRequests, R> & { took?: number };

/** Sends requests to an engine and returns the parsed responses. */
export interface Asks {
  /** The engine's build, if it differs from the page's. */
  readonly build?: string;
  ask<R extends EngineRequest>(module: ModuleName, request: R): Promise<EngineResponse<R>>;
  /** A second engine, whose downloads don't make this one's requests wait. */
  readonly aside?: Asks;
}

/** Asks a module whose table gives a verb another meaning: ConfigRequests has fix, and SystemRequests has follow. */
export const askIn = <Table>(engine: Asks, module: ModuleName): Ask<Table> => ((request: EngineRequest) => engine.ask(module, request)) as Ask<Table>;

/** Adds a body to a request. Its verb stays the same, and so does its response's type. */
export const withBody = <R extends string>(request: R, body: string): R => `${request}\n${body}` as R;
