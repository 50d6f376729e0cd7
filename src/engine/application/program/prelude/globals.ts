/** The part of the prelude that defines the global functions. */
import { SLEEP_MS_MAX } from '../readCall.ts';

export const GLOBALS = `
  let seed = 0;
  const random = (Math.random = () => {
    let bits = (seed = (seed + 0x9e3779b9) | 0);
    bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
  });
  // Two sandboxes can have the same seed, so the clock also contributes.
  const randomUUID = () => 'xxxxxxxx-xxxx-4xxx-yxxx-xxxxxxxxxxxx'.replace(/[xy]/g, (letter, at) => {
    const digit = (random() * 16) ^ ((Date.now() >>> at) & 15);
    return (letter === 'x' ? digit : 8 | (digit & 3)).toString(16);
  });

  const numberedTimeouts = new Map();
  class Timeout {
    constructor(task, ms, isRepeated) {
      Object.assign(this, { task, ms: ms >= 1 && ms < 2 ** 31 ? Math.trunc(ms) : 1, isRepeated, stack: new Error().stack });
      this.#arm(this.ms);
    }
    #arm(ms) {
      this.#disarm();
      this.id = begin('sleep', { ms: Math.min(ms, ${SLEEP_MS_MAX}), stack: this.stack }, () => {
        if (ms > ${SLEEP_MS_MAX}) return this.#arm(ms - ${SLEEP_MS_MAX});
        if (this.isRepeated) this.#arm(this.ms);
        else numberedTimeouts.delete(this.number);
        runTask(this.task);
      });
    }
    #disarm() { if (waiting.delete(this.id)) tell({ type: 'cancel', id: this.id }); }
    refresh() { return this.isCleared || this.#arm(this.ms), this; }
    close() { return (this.isCleared = true), this.#disarm(), this; }
    [Symbol.toPrimitive]() { numberedTimeouts.set((this.number ??= this.id), this); return this.number; }
    ref() { return (this.isUnreferenced = false), this; }
    unref() { return (this.isUnreferenced = true), this; }
    hasRef() { return !this.isUnreferenced; }
  }
  const timer = (isRepeated) => (callback, ms, ...args) => {
    refuseAtTopLevel();
    if (typeof callback !== 'function') throw new TypeError('A timer needs a function. To wait, write await sleep(ms).');
    return new Timeout(() => callback(...args), ms, isRepeated);
  };
  const clear = (given) => {
    const timeout = given instanceof Timeout ? given : numberedTimeouts.get(parseInt(given));
    numberedTimeouts.delete(timeout?.number);
    timeout?.close();
  };

  const clone = (value, seen) => {
    if (!isObject(awaited(value))) return value;
    if (value instanceof Date || value instanceof RegExp) return new value.constructor(value);
    if (seen.has(value)) return seen.get(value);
    const copy = new ([Map, Set, Array].find((kind) => value instanceof kind) ?? Object)();
    seen.set(value, copy);
    if (copy instanceof Map) for (const [key, part] of value) copy.set(clone(key, seen), clone(part, seen));
    else if (copy instanceof Set) for (const part of value) copy.add(clone(part, seen));
    else for (const [key, part] of Object.entries(value)) copy[key] = clone(part, seen);
    return copy;
  };
  const json = (value) => stringify(value, (_, part) => {
    if (typeof part === 'number' && !isFinite(part)) throw new TypeError('The value is ' + part + '. An await may be missing.');
    if (part instanceof Set || part instanceof Map) throw new TypeError('A Set or Map is not JSON. Write [...value].');
    return awaited(part);
  });
  const stored = (method) => (key, ...values) =>
    call('database', { method, key: String(awaited(key)), values: values.map((value) => json(value) ?? 'null') });
  // Unlike JSON.stringify, Node's console accepts every value.
  const inspect = (value) => {
    const parents = [];
    const replace = function (_, part) {
      if (typeof part === 'bigint') return part + 'n';
      if (part instanceof Error) return String(part);
      if (!isObject(part)) return part;
      parents.length = parents.findLastIndex(({ shown }) => shown === this) + 1;
      if (parents.some((parent) => parent.part === part)) return '[Circular]';
      parents.push({ part, shown: part instanceof Map || part instanceof Set ? [...part] : part });
      return parents.at(-1).shown;
    };
    try { return isObject(value) && !(value instanceof Error) ? stringify(value, replace) : String(value); } catch { return '[Object]'; }
  };
  const log = (...parts) => void ask('log', { text: parts.map(inspect).join(' ') });
  const sleep = (ms) => call('sleep', { ms });

  const BASE64 = 'ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/';
  const invalidCharacter = () => Object.assign(new Error('Invalid character'), { name: 'InvalidCharacterError' });
  const btoa = (text) => String(text).replace(/[^]{1,3}/g, (part) => {
    if (/[^\\0-\\xff]/.test(part)) throw invalidCharacter();
    const bits = (part.charCodeAt(0) << 16) | (part.charCodeAt(1) << 8) | part.charCodeAt(2);
    return [18, 12, 6, 0].map((shift, at) => (at > part.length ? '=' : BASE64[(bits >> shift) & 63])).join('');
  });
  const atob = (text) => String(text).replace(/\\s/g, '').replace(/==?$/, '').replace(/[^]{1,4}/g, (part) => {
    if (!/^[A-Za-z0-9+/]{2,}$/.test(part)) throw invalidCharacter();
    const bits = [...part.padEnd(4, 'A')].reduce((all, letter) => (all << 6) | BASE64.indexOf(letter), 0);
    return String.fromCharCode(bits >> 16, (bits >> 8) & 255, bits & 255).slice(0, part.length - 1);
  });

  Object.assign(globalThis, {
    global: globalThis,
    sleep,
    record: (name, value) => void ask('record', { name, json: json(value) }),
    database: { get: stored('get'), set: stored('set'), incr: stored('incr'), setIf: stored('setIf') },
    console: {
      ...Object.fromEntries('log info warn error debug trace dir table group count time timeLog timeEnd'.split(' ').map((name) => [name, log])),
      assert: (condition, ...parts) => void (condition || log('Assertion failed', ...parts)),
      groupEnd() {},
    },
    setTimeout: timer(false),
    setInterval: timer(true),
    setImmediate: (callback, ...args) => timer(false)(callback, 0, ...args),
    clearTimeout: clear,
    clearInterval: clear,
    clearImmediate: clear,
    queueMicrotask: (callback) => void Promise.resolve().then(callback),
    structuredClone: (value) => clone(value, new Map()),
    performance: { now: Date.now },
    module: { exports: {} },
    btoa,
    atob,
    ReplyError,
  });`;
