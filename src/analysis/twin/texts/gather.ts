/**
 * Merges all the texts about one deployment, such as a sentinel.conf and a redis.conf, in any
 * order.
 */
import type { DeploymentPlan } from '../plan/DeploymentPlan.ts';
import { withServerNamed } from './answers/withServerNamed.ts';
import { listDifferences, type ListDifference } from './clusterNodes/listDifferences.ts';
import { mergeLists } from './clusterNodes/mergeLists.ts';
import type { NodeLine } from './clusterNodes/NodeLine.ts';
import { hasSlots, rankLists, withLists, type NodeList } from './clusterNodes/NodeList.ts';
import { withOffsets, type ReportedOffset } from './clusterNodes/withOffsets.ts';
import type { ConfFile } from './readRedisConf.ts';
import { fact, type Fact, type KindName, type TextReading } from './TextReading.ts';
import type { TextOrigin } from './originOf.ts';
import type { PingOutcome } from './reachability/PingOutcome.ts';
import {
  addressText,
  leadingAddress,
  NO_ADDRESS,
  type ReportedAddress,
} from './topology/ReportedAddress.ts';
import { fitsMode } from './topology/TopologyCounts.ts';
import { partOf, type TopologyPart } from './topology/TopologyPart.ts';

export interface Gathered {
  /** The deployment that files create. The texts add settings to it, and only a node list replaces its nodes. */
  readonly deployed: DeploymentPlan | null;
  /** The servers' settings. Where files differ, the last one wins. */
  readonly settings: readonly NamedConf[];
  /** The Sentinel configuration, which lists the monitored masters. */
  readonly watched: NamedConf | null;
  /** Every Sentinel configuration, including `watched`. Any of them may have an invalid line. */
  readonly sentinelConfs: readonly NamedConf[];
  /** The nodes of the user's cluster. */
  readonly nodes: readonly NodeLine[] | null;
  /** The latest list of each node, from which `nodes` is merged. */
  readonly lists: readonly NodeList[];
  /**
   * The replication offset of one shard, from INFO output. It is kept separately because the user
   * may paste it before the node list.
   */
  readonly stream: ReportedOffset | null;
  /** What each text says about the mode, the number of servers and their addresses. */
  readonly parts: readonly TopologyPart[];
  /** The server that the texts come from, if one of them reveals it. */
  readonly origin: TextOrigin | null;
  /** Text to be replayed as commands. It may still turn out to be invalid. */
  readonly traffic: { readonly source: string; readonly text: string } | null;
  /** The outcomes of the commands in the texts, oldest first. */
  readonly probes: readonly (PingOutcome & { readonly source: string })[];
  readonly feedback: readonly TextFeedback[];
}

interface FromText {
  /** Name of the file, or of the input field that the text was pasted into. */
  readonly source: string;
  readonly kind: KindName;
}

export interface NamedConf extends FromText {
  /** The server that reported the settings. */
  readonly address: ReportedAddress;
  readonly conf: ConfFile;
}

/**
 * The feedback that the UI shows about a pasted text: its recognized kind and what was found in it.
 */
export interface TextFeedback extends FromText {
  readonly facts: readonly Fact[];
}

export const NOTHING: Gathered = {
  deployed: null,
  settings: [],
  watched: null,
  sentinelConfs: [],
  nodes: null,
  lists: [],
  stream: null,
  parts: [],
  origin: null,
  traffic: null,
  probes: [],
  feedback: [],
};

/** Replies add up, because each describes another server or another aspect of the deployment. */
const ADDING: ReadonlySet<KindName> = new Set(['info', 'sentinelAnswer', 'messages']);

/** A later text from the same source replaces the feedback on these kinds. */
const UNREAD: ReadonlySet<KindName> = new Set(['unknown', 'refused']);

/**
 * Adds a text, replacing any earlier text of the same kind from the same source. Unchanged parts of
 * the result keep their object identity.
 */
export function gather(before: Gathered, source: string, reading: TextReading): Gathered {
  const { kind, confs = [], traffic } = reading;
  const address = reading.address ?? leadingAddress(source) ?? NO_ADDRESS;
  const isOther = (one: FromText): boolean => one.source !== source || one.kind !== kind;
  // Each node lists only its own open slots, so the list of a second node must not replace the first.
  const isOfOtherNode = (one: TopologyPart): boolean =>
    kind === 'clusterNodes' &&
    one.ownLines?.[0]?.id !== reading.ownLines?.[0]?.id &&
    one.ownLines?.some(({ id }) => reading.nodes?.some((node) => node.id === id)) === true;
  const part = partOf(source, reading, address);
  const lists = withLists(before.lists, source, reading, address);
  const hasPart =
    confs.length + Object.keys(part.counts).length + part.groups.length > 0 ||
    reading.hasStaleLogin === true;
  return {
    ...withConfs(before, { source, kind, address }, confs),
    nodes: nodesAfter(before, reading, lists),
    lists,
    stream: reading.stream ?? before.stream,
    parts: hasPart
      ? [
          ...before.parts.filter((one) => isOther(one) || ADDING.has(kind) || isOfOtherNode(one)),
          part,
        ]
      : before.parts,
    origin: originAfter(before.origin, reading.origin),
    traffic: traffic === undefined ? before.traffic : { source, text: traffic },
    probes: probesAfter(before.probes, source, reading, address),
    feedback: feedbackAfter(
      before.feedback,
      source,
      withOtherStates(before.feedback, source, withServerNamed(reading, address), address),
      hasPart,
    ),
  };
}

/** Adds the deployment that files create. It replaces the earlier texts that contradict its use of Cluster. */
export function withPlan(before: Gathered, plan: DeploymentPlan): Gathered {
  const { source, confs, origin, problems: facts } = plan;
  const kind = 'deployment';
  const parts = before.parts.filter(({ counts }) => fitsMode(counts, plan.mode));
  const replaced =
    parts.length < before.parts.length ? [fact('assumeLastDeployment', { source })] : [];
  return {
    ...withConfs(before, { source, kind, address: NO_ADDRESS }, confs),
    deployed: { ...plan, assumptions: [...replaced, ...plan.assumptions] },
    parts,
    origin: originAfter(before.origin, origin),
    feedback: feedbackAfter(before.feedback, source, { kind, facts }, true),
  };
}

/** These texts are replies, so the server at their address has answered. */
const REPLIES: ReadonlySet<KindName> = new Set([
  'info',
  'sentinelAnswer',
  'clusterNodes',
  'clusterInfo',
]);

function probesAfter(
  before: Gathered['probes'],
  source: string,
  { kind, probes = [] }: TextReading,
  queried: ReportedAddress,
): Gathered['probes'] {
  const address = REPLIES.has(kind) && queried.port !== null ? addressText(queried) : null;
  const added: readonly PingOutcome[] =
    address === null ? probes : [{ address, result: 'answers' }];
  return added.length === 0 ? before : [...before, ...added.map((one) => ({ ...one, source }))];
}

function withConfs(
  before: Gathered,
  from: Omit<NamedConf, 'conf'>,
  confs: readonly ConfFile[],
): Gathered {
  const named = confs.map((conf): NamedConf => ({ ...from, conf }));
  const watching = named.filter(({ conf }) => conf.sentinels !== null);
  const settings = named.filter(({ conf }) => conf.sentinels === null);
  const isOther = ({ source, kind }: FromText): boolean =>
    source !== from.source || kind !== from.kind;
  const joined = (old: readonly NamedConf[], added: readonly NamedConf[]): readonly NamedConf[] =>
    added.length === 0 ? old : [...old.filter(isOther), ...added];
  return {
    ...before,
    settings: joined(before.settings, settings),
    watched: watching.reduce(betterOf, before.watched),
    sentinelConfs: joined(before.sentinelConfs, watching),
  };
}

/** CLUSTER INFO is one node's view, so a later reply of another node does not refute its problems. */
function withOtherStates(
  before: readonly TextFeedback[],
  source: string,
  reading: TextReading,
  queried: ReportedAddress,
): TextReading {
  const { kind, facts = [] } = reading;
  const reporter = addressText(queried);
  if (kind !== 'clusterInfo' || reporter === null) return reading;
  const earlier = before.find((one) => one.source === source && one.kind === kind)?.facts ?? [];
  const kept = earlier.filter(
    ({ code, params }) =>
      (params['reporter'] ?? reporter) !== reporter && !facts.some((one) => one.code === code),
  );
  const own = facts.map((one): Fact => ({ ...one, params: { ...one.params, reporter } }));
  return { ...reading, facts: [...kept, ...own] };
}

function feedbackAfter(
  before: readonly TextFeedback[],
  source: string,
  { kind, facts = [], traffic }: TextReading,
  hasPart: boolean,
): readonly TextFeedback[] {
  const same = before.find((one) => one.source === source && one.kind === kind);
  const others = before.filter(
    (one) => one !== same && (one.source !== source || !UNREAD.has(one.kind)),
  );
  const earlier = ADDING.has(kind) ? (same?.facts ?? []) : [];
  const all = [
    ...new Map([...earlier, ...facts].map((one) => [JSON.stringify(one), one])).values(),
  ];
  const isUseless = !hasPart && traffic === undefined && kind !== 'probe';
  return all.length > 0 || isUseless ? [...others, { source, kind, facts: all }] : others;
}

/** Texts that describe a Sentinel, from the least to the most complete. */
const COMPLETENESS: readonly KindName[] = [
  'info',
  'sentinelLog',
  'deployment',
  'sentinelAnswer',
  'conf',
];

/** A log or INFO output must not replace a sentinel.conf, because they lack its timeouts. */
function betterOf(before: NamedConf | null, next: NamedConf): NamedConf | null {
  if (before === null) return next;
  const rankOf = ({ kind, conf }: NamedConf): number =>
    conf.sentinels?.masters.length ? COMPLETENESS.indexOf(kind) : -1;
  const isCorrection = before.source === next.source && before.kind === next.kind;
  return isCorrection || rankOf(next) >= rankOf(before) ? next : before;
}

/** The newer text decides, unless it is less precise than the earlier finding. */
function originAfter(before: TextOrigin | null, found?: TextOrigin): TextOrigin | null {
  if (found === undefined || before === null) return found ?? before;
  const isConfirmed = before.servers.every((server) => found.servers.includes(server));
  return found.isInferred && (isConfirmed || !before.isInferred) ? before : found;
}

function nodesAfter(
  before: Gathered,
  { nodes, lists: own, stream }: TextReading,
  lists: readonly NodeList[],
): Gathered['nodes'] {
  if (nodes === undefined && own === undefined && stream === undefined) return before.nodes;
  const known = before.nodes ?? [];
  // The list of a node that has not joined says nothing about the cluster.
  const isIgnored = !nodes || (hasSlots(known) && !hasSlots(nodes));
  const cluster = isIgnored ? before.nodes : nodes;
  if (cluster === null) return null;
  const withOffset = [...known, ...(nodes ?? [])].filter(({ offset }) => offset !== undefined);
  return withOffsets(mergeLists(rankLists(lists, cluster)), withOffset, stream ?? before.stream);
}

/** Compares the lists of the cluster whose nodes were gathered. */
export function differencesOfLists(gathered: Gathered): readonly ListDifference[] {
  return listDifferences(
    rankLists(gathered.lists, gathered.nodes ?? []),
    !hasDamagedList(gathered),
  );
}

/** Whether a node is missing from the node list, because its line could not be read. */
export function hasDamagedList({ feedback }: Gathered): boolean {
  return feedback.some(({ facts }) => facts.some(({ code }) => code === 'unknownNodeLine'));
}

/** An `include` line names a path on the server, so only the names of the files are compared. */
export function includesFile({ includes = [] }: ConfFile, source: string): boolean {
  return includes.some(({ name }) => source.split(/[/\\]/).at(-1) === name);
}

/** Merges the settings of all files. */
export function configOfAll(settings: readonly NamedConf[]): ConfFile['config'] {
  return Object.assign({}, ...settings.map(({ conf }) => conf.config));
}

/** Returns the directives whose values differ between the files. */
export function differencesOf(settings: readonly NamedConf[]): readonly string[] {
  const values = new Map<string, Set<string>>();
  for (const { conf } of settings)
    for (const [name, value] of Object.entries(conf.config))
      values.set(name, (values.get(name) ?? new Set()).add(value));
  return [...values].flatMap(([name, { size }]) => (size > 1 ? [name] : []));
}
