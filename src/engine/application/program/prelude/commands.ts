/** The part of the prelude that gives clients, pipelines and transactions the commands of ioredis 6. */
import { IOREDIS_COMMANDS, REFUSED_MEMBERS } from '../../../../formats/program/ioredis.table.ts';

const REFUSED = Object.entries(REFUSED_MEMBERS).map(([name, { methods, properties }]) => [
  name,
  { methods: methods.join(), properties: properties.join() },
]);

export const COMMANDS = `
  class ReplyError extends Error { get name() { return 'ReplyError'; } }
  class MaxRetriesPerRequestError extends Error { get name() { return 'MaxRetriesPerRequestError'; } }
  const replyError = (text, [name, ...args] = [], id) => callError(Object.assign(new ReplyError(text), name && { command: { name, args } }), id);
  const revive = (value) => Array.isArray(value) ? value.map(revive) : value?.isReply === true ? new ReplyError(value.error) : value;
  const readReply = (result, argv) => {
    if (result.isReply) throw replyError(result.error, argv, result.id);
    if (result.hasGivenUp)
      throw callError(new MaxRetriesPerRequestError('Reached the max retries per request limit (which is 0). Refer to "maxRetriesPerRequest" option for details.'), result.id);
    return result.hasErrors ? revive(result.value) : plainResult(result);
  };
  const toPair = (result, argv) => {
    try { return [null, readReply(result, argv)]; } catch (error) { return [error]; }
  };

  const FIELDS_AT = { mset: 1, msetnx: 1, hset: 2, hmset: 2 };
  const textOf = (word) => Number.isInteger(word) && !Number.isSafeInteger(word) ? String(BigInt(word)) : String(awaited(word) ?? '');
  const argvOf = (method, script, args) => {
    const head = script ? ['eval', script.lua, script.numberOfKeys ?? []] : method === 'call' || method === 'send_command' ? [] : [method];
    const words = [...head, ...args].flat().map(awaited);
    if (words.length - 1 === FIELDS_AT[words[0]] && isObject(words.at(-1))) {
      const fields = words.pop();
      words.push(...(fields instanceof Map ? [...fields] : Object.entries(fields)).flat());
    }
    return words.map(textOf);
  };

  const COMMAND_NAMES = '${IOREDIS_COMMANDS.join()}';
  const REFUSED_MEMBERS = ${JSON.stringify(Object.fromEntries(REFUSED))};
  const SEND = Symbol();
  const isCommand = (name) => isListed(COMMAND_NAMES, name) || name === 'call' || name === 'send_command';
  const refuseMember = (name) => refuse(name + ' is not available.' + (
    /scan(?:Buffer)?Stream$/.test(name) ? ' Call ' + name.replace(/(?:Buffer)?Stream$/, '') + ' in a loop.'
      : name.endsWith('Buffer') ? ' Call ' + name.slice(0, -6) + ', which returns text.'
      : name === 'nodes' ? " Use redis.node('A') for one node." : ''));
  // The program fails here as it does with ioredis. The error is also reported if the program catches it.
  const refuseUnknown = (name) => refuse(name + ' is not a function. ' + (isCommand(name.toLowerCase())
    ? 'ioredis calls it ' + name.toLowerCase() + '.'
    : 'ioredis has no such method, and this client has no script of that name.'));
  // The end of the prototype chain of clients and pipelines. See compileProgram for hooks.called.
  const commandsPrototype = new Proxy({}, {
    has: (plain, name) => name in plain || (typeof name === 'string' && isCommand(name)),
    get(plain, name, self) {
      if (typeof name !== 'string' || name in plain || !self[STATE]) return plain[name];
      const isCalled = hooks.called === name;
      hooks.called = '';
      const { scripts, isCluster } = self[STATE];
      const script = scripts.get(name);
      if (script || isCommand(name)) return function (...args) { return this[SEND](argvOf(name, script, args)); };
      const { methods, properties } = REFUSED_MEMBERS[self instanceof Pipeline ? 'Pipeline' : isCluster ? 'Cluster' : 'Redis'];
      const textName = name.endsWith('Buffer') ? name.slice(0, -6) : '';
      if (isListed(methods, name) || isCommand(textName) || scripts.has(textName)) return () => refuseMember(name);
      if (isListed(properties, name)) refuseMember(name);
      return isCalled ? () => refuseUnknown(name) : undefined;
    },
  });

  const BATCH = Symbol();
  class Pipeline {
    constructor(redis, wrappers, exec) { Object.assign(this, { [STATE]: redis[STATE], [BATCH]: { redis, commands: [], wrappers, exec } }); }
    get redis() { return this[BATCH].redis; }
    get options() { return this.redis.options; }
    get isCluster() { return this.redis.isCluster; }
    get isPipeline() { return true; }
    get length() { return this[BATCH].commands.length + this[BATCH].wrappers; }
    [SEND](argv) { return this[BATCH].commands.push(argv), this; }
    getBuiltinCommands() { return COMMAND_NAMES.split(','); }
    addBatch(given) {
      for (const [method, ...args] of given) (this[method] ?? refuseUnknown(method)).apply(this, args);
      return this;
    }
    exec(callback) { return awaited(callback), this[BATCH].exec(this[BATCH].commands); }
  }
  Object.setPrototypeOf(Pipeline.prototype, commandsPrototype);`;
