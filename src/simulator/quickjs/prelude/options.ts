/** Reads the options of a Redis client. */
import type { CommandOptions } from '../../engine/applications.ts';
import { ask, isListed, isObject, refuse, settings } from './host.ts';

export interface DefinedScript {
  readonly lua?: string | undefined;
  readonly numberOfKeys?: number | null;
}

/** The options of ioredis that the prelude reads. A program can pass any value for each. */
export interface IoredisOptions {
  readonly autoResendUnfulfilledCommands?: boolean;
  readonly commandTimeout?: number;
  readonly enableOfflineQueue?: boolean;
  readonly lazyConnect?: boolean;
  readonly maxRedirections?: number;
  readonly maxRetriesPerRequest?: number | null;
  readonly protocol?: number;
  readonly redisOptions?: IoredisOptions;
  readonly retryDelayOnFailover?: number;
  readonly retryStrategy?: ((attempts: number) => unknown) | null;
  readonly role?: string;
  readonly scripts?: Readonly<Record<string, DefinedScript>>;
  readonly shardedSubscribers?: boolean;
  readonly stringNumbers?: boolean;
}

const OPTION_ADVICE: Readonly<Record<string, string>> = {
  keyPrefix: 'Write the prefix in each key.',
  db: 'Write a prefix in each key instead.',
  scaleReads: 'Read from redis.replica() instead.',
  readOnly: 'Read from redis.replica() instead.',
  blockingTimeout: 'Use commandTimeout instead.',
  socketTimeout: 'Use commandTimeout instead.',
};

export function noteUnapplied(name: unknown, kind: string): void {
  ask('unapplied', { name, kind });
}

/** @param isOfNodes whether these are the `redisOptions` of a Cluster */
export function checkOptions(
  className: 'Redis' | 'Cluster',
  options: IoredisOptions,
  isOfNodes = false,
): void {
  const { defaults, simulated, refused, address, unapplied } = settings.options[className];
  for (const [name, value] of Object.entries(options)) {
    if (value === undefined || value === defaults[name] || isListed(address, name)) continue;
    if (isListed(refused, name)) {
      if (value || defaults[name] === true)
        refuse(`The option ${name} is not available. ${OPTION_ADVICE[name] ?? 'Remove it.'}`);
    } else if (!isListed(simulated, name))
      noteUnapplied(name, isListed(unapplied, name) ? 'option' : 'unknownOption');
    else if (isOfNodes && !isListed(settings.nodeOptions, name))
      noteUnapplied(`redisOptions.${name}`, 'option');
  }
  if (className === 'Cluster') checkOptions('Redis', options.redisOptions ?? {}, true);
}

/** As in ioredis, the first argument that has an option decides it. */
export function mergeOptions(args: readonly unknown[]): IoredisOptions {
  const options: Record<string, unknown> = {};
  for (const arg of args) {
    const given = typeof arg === 'string' ? readUrl(arg) : isObject(arg) ? arg : {};
    for (const [name, value] of Object.entries(given))
      if (options[name] === undefined && value !== undefined)
        options[name] = name === 'db' ? Number(value) : value;
  }
  return options;
}

function readUrl(url: string): object {
  const [, db, query = ''] = /^(?:rediss?:\/\/[^/?]*(?:\/(\d+))?)?[^?]*(?:\?(.*))?/.exec(url) ?? [];
  const pairs = query.split('&').filter(Boolean);
  return { db: db && Number(db), ...Object.fromEntries(pairs.map((pair) => pair.split('='))) };
}

/** The engine needs these with each command. */
export function commandOptionsOf(
  isCluster: boolean,
  options: IoredisOptions,
  isTopLevel: boolean,
): Record<keyof CommandOptions, unknown> {
  const { commandTimeout, stringNumbers } = isCluster ? (options.redisOptions ?? {}) : options;
  return {
    resender: willResend(isCluster, options) ? (isCluster ? 'Cluster' : 'Redis') : null,
    timeoutMs: commandTimeout,
    isTopLevel: commandTimeout === undefined ? undefined : isTopLevel,
    redirectsMax: isCluster ? options.maxRedirections : undefined,
    hasStringNumbers: Boolean(stringNumbers),
    hasShardedSubscribers: Boolean(options.shardedSubscribers),
  };
}

function willResend(isCluster: boolean, options: IoredisOptions): boolean {
  const { retryDelayOnFailover = 0, maxRedirections = 0, retryStrategy } = options;
  if (isCluster) return retryDelayOnFailover > 0 && maxRedirections > 0;
  return (
    options.maxRetriesPerRequest !== 0 &&
    Boolean(options.autoResendUnfulfilledCommands) &&
    (retryStrategy === undefined || typeof retryStrategy === 'function')
  );
}
