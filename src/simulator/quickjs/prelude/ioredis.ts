/** The classes `Redis` and `Cluster` of ioredis 6, and the client that a program gets as an argument. */
import { BaseClient } from './BaseClient.ts';
import { beginConnecting } from './connection.ts';
import { createListenerList, LISTENERS } from './EventEmitter.ts';
import { isObject, sandbox, settings } from './host.ts';
import { STATE, TARGET, type IoredisState } from './IoredisState.ts';
import {
  checkOptions,
  commandOptionsOf,
  mergeOptions,
  noteUnapplied,
  type DefinedScript,
  type IoredisOptions,
} from './options.ts';
import { ReplyError } from './replies.ts';

/** A caller's own client has the caller's number, and other clients count down from the lowest of those. */
let lastClient: number = settings.callers.finalCheck;
/** The scripts of the clients that exist in every sandbox: the argument `redis` (0), and those of the top level. */
const sharedScripts = new Map<number, Map<string, DefinedScript>>();

export class Redis extends BaseClient {
  constructor(...args: unknown[]) {
    super();
    configureClient(this, false, mergeOptions(args));
  }

  static createClient(...args: unknown[]): Redis {
    return new Redis(...args);
  }

  get mode(): string {
    const isSubscriber = this.options.protocol === 2 && this[STATE].subscribed.length > 0;
    return isSubscriber ? 'subscriber' : 'normal';
  }

  duplicate(options?: IoredisOptions): BaseClient {
    return withTargetOf(this, new Redis({ ...this[STATE].given, ...options }));
  }

  end(): void {
    this.disconnect();
  }
}

class Cluster extends BaseClient {
  constructor(_nodes: unknown, options?: IoredisOptions) {
    super();
    configureClient(this, true, mergeOptions([options]));
  }

  duplicate(nodes?: unknown, options?: IoredisOptions): BaseClient {
    if (isObject(nodes) && !Array.isArray(nodes))
      for (const name of Object.keys(nodes)) noteUnapplied(name, 'misplacedOption');
    const { given } = this[STATE];
    const redisOptions = { ...given.redisOptions, ...options?.redisOptions };
    return withTargetOf(this, new Cluster([], { ...given, ...options, redisOptions }));
  }
}
Object.assign(Redis, { Redis, Cluster, ReplyError });

export function scriptsOf(owner: number): Map<string, DefinedScript> {
  const scripts = sharedScripts.get(owner) ?? new Map<string, DefinedScript>();
  sharedScripts.set(owner, scripts);
  return scripts;
}

/** The argument of `start` is as new as its process, whereas the other functions get a connected client. */
export function createArgument(isNew: boolean): BaseClient {
  const { isClusterMode, caller } = sandbox;
  const owner = Object.create((isClusterMode ? Cluster : Redis).prototype) as BaseClient;
  const state = initClient(owner, isClusterMode, {}, caller, 0);
  state.isReadyPending = isNew;
  state.connectMs = Date.now();
  return owner;
}

function configureClient(owner: BaseClient, isCluster: boolean, given: IoredisOptions): void {
  const className = isCluster ? 'Cluster' : 'Redis';
  checkOptions(className, given);
  if (isCluster !== sandbox.isClusterMode) noteUnapplied(className, 'class');
  const client = --lastClient;
  const state = initClient(owner, isCluster, given, client, sandbox.isLoaded ? null : client);
  for (const [name, script] of Object.entries(given.scripts ?? {}))
    owner.defineCommand(name, script);
  if (given.lazyConnect) state.status = 'wait';
  // Without `start`, the top level stands for a process whose clients have connected long ago.
  else if (sandbox.isInstance || sandbox.isLoaded) beginConnecting(state);
}

function initClient(
  owner: BaseClient,
  isCluster: boolean,
  given: IoredisOptions,
  client: number,
  scriptOwner: number | null,
): IoredisState {
  const options = { ...settings.options[isCluster ? 'Cluster' : 'Redis'].defaults, ...given };
  const state: IoredisState = {
    owner,
    client,
    isCluster,
    given,
    commandOptions: commandOptionsOf(isCluster, options, scriptOwner !== null),
    scriptOwner,
    scripts: scriptOwner === null ? new Map() : scriptsOf(scriptOwner),
    creator: sandbox.caller,
    status: 'ready',
    isReadyPending: false,
    connectMs: 0,
    attempts: 0,
    retryMs: 0,
    open: 0,
    held: null,
    subscribed: [],
  };
  Object.assign(owner, {
    options,
    [STATE]: state,
    [TARGET]: options.role === 'slave' && !isCluster ? 'replica' : 'master',
    [LISTENERS]: createListenerList(),
  });
  return state;
}

/** A duplicate of the result of `node` or `replica` reaches the same node. */
function withTargetOf(client: BaseClient, copy: BaseClient): BaseClient {
  return client[TARGET] === client[STATE].owner[TARGET]
    ? copy
    : Object.assign(copy, { [TARGET]: client[TARGET] });
}
