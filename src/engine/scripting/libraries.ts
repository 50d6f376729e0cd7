/**
 * The libraries of a server. They are part of its data: RDB files hold their code, and whoever loads one runs it anew.
 *
 * Differs from Redis: libraries and functions are listed in the order of loading, there by a salted hash.
 * Source: redis 7.0.15, functions.c; rdb.c, rdbSaveFunctions, rdbFunctionLoad.
 */
import { fail, ok, type Result } from '../../base/Result.ts';
import { rdbString } from '../keyspace/rdbString.ts';
import type { ServerState } from '../server/ServerState.ts';
import { scriptEngine } from './ScriptEngine.ts';
import { createScripting, type Library } from './ScriptingState.ts';

/** RDB_OPCODE_FUNCTION2. */
export const LIBRARY_OPCODE = 0xf5;

/** What becomes of the libraries that are there: they stay, give way to those of their names, or all go. */
export type RestorePolicy = 'append' | 'replace' | 'flush';

export function libraryCodes({ scripting }: Partial<ServerState>): string[] {
  return Array.from(scripting?.libraries.values() ?? [], ({ code }) => code);
}

/** Libraries as an RDB holds them. */
export function rdbLibraries(codes: readonly string[], isCompressed: boolean): string {
  const opcode = String.fromCharCode(LIBRARY_OPCODE);
  return codes.map((code) => opcode + rdbString(code, isCompressed)).join('');
}

export function deleteLibrary(server: ServerState, library: Library): void {
  const { libraries, functions } = server.scripting;
  libraries.delete(library.name);
  for (const { name } of library.functions) functions.delete(name.toLowerCase());
  scriptEngine().freeLibrary(server, library);
}

export function flushLibraries(server: ServerState): void {
  for (const library of (server as Partial<ServerState>).scripting?.libraries.values() ?? [])
    deleteLibrary(server, library);
}

/** The first function of `library` whose name one of `others` has, too. */
function clashOf(library: Library, others: readonly Library[]): string | null {
  const taken = new Set(
    others.flatMap(({ functions }) => functions.map(({ name }) => name.toLowerCase())),
  );
  const clash = library.functions.find(({ name }) => taken.has(name.toLowerCase()));
  return clash === undefined ? null : `Function ${clash.name} already exists`;
}

/** Makes all of them callable, or none. @returns why not; null = they are. Source: functions.c, libraryJoin. */
export function libraryJoin(
  server: ServerState,
  added: readonly Library[],
  policy: RestorePolicy,
): string | null {
  const { libraries, functions } = server.scripting;
  const isReplaced = ({ name }: Library): boolean =>
    policy === 'flush' || added.some((library) => library.name === name);
  const leaving = [...libraries.values()].filter(isReplaced);
  const staying = [...libraries.values()].filter((library) => !isReplaced(library));
  const twice = policy === 'append' ? leaving[0] : undefined;
  const refusal =
    twice === undefined
      ? (added.map((library) => clashOf(library, staying)).find((clash) => clash !== null) ?? null)
      : `Library ${twice.name} already exists`;
  if (refusal !== null) return giveUp(server, added, refusal);
  for (const library of leaving) deleteLibrary(server, library);
  for (const library of added) {
    libraries.set(library.name, library);
    for (const each of library.functions.toReversed()) functions.set(each.name.toLowerCase(), each);
  }
  return null;
}

function giveUp(server: ServerState, created: readonly Library[], reason: string): string {
  for (const library of created) scriptEngine().freeLibrary(server, library);
  return reason;
}

function createAll(server: ServerState, codes: readonly string[]): Result<Library[], string> {
  const created: Library[] = [];
  const isTaken = (name: string): boolean => created.some((library) => library.name === name);
  for (const code of codes) {
    const library = scriptEngine().createLibrary(server, code, isTaken);
    if (!library.ok) return fail(giveUp(server, created, library.error));
    const clash = clashOf(library.value, created);
    created.push(library.value);
    if (clash !== null) return fail(giveUp(server, created, clash));
  }
  return ok(created);
}

/** Loads all of these, or none. @returns why not; null = they are loaded */
export function restoreLibraries(
  server: ServerState,
  codes: readonly string[],
  policy: RestorePolicy,
): string | null {
  if (codes.length === 0) {
    if (policy === 'flush') flushLibraries(server);
    return null;
  }
  const created = createAll(server, codes);
  return created.ok ? libraryJoin(server, created.value, policy) : created.error;
}

/** Why these cannot be loaded; null = they can. It is tried on a stand-in, so the server stays as it is. */
export function refuseLibraries(server: ServerState, codes: readonly string[]): string | null {
  if (codes.length === 0) return null;
  return restoreLibraries({ ...server, scripting: createScripting(), log: [] }, codes, 'flush');
}
