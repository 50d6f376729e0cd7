/**
 * Delays requests that may run a Lua script until the engine has loaded the Lua interpreter. The
 * order of requests is preserved.
 */
import type { RequestError } from '../protocol/messages.ts';
import type { HostPort } from './HostPort.ts';

/**
 * Matches anything that may need Lua: scripting commands, `rename-command` (which can alias them),
 * files (which may contain function libraries), and raw data from external clients (which only a
 * node can parse).
 */
const LUA_PATTERN =
  /^(?:(?:eval|evalsha|fcall)(?:_ro)?|script|function|files\.give|outside\.data)$|^rename-command /i;

/**
 * Whether any string or object key in the payload, at any depth, matches `LUA_PATTERN`. A false
 * positive is harmless, because it only causes an unnecessary download of the Lua interpreter.
 */
export function mayNeedLua(payload: unknown): boolean {
  const found = new Set<unknown>([payload]);
  for (const value of found) {
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) continue;
    if (!Array.isArray(value) && Object.keys(value).some((name) => LUA_PATTERN.test(name)))
      return true;
    for (const inner of Object.values(value)) {
      if (typeof inner === 'object') found.add(inner);
      else if (typeof inner === 'string' && LUA_PATTERN.test(inner)) return true;
    }
  }
  return false;
}

const NOT_FETCHED: RequestError = {
  code: 'noLua',
  text: 'The Lua interpreter could not be downloaded. Check your connection and reload the page.',
};

type Go = (refusal: RequestError | null) => void;

export class LuaGate {
  /** The function that downloads Lua, or null once Lua is loaded. */
  private fetchLua: NonNullable<HostPort['fetchLua']> | null;
  /** Requests queued while Lua is loading, or null if no download is in progress. */
  private waiting: { readonly needsLua: boolean; readonly go: Go }[] | null = null;

  constructor({ fetchLua }: HostPort) {
    this.fetchLua = fetchLua ?? null;
  }

  /** Calls `go` once everything that `payload` may need is loaded, which is usually immediately. */
  pass(payload: unknown, go: Go): void {
    if (this.fetchLua === null) return go(null);
    const needsLua = mayNeedLua(payload);
    if (this.waiting !== null) this.waiting.push({ needsLua, go });
    else if (!needsLua) go(null);
    else {
      this.waiting = [{ needsLua, go }];
      this.fetchLua((isThere) => this.open(isThere));
    }
  }

  private open(isThere: boolean): void {
    const waiting = this.waiting ?? [];
    this.waiting = null;
    if (isThere) this.fetchLua = null;
    for (const { needsLua, go } of waiting) go(needsLua && !isThere ? NOT_FETCHED : null);
  }
}
