/** Validates the calls that a program makes. */
import { toBytes } from '../../../../model/base/utf8.ts';
import { isRecord } from '../../../../model/base/isRecord.ts';
import type { ClientClass } from '../../../../model/protocol/ProgramSteps.ts';
import { type PreludeMessage, plainText, wholeOr } from './messages.ts';
import type { SandboxKind } from './ProgramSandbox.ts';

/** The options of a client that concern each of its commands. */
export interface CommandOptions {
  /** The class of a client that resends a command after a lost connection, or null. */
  readonly resender: ClientClass | null;
  /** ioredis's `commandTimeout`. */
  readonly timeoutMs: number | null;
  /** Marks a client with `commandTimeout` that all requests of an instance share. */
  readonly isTopLevel?: true;
  readonly redirectsMax: number;
  readonly hasStringNumbers: boolean;
  readonly hasShardedSubscribers: boolean;
}

export interface RedisCall {
  readonly kind: 'redis';
  /** `master`, `replica`, or `node` and a name. */
  readonly target: string;
  /** Only a transaction has several commands. The arguments are binary strings. */
  readonly commands: readonly (readonly string[])[];
  readonly isTransaction: boolean;
  /** Identifies the client object, and the pipeline or else 0, within the sandbox. */
  readonly client: number;
  readonly pipeline: number;
  readonly options: CommandOptions;
  /** Whether the client sends the call again, after a lost reply. */
  readonly isResent: boolean;
  /** The error of a client that is not connected and may not queue the call. */
  readonly rejection: string | null;
}

export interface DatabaseCall {
  readonly kind: 'database';
  readonly method: string;
  readonly key: string;
  /** The further arguments, as JSON. */
  readonly values: readonly string[];
}

/** A Pub/Sub message, or another event of a client. The program does not make this call, but receives it. */
export interface ClientEvent {
  readonly kind: 'message';
  readonly client: number;
  readonly event: string;
  readonly args: readonly string[];
}

export type ProgramCall =
  | ClientEvent
  | RedisCall
  | DatabaseCall
  /** With `isReconnect`, a client waits before it resends commands. */
  | { readonly kind: 'sleep'; readonly us: number; readonly isReconnect: boolean }
  | { readonly kind: 'record'; readonly name: string; readonly json: string }
  | { readonly kind: 'log'; readonly text: string };

/** The engine handles values recursively, and its stack differs between browsers. */
const DEPTH_MAX = 50;
/** ioredis's default for `maxRedirections`. */
const REDIRECTS_MAX = 16;
export const SLEEP_MS_MAX = 3_600_000;
/** These commands break the rule of one reply for each command, or set state that a new connection would lack. */
const UNAVAILABLE = /^(?:monitor|hello|select|reset|p?sync|replconf|client reply)(?= |$)/i;
export const SUBSCRIPTION = /^([ps]?)(un)?subscribe$/i;
const TRANSACTION = /^(?:multi|exec|discard)$/i;
const VALUE_COUNTS: ReadonlyMap<unknown, number> = new Map([
  ['get', 0],
  ['incr', 0],
  ['set', 1],
  ['setIf', 2],
]);

/** @returns the call, or the reason why it is invalid */
export function readCall(message: PreludeMessage, sandbox: SandboxKind): ProgramCall | string {
  const { type, ms, name, json } = message;
  switch (type) {
    case 'sleep':
      if (typeof ms !== 'number' || ms > SLEEP_MS_MAX)
        return 'sleep needs a number of milliseconds, of at most one hour.';
      // As in Node, a timer takes at least a millisecond.
      return {
        kind: 'sleep',
        us: Math.round(Math.max(1, ms) * 1000),
        isReconnect: message['isReconnect'] === true,
      };
    case 'record':
      if (sandbox === 'finalCheck') return 'finalCheck cannot record. Use history.expect.';
      if (typeof name !== 'string' || !isJson(json))
        return 'record needs a name and a JSON value of at most 50 levels.';
      return { kind: 'record', name, json };
    case 'log':
      return { kind: 'log', text: plainText(message['text']) };
    case 'database':
      return readDatabaseCall(message);
    default:
      return readRedisCall(message, sandbox);
  }
}

function readDatabaseCall({ method, key, values }: PreludeMessage): DatabaseCall | string {
  const isValid = typeof method === 'string' && typeof key === 'string' && areTexts(values);
  if (isValid && values.length === VALUE_COUNTS.get(method) && values.every(isJson))
    return { kind: 'database', method, key, values };
  return 'The database has get(key), set(key, value), incr(key) and setIf(key, expected, value).';
}

function readRedisCall(message: PreludeMessage, sandbox: SandboxKind): RedisCall | string {
  const { target, commands } = message;
  const isTransaction = message['isTransaction'] === true;
  const isValid = typeof target === 'string' && Array.isArray(commands) && commands.every(areTexts);
  if (!isValid || (!isTransaction && commands.length !== 1)) return 'The command is invalid.';
  for (const [name = '', subcommand = ''] of commands) {
    const refused = UNAVAILABLE.exec(`${name} ${subcommand}`)?.[0];
    if (refused !== undefined)
      return `${refused.toUpperCase()} is not available in an application.`;
    if (SUBSCRIPTION.test(name) && sandbox !== 'instance')
      return `${name.toUpperCase()} needs a long-running program. Subscribe in a function named start.`;
    if (SUBSCRIPTION.test(name) && isTransaction) return 'Subscribe outside the transaction.';
    if (name === '') return 'The command has no name.';
    if (TRANSACTION.test(name)) return 'Write a transaction as redis.multi().set(…).exec().';
  }
  const encoded = commands.map((argv) => argv.map(toBytes));
  return {
    kind: 'redis',
    target,
    commands: encoded,
    isTransaction,
    client: wholeOr(message['client'], 0),
    pipeline: wholeOr(message['pipeline'], 0),
    options: readCommandOptions(isRecord(message['options']) ? message['options'] : {}),
    isResent: message['isResent'] === true,
    rejection: plainText(message['rejection']) || null,
  };
}

function readCommandOptions(options: PreludeMessage): CommandOptions {
  const { resender, timeoutMs } = options;
  return {
    resender: resender === 'Redis' || resender === 'Cluster' ? resender : null,
    timeoutMs:
      typeof timeoutMs === 'number'
        ? Math.min(Math.max(1, Math.trunc(timeoutMs)), SLEEP_MS_MAX)
        : null,
    ...(options['isTopLevel'] === true && { isTopLevel: true }),
    redirectsMax: wholeOr(options['redirectsMax'], REDIRECTS_MAX),
    hasStringNumbers: options['hasStringNumbers'] === true,
    hasShardedSubscribers: options['hasShardedSubscribers'] === true,
  };
}

function areTexts(value: unknown): value is string[] {
  return Array.isArray(value) && value.every((one) => typeof one === 'string');
}

function isJson(text: unknown): text is string {
  try {
    return typeof text === 'string' && isShallow(JSON.parse(text), DEPTH_MAX);
  } catch {
    return false;
  }
}

function isShallow(value: unknown, depth: number): boolean {
  if (typeof value !== 'object' || value === null) return true;
  return depth > 0 && Object.values(value).every((part) => isShallow(part, depth - 1));
}
