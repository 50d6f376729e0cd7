/** The part of the prelude that defines the classes `Redis` and `Cluster`, which follow ioredis 6. */
import { CALLER } from '../../../../protocol/Application.ts';

export const CLIENT = `
  // A caller's own client has the caller's number, and other clients count down from the lowest of those.
  let lastClient = ${CALLER.finalCheck};
  let lastPipeline = 0;
  // The scripts of the clients that exist in every sandbox: the argument redis (0), and those of the top level.
  const sharedScripts = new Map();
  const scriptsOf = (owner) => sharedScripts.get(owner) ?? sharedScripts.set(owner, new Map()).get(owner);

  class Client {
    get status() { return statusOf(this[STATE]); }
    get isCluster() { return this[STATE].isCluster; }
    [SEND](argv) {
      const state = this[STATE];
      const isSubscription = /subscribe$/i.test(argv[0] ?? '');
      if (isSubscription) listen(state, this[TARGET]);
      return send(state, { target: this[TARGET], commands: [argv] }, (result) => {
        const reply = readReply(result, argv);
        if (isSubscription) noteSubscribed(state, argv);
        return reply;
      });
    }
    node(name) { return { __proto__: this[STATE].owner, [TARGET]: 'node ' + name }; }
    replica() { return { __proto__: this[STATE].owner, [TARGET]: 'replica' }; }
    getBuiltinCommands() { return COMMAND_NAMES.split(','); }
    defineCommand(name, { lua, numberOfKeys = null } = {}) {
      tell({ type: 'define', owner: this[STATE].scriptOwner, name, lua, numberOfKeys });
      this[STATE].scripts.set(name, { lua, numberOfKeys });
    }
    pipeline(given) {
      return new Pipeline(this, 0, (commands) => {
        const fields = { target: this[TARGET], pipeline: ++lastPipeline };
        return Promise.all(commands.map((argv) =>
          send(this[STATE], { ...fields, commands: [argv] }, (result) => result.isRejected ? plainResult(result) : toPair(result, argv))));
      }).addBatch(Array.isArray(given) ? given : []);
    }
    multi(given, options = given) {
      if (options?.pipeline === false) refuse('The option pipeline: false is not available. Write redis.multi().set(…).exec().');
      return new Pipeline(this, 1, (commands) => send(this[STATE], { target: this[TARGET], commands, isTransaction: true }, (result) => {
        const [error, parts] = toPair(result, ['exec']);
        if (error === null) return parts && parts.map((part) => toPair(part));
        if (result.isReply) error.previousErrors = result.previous.map(([at, text]) => replyError(text, commands[at - 1] ?? ['multi']));
        throw error;
      })).addBatch(Array.isArray(given) ? given : []);
    }
    connect(callback) { return awaited(callback), connectClient(this); }
    disconnect(shouldReconnect) {
      if (shouldReconnect) tell({ type: 'reconnect', client: this[STATE].client, target: this[TARGET] });
      else endClient(this[STATE], this[TARGET]);
    }
    async quit(callback) {
      awaited(callback);
      if (this.status === 'end') throw new Error(CLOSED);
      if (this[STATE].open > 0) await new Promise((resolve) => (this[STATE].onDrained = resolve));
      this.disconnect();
      return 'OK';
    }
  }
  for (const name of ['subscribe', 'psubscribe', 'ssubscribe'])
    Client.prototype[name] = function (...args) {
      if (typeof args.at(-1) === 'function') refuse('Write await redis.' + name + "(channel), and receive messages with redis.on('message', listener).");
      return this[SEND](argvOf(name, undefined, args));
    };
  const { constructor: _, ...emitterProperties } = Object.getOwnPropertyDescriptors(emitterMethods);
  Object.setPrototypeOf(Object.defineProperties(Client.prototype, emitterProperties), commandsPrototype);

  const initClient = (owner, isCluster, given, client, scriptOwner) => {
    const options = { ...OPTION_LISTS[isCluster ? 'Cluster' : 'Redis'].defaults, ...given };
    const state = {
      owner, client, isCluster, given, scriptOwner, creator: caller, status: 'ready', open: 0, attempts: 0, held: null, subscribed: [],
      scripts: scriptOwner === null ? new Map() : scriptsOf(scriptOwner),
      commandOptions: commandOptionsOf(isCluster, options),
    };
    const target = options.role === 'slave' && !isCluster ? 'replica' : 'master';
    return Object.assign(owner, { options, [STATE]: state, [TARGET]: target, [LISTENERS]: { all: [], max: 10 } })[STATE];
  };
  const configureClient = (owner, isCluster, given) => {
    const className = isCluster ? 'Cluster' : 'Redis';
    checkOptions(className, given);
    if (isCluster !== isClusterMode) noteUnapplied(className, 'class');
    const state = initClient(owner, isCluster, given, --lastClient, isLoaded ? null : lastClient);
    for (const [name, script] of Object.entries(given.scripts ?? {})) owner.defineCommand(name, script);
    if (given.lazyConnect) state.status = 'wait';
    // Without start, the top level stands for a process whose clients have connected long ago.
    else if (isInstance || isLoaded) beginConnecting(state);
  };
  // The argument of start is as new as its process, whereas the other functions get a connected client.
  const createArgument = (isNew) => {
    const state = initClient(Object.create((isClusterMode ? Cluster : Redis).prototype), isClusterMode, {}, caller, 0);
    return Object.assign(state, { isReadyPending: isNew, connectMs: Date.now() }).owner;
  };
  const withTargetOf = (client, copy) => (client[TARGET] === client[STATE].owner[TARGET] ? copy : Object.assign(copy, { [TARGET]: client[TARGET] }));

  class Redis extends Client {
    constructor(...args) { configureClient(super(), false, mergeOptions(args)); }
    static createClient(...args) { return new Redis(...args); }
    get mode() { return this.options.protocol === 2 && this[STATE].subscribed.length > 0 ? 'subscriber' : 'normal'; }
    duplicate(options) { return withTargetOf(this, new Redis({ ...this[STATE].given, ...options })); }
    end() { this.disconnect(); }
  }
  class Cluster extends Client {
    constructor(_nodes, options) { configureClient(super(), true, mergeOptions([options])); }
    duplicate(nodes, options) {
      if (isObject(nodes) && !Array.isArray(nodes)) for (const name of Object.keys(nodes)) noteUnapplied(name, 'misplacedOption');
      const { given } = this[STATE];
      return withTargetOf(this, new Cluster([], { ...given, ...options, redisOptions: { ...given.redisOptions, ...options?.redisOptions } }));
    }
  }
  Object.assign(Redis, { Redis, Cluster, ReplyError });`;
