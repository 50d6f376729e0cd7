/** Queries one live server or Sentinel, and reads its replies like pasted texts. */
import { quoteArgument } from '../../../model/base/splitWords.ts';
import { storedName } from '../../../model/formats/settings/directives.ts';
import { serversInInfo, type InfoFields } from '../../../analysis/twin/texts/answers/InfoFields.ts';
import { readDirectives, readTexts } from '../../../analysis/twin/texts/readTexts.ts';
import type { TextReading } from '../../../analysis/twin/texts/TextReading.ts';
import { ServerConnection, type ConnectionSettings } from './ServerConnection.ts';
import { ENGINE_KNOWLEDGE } from './engineKnowledge.ts';
import { SourceError } from './SourceError.ts';
import { formatAddress, type ServerAddress } from './ServerAddress.ts';

export interface ServerReplies {
  readonly address: ServerAddress;
  readonly isSentinel: boolean;
  readonly info: InfoFields;
  readonly readings: readonly TextReading[];
  /** The directives that affect a failover, or null if the server refused CONFIG GET. */
  readonly config: ReadonlyMap<string, string> | null;
  /**
   * The number of Sentinels that are subscribed to a server without Cluster, or null if the server
   * refused to say.
   */
  readonly sentinels: number | null;
  /** The commands that a Sentinel sends, and that the server does not know by their usual names. */
  readonly renamed: readonly string[];
}

type Replies = Omit<ServerReplies, 'address' | 'info'>;

/** The directives that decide whether and when a failover happens, and what it loses. */
const DIRECTIVES: ReadonlySet<string> = new Set(
  `cluster-enabled cluster-node-timeout cluster-require-full-coverage cluster-allow-reads-when-down
  cluster-replica-validity-factor cluster-replica-no-failover cluster-migration-barrier
  cluster-allow-replica-migration min-replicas-to-write min-replicas-max-lag replica-priority
  repl-timeout repl-ping-replica-period repl-backlog-size repl-backlog-ttl repl-diskless-sync
  repl-diskless-sync-delay appendonly appendfsync save hz databases rdb-version-check`.split(/\s+/),
);
/** These are read only to check that replicas can log in. They do not become part of the twin. */
const LOGINS: ReadonlySet<string> = new Set(['requirepass', 'masterauth', 'masteruser']);

/** Without one of these, Sentinels cannot agree on a failover or carry it out. */
const SENTINEL_COMMANDS = ['SLAVEOF', 'CONFIG', 'CLIENT', 'EXEC', 'PUBLISH', 'PING'];

/** The lists of all nodes together grow with the square of the cluster's size. */
const COMPARED_NODES_MAX = 100;

/** @param listsNodes whether a cluster node's list decides which nodes are discovered, or is only compared */
export async function readServer(
  address: ServerAddress,
  settings: ConnectionSettings,
  listsNodes: boolean,
): Promise<ServerReplies> {
  const connection = new ServerConnection(address, settings);
  try {
    await connection.open();
    const info = String(await connection.require('INFO'));
    const [fields = new Map<string, string>()] = serversInInfo(info.split('\n'));
    if (!fields.has('role') && !fields.has('sentinel_masters'))
      throw new SourceError(
        `${formatAddress(address)} is not a Redis or Valkey server: its INFO has no role. It may be a proxy.`,
      );
    const replies = fields.has('sentinel_masters')
      ? await readSentinel(connection, address)
      : await readDataServer(connection, fields, listsNodes);
    return {
      ...replies,
      address,
      info: fields,
      readings: [...(await read(info)), ...replies.readings],
    };
  } finally {
    connection.close();
  }
}

/** The user does not see the replies, so their line numbers are dropped. */
async function read(reply: unknown): Promise<readonly TextReading[]> {
  const text = typeof reply === 'string' ? reply : JSON.stringify(reply);
  return (await readTexts(text, ENGINE_KNOWLEDGE, 'a server’s reply')).map(
    ({ facts, nodes, lists, ownLines, ...reading }) => ({
      ...reading,
      ...(facts && { facts: facts.map(({ line: _line, ...fact }) => fact) }),
      ...(nodes && { nodes: nodes.map(({ line: _line, ...node }) => node) }),
      ...(lists && { lists: lists.map((list) => list.map(({ line: _line, ...node }) => node)) }),
      ...(ownLines && { ownLines: ownLines.map(({ line: _line, ...node }) => node) }),
    }),
  );
}

/** Reads a discovered node's list for comparison. Of a long list, only the node's own line is read. */
async function readOtherList(list: string): Promise<readonly TextReading[]> {
  const lines = list.trim().split('\n');
  const own = lines.find((line) => /^\S+ \S+ myself\b/.test(line)) ?? '';
  const isLong = lines.length > COMPARED_NODES_MAX;
  // The line of a master without slots would pass for the list of a node that knows only itself.
  const isComparable = !isLong || !/ myself,master\S* .* connected\s*$/.test(own);
  const readings = await read(isLong ? own : list);
  return readings.map(({ nodes: _notForDiscovery, lists = [], ...reading }) => ({
    ...reading,
    lists: isComparable ? lists : [],
    counts: { mode: 'cluster' },
  }));
}

async function readSentinel(
  connection: ServerConnection,
  address: ServerAddress,
): Promise<Replies> {
  const masters = listOf(await connection.require('SENTINEL', 'MASTERS'));
  if (masters.length === 0)
    throw new SourceError(`the Sentinel at ${formatAddress(address)} monitors no master.`);
  const replies = [masters];
  for (const master of masters) {
    const name = pairsOf(master).get('name') ?? '';
    for (const kind of ['REPLICAS', 'SENTINELS'] as const)
      replies.push(listOf(await connection.require('SENTINEL', kind, name)));
  }
  const readings = await Promise.all(replies.filter(({ length }) => length > 0).map(read));
  return {
    isSentinel: true,
    readings: readings.flat(),
    config: new Map(),
    sentinels: 0,
    renamed: [],
  };
}

async function readDataServer(
  connection: ServerConnection,
  info: InfoFields,
  listsNodes: boolean,
): Promise<Replies> {
  const isCluster = info.get('cluster_enabled') === '1';
  const readings: TextReading[] = [];
  if (isCluster) {
    // Some versions refuse CLUSTER NODES while they load, and INFO already shows that problem.
    const isLoading = info.get('loading') === '1';
    const list = await connection[isLoading ? 'ask' : 'require']('CLUSTER', 'NODES');
    if (typeof list === 'string')
      readings.push(...(await (listsNodes ? read : readOtherList)(list)));
    const state = await connection.ask('CLUSTER', 'INFO');
    if (typeof state === 'string') readings.push(...(await read(state)));
  }
  const configReply = await connection.ask('CONFIG', 'GET', '*');
  const config = configOf(configReply);
  const lines = [...(config ?? [])]
    .filter(
      ([name]) =>
        DIRECTIVES.has(name) && (isCluster ? name !== 'databases' : !name.startsWith('cluster-')),
    )
    .map(([name, value]) => `${name} ${quoteArgument(value)}`);
  if (lines.length > 0) {
    const { confs = [], ...reading } = await readDirectives(lines.join('\n'), ENGINE_KNOWLEDGE);
    readings.push({ ...reading, confs: confs.map((conf) => ({ ...conf, isReply: true })) });
  }
  const sentinels = isCluster ? 0 : await countSentinels(connection);
  const listed = sentinels ? await findRenamed(connection) : null;
  const lacksConfig = configReply instanceof Error && /unknown command/.test(configReply.message);
  const renamed = listed ?? (lacksConfig ? ['CONFIG'] : []);
  return { isSentinel: false, readings, config, sentinels, renamed };
}

/** Returns null if the server refuses to describe its commands. */
async function findRenamed(connection: ServerConnection): Promise<readonly string[] | null> {
  const reply = await connection.ask('COMMAND', 'INFO', ...SENTINEL_COMMANDS);
  return Array.isArray(reply) ? SENTINEL_COMMANDS.filter((_, at) => reply[at] === null) : null;
}

function configOf(reply: unknown): ServerReplies['config'] {
  const all = [...pairsOf(reply)].map(([name, value]) => [storedName(name), value] as const);
  const known = all.filter(([name]) => DIRECTIVES.has(name) || LOGINS.has(name));
  return known.length === 0 ? null : new Map(known);
}

/** Each Sentinel subscribes to this channel on every master and replica that it monitors. */
async function countSentinels(connection: ServerConnection): Promise<number | null> {
  const [, count] = listOf(await connection.ask('PUBSUB', 'NUMSUB', '__sentinel__:hello'));
  return typeof count === 'number' ? count : null;
}

function listOf(reply: unknown): readonly unknown[] {
  return Array.isArray(reply) ? reply : [];
}

function pairsOf(reply: unknown): ReadonlyMap<string, string> {
  const words = listOf(reply).map(String);
  return new Map(words.flatMap((name, at) => (at % 2 === 0 ? [[name, words[at + 1] ?? '']] : [])));
}
