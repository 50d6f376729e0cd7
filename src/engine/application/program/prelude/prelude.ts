/**
 * The JavaScript that runs in the interpreter before the user's source, and defines its interface. It is
 * a string because a minifier would change its number of steps, and with it the history of a program
 * that reaches a limit. The program can alter the built-in functions that this code uses, so the
 * engine validates every message. The parts in the other files share this function's scope.
 */
import { CALLER } from '../../../../protocol/Application.ts';
import { CLIENT } from './client.ts';
import { COMMANDS } from './commands.ts';
import { CONNECTION } from './connection.ts';
import { EVENTS } from './events.ts';
import { GLOBALS } from './globals.ts';
import { HISTORY } from './history.ts';
import { MODULES } from './modules.ts';
import { OPTIONS } from './options.ts';

/** The global object that `compileProgram` adds calls to. */
export const HOOKS = '$slotscope';

export const PRELUDE = `(host) => {
  const { parse, stringify } = JSON;
  const BACKGROUND = ${CALLER.background};
  let caller = BACKGROUND;
  let isInstance = false;
  let isLoaded = false;
  let isClusterMode = false;
  const tell = (message) => {
    const answer = parse(host(stringify(message)));
    if (answer.error !== undefined) throw new TypeError(answer.error);
    return answer.value;
  };
  const ask = (type, fields) => tell({ type, caller, stack: fields.stack ?? new Error().stack, ...fields });
  const waiting = new Map();
  const begin = (type, fields, onResult) => {
    const id = ask(type, fields);
    waiting.set(id, { caller, onResult });
    return id;
  };
  const failedCalls = new WeakMap();
  const callError = (error, id) => (failedCalls.set(error, id), error);
  const call = (type, fields, read = plainResult) => {
    const { promise, resolve, reject } = Promise.withResolvers();
    begin(type, fields, (result) => {
      try { resolve(read(result)); } catch (error) { reject(error); }
    });
    return promise;
  };
  const plainResult = ({ id, error, value }) => {
    if (error !== undefined) throw callError(new Error(error), id);
    return value;
  };
  // A program that catches such an error would otherwise pass without doing its work.
  const refuse = (text) => {
    ask('refused', { text: 'TypeError: ' + text });
    throw new TypeError(text);
  };
  const isListed = (list, name) => name !== '' && !name.includes(',') && (',' + list + ',').includes(',' + name + ',');
  const refuseAtTopLevel = () => {
    if (!isLoaded) throw new TypeError('The top level also runs for setup and check. Move this call into a function named start.');
  };
  const isObject = (value) => typeof value === 'object' && value !== null;
  const awaited = (value) => {
    if (value instanceof Promise) refuse('The value is a promise. Add await.');
    if (typeof value === 'function') refuse('The value is a function. Use await instead of a callback.');
    return value;
  };
  const unhandled = new Map();
  const track = (promise, reason, isHandled) => void (isHandled ? unhandled.delete(promise) : unhandled.set(promise, reason));
  const runTask = (task) => {
    try { task(); } catch (error) { unhandled.set(task, error); }
  };
  const STATE = Symbol();
  const TARGET = Symbol();
  ${EVENTS}
  ${OPTIONS}
  ${CONNECTION}
  ${COMMANDS}
  ${CLIENT}
  ${GLOBALS}
  ${MODULES}
  ${HISTORY}

  // The requests of an instance share one sandbox, so each continuation restores the number of its own.
  const { then } = Promise.prototype;
  const bound = (callback, own = caller) => typeof callback === 'function' ? (value) => ((caller = own), callback(value)) : callback;
  const hooks = {
    ran: {},
    called: '',
    require,
    refuseGlobal,
    identity: (value) => value,
    suspend: (promise, own = caller) => then.call(Promise.resolve(promise), (value) => [own, true, value], (error) => [own, false, error]),
    resume: (result) => {
      caller = result[0];
      if (result[1]) return result[2];
      throw result[2];
    },
  };
  Object.defineProperty(globalThis, '${HOOKS}', { value: hooks });

  const report = (type, error) => void tell({
    type,
    caller,
    text: failedCalls.has(error) ? error.message : String(error),
    stack: error?.stack,
    call: failedCalls.get(error),
  });
  const fail = (error) => report('failed', error);
  const end = (value) => tell({ type: 'returned', caller, text: value === undefined || isObject(value) ? '' : String(value) });
  const enter = async ({ entry, about }) => {
    const redis = () => createArgument(entry === 'start');
    if (typeof request !== 'function' && typeof start !== 'function')
      throw new TypeError('The program must define a function named request or start.');
    if (entry === 'request') return await request(redis(), about);
    if (entry === 'start') return await start(redis(), about);
    if (entry === 'setup') return typeof setup === 'function' ? await setup(redis()) : undefined;
    if (entry === 'check' && typeof check !== 'function') return 'noCheck';
    if ((await (entry === 'check' ? check(history, ...(check.length > 1 ? [redis()] : [])) : finalCheck(history, redis()))) !== undefined)
      throw new TypeError(entry + ' must not return a result. Report it with history.expect.');
  };
  const open = (message) => {
    ({ seed, caller, isInstance, isClusterMode } = message);
    for (const script of message.scripts) scriptsOf(script.owner).set(script.name, script);
    if (isInstance) Promise.prototype.then = function (onValue, onError) { return then.call(this, bound(onValue), bound(onError)); };
  };
  const becomeIdle = () => {
    if (unhandled.size > 0) report('unhandled', unhandled.values().next().value);
    unhandled.clear();
    tell({ type: 'idle', ran: Object.keys(hooks.ran).join(), expectations, violations });
    hooks.ran = {};
  };
  const receive = (text) => {
    if (text === '') return becomeIdle();
    const message = parse(text);
    if ('seed' in message) return open(message);
    const waiter = waiting.get(message.id);
    waiting.delete(message.id);
    caller = (waiter ?? message).caller ?? BACKGROUND;
    isLoaded = true;
    if ('entry' in message) enter(message).then(end, fail);
    else if (waiter !== undefined) waiter.onResult(message);
    else if (message.value?.event !== undefined) onEvent(message.value);
  };
  return { receive, fail, track };
}`;
