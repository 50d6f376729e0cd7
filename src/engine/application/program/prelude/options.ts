/** The part of the prelude that reads the options of a Redis client. */
import { CLIENT_OPTIONS, NODE_OPTIONS } from '../../../../formats/program/ioredis.table.ts';

const LISTS = Object.entries(CLIENT_OPTIONS).map(([name, lists]) => [
  name,
  {
    defaults: { ...lists.simulated, ...lists.refused },
    simulated: Object.keys(lists.simulated).join(),
    refused: Object.keys(lists.refused).join(),
    address: lists.address.join(),
    unapplied: lists.unapplied.join(),
  },
]);

export const OPTIONS = `
  const OPTION_LISTS = ${JSON.stringify(Object.fromEntries(LISTS))};
  const OPTION_ADVICE = {
    keyPrefix: 'Write the prefix in each key.',
    db: 'Write a prefix in each key instead.',
    scaleReads: 'Read from redis.replica() instead.',
    readOnly: 'Read from redis.replica() instead.',
    blockingTimeout: 'Use commandTimeout instead.',
    socketTimeout: 'Use commandTimeout instead.',
  };
  const noteUnapplied = (name, kind) => void ask('unapplied', { name, kind });
  const checkOptions = (className, options, isOfNodes) => {
    const { defaults, simulated, refused, address, unapplied } = OPTION_LISTS[className];
    for (const [name, value] of Object.entries(options)) {
      if (value === undefined || value === defaults[name] || isListed(address, name)) continue;
      if (isListed(refused, name)) {
        if (value || defaults[name] === true) refuse('The option ' + name + ' is not available. ' + (OPTION_ADVICE[name] ?? 'Remove it.'));
      } else if (!isListed(simulated, name)) noteUnapplied(name, isListed(unapplied, name) ? 'option' : 'unknownOption');
      else if (isOfNodes && !isListed('${NODE_OPTIONS.join()}', name)) noteUnapplied('redisOptions.' + name, 'option');
    }
    if (className === 'Cluster') checkOptions('Redis', options.redisOptions ?? {}, true);
  };
  const readUrl = (url) => {
    const [, db, query = ''] = /^(?:rediss?:\\/\\/[^/?]*(?:\\/(\\d+))?)?[^?]*(?:\\?(.*))?/.exec(url);
    return { db: db && Number(db), ...Object.fromEntries(query.split('&').filter(Boolean).map((pair) => pair.split('='))) };
  };
  // As in ioredis, the first argument that has an option decides it.
  const mergeOptions = (args) => {
    const options = {};
    for (const arg of args)
      for (const [name, value] of Object.entries(typeof arg === 'string' ? readUrl(arg) : isObject(arg) ? arg : {}))
        if (options[name] === undefined && value !== undefined) options[name] = name === 'db' ? Number(value) : value;
    return options;
  };
  const willResend = (isCluster, options) => isCluster
    ? options.retryDelayOnFailover > 0 && options.maxRedirections > 0
    : options.maxRetriesPerRequest !== 0 && options.autoResendUnfulfilledCommands && (options.retryStrategy === undefined || typeof options.retryStrategy === 'function');
  // The engine needs these with each command.
  const commandOptionsOf = (isCluster, options) => {
    const { commandTimeout, stringNumbers } = isCluster ? options.redisOptions ?? {} : options;
    return {
      resender: willResend(isCluster, options) ? (isCluster ? 'Cluster' : 'Redis') : null,
      timeoutMs: commandTimeout,
      redirectsMax: isCluster ? options.maxRedirections : undefined,
      hasStringNumbers: Boolean(stringNumbers),
      hasShardedSubscribers: Boolean(options.shardedSubscribers),
    };
  };`;
