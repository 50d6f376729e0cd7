/**
 * The JavaScript that runs in the interpreter before the user's source, and defines its interface. It is
 * a string because a minifier would change its number of steps, and with it the history of a program
 * that reaches a limit. The program can alter the built-in functions that this code uses, so the
 * engine validates every message.
 */
export const PRELUDE = `(host) => {
  const { parse, stringify } = JSON;
  const ask = (type, fields) => {
    const answer = parse(host(stringify({ type, stack: new Error().stack, ...fields })));
    if (answer.error !== undefined) throw new TypeError(answer.error);
    return answer.value;
  };
  const waiting = new Map();
  const call = (type, fields) => {
    const index = ask(type, fields);
    return new Promise((resolve, reject) => waiting.set(index, { resolve, reject }));
  };
  const redisErrors = new WeakMap();
  const redisError = (message, index) => {
    const error = new Error(message);
    redisErrors.set(error, index);
    return error;
  };
  const isObject = (value) => typeof value === 'object' && value !== null;
  const awaited = (value) => {
    if (value instanceof Promise) throw new TypeError('The value is a promise. Add await.');
    if (typeof value === 'function') throw new TypeError('The value is a function. Use await instead of a callback.');
    return value;
  };
  const json = (value) => stringify(value, (_, part) => {
    if (typeof part === 'number' && !isFinite(part)) throw new TypeError('The value is ' + part + '. An await may be missing.');
    return awaited(part);
  });

  const FIELDS_AT = { mset: 1, msetnx: 1, hset: 2, hmset: 2 };
  const argvOf = (method, args) => {
    const words = (method === 'call' ? args : [method, ...args]).flat().map(awaited);
    if (words.length - 1 === FIELDS_AT[words[0]] && isObject(words.at(-1))) {
      const fields = words.pop();
      words.push(...(fields instanceof Map ? [...fields] : Object.entries(fields)).flat());
    }
    return words.map((word) => String(awaited(word) ?? ''));
  };
  const withCommands = (own, run) => new Proxy(own, {
    get: (_, name) => name in own || name === 'then' || name === 'toJSON' || typeof name !== 'string'
      ? own[name]
      : (...args) => run(argvOf(name, args)),
  });
  const batch = (exec) => (given = []) => {
    if (!Array.isArray(given)) throw new TypeError('multi and pipeline take only a list of commands.');
    const commands = given.map((words) => argvOf('call', words));
    const chain = withCommands({ exec: () => exec(commands) }, (argv) => (commands.push(argv), chain));
    return chain;
  };
  const client = (target) => {
    const send = (argv) => call('command', { target, commands: [argv] });
    const settle = (argv) => send(argv).then((value) => [null, value], (error) => [error]);
    const toPair = (part) => (part.error === undefined ? [null, part.value] : [redisError(part.error)]);
    return withCommands({
      node: (name) => client('node ' + name),
      replica: () => client('replica'),
      pipeline: batch((commands) => Promise.all(commands.map(settle))),
      multi: batch((commands) => call('transaction', { target, commands }).then((parts) => parts && parts.map(toPair))),
    }, send);
  };

  const stored = (method) => (key, ...values) =>
    call('database', { method, key: String(awaited(key)), values: values.map((value) => json(value) ?? 'null') });
  const log = (...parts) =>
    void ask('log', { text: parts.map((part) => (isObject(part) && !(part instanceof Error) ? stringify(part) : String(part))).join(' ') });
  Object.assign(globalThis, {
    sleep: (ms) => call('sleep', { ms }),
    record: (name, value) => void ask('record', { name, json: json(value) }),
    database: { get: stored('get'), set: stored('set'), incr: stored('incr'), setIf: stored('setIf') },
    console: { log, info: log, warn: log, error: log },
  });
  let seed = 0;
  Math.random = () => {
    let bits = (seed = (seed + 0x9e3779b9) | 0);
    bits = Math.imul(bits ^ (bits >>> 16), 0x85ebca6b);
    bits = Math.imul(bits ^ (bits >>> 13), 0xc2b2ae35);
    return ((bits ^ (bits >>> 16)) >>> 0) / 2 ** 32;
  };

  let wantsDetails = true;
  let further = 0;
  const violate = (describe) => void (wantsDetails ? (wantsDetails = ask('violation', describe())) : further++);
  const expectAtMost = (name, count, message) => {
    const { groups, total } = ask('repeated', { name, count });
    for (const { value, times, ids } of groups) {
      const text = typeof message === 'function' ? message(value, times) : message;
      violate(() => ({ message: String(text ?? name + ' ' + stringify(value) + ' was recorded ' + (times === 1 ? 'once' : times + ' times')), ids }));
    }
    further += total - groups.length;
  };
  const history = {
    records: (name) => ask('records', { name }),
    expectAtMost,
    expectUnique: (name, message) => expectAtMost(name, 1, message),
    expect: (condition, message = 'An expectation failed', records = []) => {
      if (!awaited(condition)) violate(() => ({ message: String(message), ids: [records].flat().map((one) => one?.id) }));
    },
  };

  const fail = (error) => ask('failed', {
    text: redisErrors.has(error) ? error.message : String(error),
    stack: error?.stack,
    call: redisErrors.get(error),
    further,
  });
  const start = async ({ entry, about }) => {
    if (typeof request !== 'function') throw new TypeError('The program must define a function named request.');
    if (entry === 'request') return await request(client('master'), about);
    if (entry === 'setup') return typeof setup === 'function' ? await setup(client('master')) : undefined;
    if (typeof check !== 'function') return 'noCheck';
    if ((await check(history)) !== undefined)
      throw new TypeError('check must not return a result. Report it with history.expect.');
  };
  const end = (value) => ask('returned', { text: value === undefined || isObject(value) ? '' : String(value), further });
  const receive = (text) => {
    const message = parse(text);
    if ('seed' in message) seed = message.seed;
    else if ('entry' in message) start(message).then(end, fail);
    else if ('error' in message) waiting.get(message.index).reject(redisError(message.error, message.index));
    else waiting.get(message.index).resolve(message.value);
  };
  return { receive, fail };
}`;
