/** Holds back what may bring a script until the engine has Lua. Requests keep their order. */
import type { RequestError } from '../protocol/messages.ts';
import type { HostPort } from './HostPort.ts';

/**
 * Commands that run Lua, a directive that may give them other names, files, which may hold libraries, and bytes of real
 * programs, which only a node can read.
 */
const SIGNS =
  /^(?:(?:eval|evalsha|fcall)(?:_ro)?|script|function|files\.give|outside\.data)$|^rename-command /i;

/** Whether any text or name in it, however deep, is one of the signs. A false alarm costs a download. */
export function mayNeedLua(payload: unknown): boolean {
  const found = new Set<unknown>([payload]);
  for (const value of found) {
    if (typeof value !== 'object' || value === null || ArrayBuffer.isView(value)) continue;
    if (!Array.isArray(value) && Object.keys(value).some((name) => SIGNS.test(name))) return true;
    for (const inner of Object.values(value)) {
      if (typeof inner === 'object') found.add(inner);
      else if (typeof inner === 'string' && SIGNS.test(inner)) return true;
    }
  }
  return false;
}

const NOT_FETCHED: RequestError = {
  code: 'noLua',
  text: 'The part of the page that runs scripts could not be fetched. Check the connection and load the page again.',
};

type Go = (refusal: RequestError | null) => void;

export class LuaGate {
  /** Null: Lua is there. */
  private fetchLua: NonNullable<HostPort['fetchLua']> | null;
  /** Null: nothing is being fetched. */
  private waiting: { readonly needsLua: boolean; readonly go: Go }[] | null = null;

  constructor({ fetchLua }: HostPort) {
    this.fetchLua = fetchLua ?? null;
  }

  /** Calls `go` when all that `payload` may need is there, mostly at once. */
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
