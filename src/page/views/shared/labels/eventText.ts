/**
 * Describes trace events as sentences, replacing their internal identifiers and node indices with
 * localized text and node names.
 */
import type { StepFaultKind } from '../../../../model/protocol/ProgramSteps.ts';
import { limitIn } from '../../../../model/base/simulationLimit.ts';
import { formatList, type StringKey } from '../../../../text/i18n/translate.ts';
import type { T } from '../language/useT.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { formatDelta, formatDuration } from '../../../../model/base/formatTime.ts';
import type { FaultTrace } from '../../../../model/protocol/faults/faults.table.ts';
import type { CauseId } from '../../../../model/protocol/causes/causes.table.ts';
import type { SentinelEvent } from '../../../../model/protocol/sentinel/events.table.ts';
import { describeCause } from '../../../../text/sentences/diagnosis/describeCause.ts';
import type { EndReason } from '../../../../model/protocol/supervisor/Supervision.ts';
import {
  UNTIL_FREE_US,
  type TraceEvent,
  type TraceKind,
} from '../../../../model/protocol/Trace.ts';
import { SERVER_LABELS, type ServerName } from '../../../../model/protocol/servers/serverNames.ts';
import type { ShardNamer } from './shardNamer.ts';
import { nameSide } from '../../../../text/sentences/headline/nameSide.ts';
import type { RunSession } from '../../../store/session/session.ts';

type Camel<K> = K extends `${infer A}.${infer B}` ? `${A}${Capitalize<B>}` : never;
type PlainKind = Exclude<TraceKind, 'cluster.state' | 'role.master' | 'role.replica' | FaultTrace>;
type EventKey = `timeline.${Camel<PlainKind>}`;
type ShardSentence =
  | 'clientFailing'
  | 'clientUnanswered'
  | 'clientRecovered'
  | 'writeLost'
  | 'writeLostSingle';
type OtherKey =
  | 'timeline.addressNew'
  | 'timeline.becameMaster'
  | 'timeline.nodeBusyOpen'
  | 'timeline.becameReplica'
  | `timeline.${ShardSentence}${'' | 'Unsharded'}`
  | `timeline.${SentinelEvent}`
  | 'fault.event_kill'
  | 'fault.mark_kill';
type Params = Readonly<Record<string, string | number>>;

/** Event fields that hold a node index. */
const NODE_FACTS: ReadonlySet<string> = new Set([
  'subject',
  'reporter',
  'master',
  'candidate',
  'voter',
  'other',
  'replica',
]);

/**
 * The kinds of trace event whose `reason` field is the ID of a failure cause, with its text in
 * `i18n/causes`.
 */
const BY_CAUSE: ReadonlySet<TraceKind> = new Set([
  'failover.denied',
  'failover.blocked',
  'repl.failed',
]);

/**
 * For each kind of trace event, the field that holds an identifier that must be translated (such as
 * a reason), and the prefix that turns that identifier into a translation key.
 */
const CODES: Readonly<Partial<Record<TraceKind, readonly [fact: string, prefix: string]>>> = {
  'repl.fullresync': ['reason', 'timeline.sync'],
  'fault.restart': ['files', 'timeline.files'],
  'pod.started': ['role', 'timeline.as'],
  'pod.removed': ['files', 'timeline.volume'],
  'write.lost': ['reason', 'clients.loss'],
  'failover.aborted': ['reason', 'timeline.abort'],
};

/** The kinds of event that need another sentence when a field has a particular value. */
const VARIANTS: Readonly<
  Partial<Record<TraceKind, readonly [fact: string, value: number, key: StringKey]>>
> = {
  // Slots have no previous owner when a node learns of them at startup or after FLUSHSLOTS.
  'slots.taken': ['from', -1, 'timeline.slotsLearned'],
  'slots.owned': ['from', -1, 'timeline.slotsOwnedAnew'],
  // The address of a master that has exited no longer maps to a node.
  'repl.lost': ['master', -1, 'timeline.replLostAny'],
  'repl.connecting': ['master', -1, 'timeline.replConnectingAny'],
  'repl.failed': ['master', -1, 'timeline.replFailedAny'],
  'repl.psyncSent': ['offset', -1, 'timeline.replPsyncFirst'],
  'repl.continue': ['bytes', 0, 'timeline.replContinueEmpty'],
  'failover.paused': ['replica', -1, 'timeline.failoverPausedAny'],
};

/**
 * @param letterOf null if the deployment has no shards to name (see `shardNamer`)
 * @param describeNodes describes one side of a link fault; defaults to listing every node by name
 */
export function eventText(
  session: RunSession,
  event: TraceEvent,
  nameOf: (node: number) => string,
  letterOf: ShardNamer,
  t: T,
  describeNodes = (nodes: readonly number[]): string => formatList(t, nodes.map(nameOf)),
): string {
  const params = factParams(event, nameOf, describeNodes, t);
  if (event.kind === 'sentinel.event') params['words'] = sentinelEventText(event, params, t);
  if (event.kind === 'supervisor.ending')
    params['reason'] = t(`headline.end_${event.facts['reason'] as EndReason}`, {
      count: 1,
    });
  if (BY_CAUSE.has(event.kind)) params['reason'] = reasonOf(event, params, t);
  if (typeof event.facts['shard'] === 'number') return shardText(event, params, letterOf, t);
  if (event.kind === 'cluster.state') {
    return t(params['state'] === 'ok' ? 'timeline.clusterStateOk' : 'timeline.clusterStateFail', {
      node: nameOf(event.node),
    });
  }
  if (event.kind === 'role.master') return translateKey(t, 'timeline.becameMaster', params);
  if (event.kind === 'role.replica') return translateKey(t, 'timeline.becameReplica', params);
  const variant = VARIANTS[event.kind];
  if (variant !== undefined && event.facts[variant[0]] === variant[1]) return t(variant[2], params);
  if (event.facts['lastsUs'] === UNTIL_FREE_US)
    return translateKey(t, 'timeline.nodeBusyOpen', params);
  const limit = event.kind === 'node.crashed' ? limitIn(String(event.facts['error'])) : null;
  if (limit !== null) return t('timeline.nodeAtLimit', { node: nameOf(event.node), limit });
  // The process crashed in background work, not in a command.
  if (event.facts['command'] === '' && event.kind.endsWith('.crashed')) {
    return translateKey(t, `${eventKey(event.kind as PlainKind)}Alone` as EventKey, params);
  }
  const server = labelOfServer(event);
  if (event.kind === 'fault.rollout' && server !== undefined)
    return t('timeline.upgradeBegins', { ...params, server });
  if (event.facts['by'] === 'supervisor') return supervisorText(session, event, params, t);
  if (isFaultKind(event.kind)) return translateKey(t, faultKey(event.kind, 'event'), params);
  return translateKey(t, eventKey(event.kind), params);
}

/** Describes an event about the clients or the writes of a shard. */
function shardText(event: TraceEvent, params: Params, letterOf: ShardNamer, t: T): string {
  const key = `timeline.${shardSentence(event)}` as const;
  return letterOf === null
    ? translateKey(t, `${key}Unsharded`, params)
    : translateKey(t, key, { ...params, shard: letterOf(Number(event.facts['shard'])) });
}

function shardSentence({ kind, facts }: TraceEvent): ShardSentence {
  if (kind === 'write.lost') return facts['writes'] === 1 ? 'writeLostSingle' : 'writeLost';
  if (kind === 'client.recovered') return 'clientRecovered';
  return facts['error'] ? 'clientFailing' : 'clientUnanswered';
}

/** Returns the name of the server that an event installs, if it installs one. */
function labelOfServer({ facts }: TraceEvent): string | undefined {
  return SERVER_LABELS[facts['server'] as ServerName];
}

/** Describes a signal or a start. Without a supervisor, only a rollout or a stop has these. */
function supervisorText(
  session: RunSession,
  { kind, node }: TraceEvent,
  params: Params,
  t: T,
): string {
  const name = session.state.summary?.supervisor?.containers[node]?.supervisor ?? 'none';
  const action = kind.slice('fault.'.length) as 'kill' | 'shutdown' | 'restart';
  if (name === 'none') return translateKey(t, faultKey(kind, 'event'), params);
  return t(`timeline.supervisor_${action}`, {
    ...params,
    supervisor: t(`headline.supervisor_${name}`),
  });
}

/** Formats a trace event's fields as the values of the placeholders in its UI string. */
function factParams(
  event: TraceEvent,
  nameOf: (node: number) => string,
  describeNodes: (nodes: readonly number[]) => string,
  t: T,
): Record<string, string | number> {
  const params: Record<string, string | number> = {
    node: nameOf(event.node),
    address: '',
    directives: '',
    server: '',
    config: '',
  };
  for (const [fact, value] of Object.entries(event.facts)) {
    params[fact] =
      fact === 'from' || fact === 'to'
        ? nameSide(
            value === '' ? '' : describeNodes(numbersIn(value)),
            numbersIn(event.facts[`${fact}Instances`]),
            t,
          )
        : worded(event.kind, fact, value, nameOf, t);
    // A fault's amount in µs, such as added latency or a clock offset.
    if (fact.endsWith('Us')) params['amount'] = formatDelta(Number(value));
    if (fact === 'lastsUs') params['amount'] = formatDuration(Number(value));
    if (fact === 'writes') params[fact] = formatInteger(Number(value));
    if (fact === 'delayMs') params['delay'] = formatDuration(Number(value) * 1_000);
  }
  return params;
}

function numbersIn(list: string | number = ''): readonly number[] {
  return list === '' ? [] : String(list).split(',').map(Number);
}

/**
 * Number of words in the `master NAME IP PORT` prefix of a Sentinel message. Messages about a
 * replica or Sentinel have a longer prefix.
 */
const ABOUT_MASTER = 4;

function sentinelEventText({ facts }: TraceEvent, params: Params, t: T): string {
  const rest = String(facts['text']).split(' ').slice(ABOUT_MASTER).join(' ');
  return translateKey(t, `timeline.${facts['event'] as SentinelEvent}`, { ...params, rest });
}

function reasonOf({ facts }: TraceEvent, params: Params, t: T): string {
  const age = formatDuration(Number(facts['ageMs'] ?? 0) * 1_000);
  const about = { node: String(params['node']), master: String(params['master']), age };
  const keys = Number(facts['keys'] ?? 0);
  return describeCause((key, named) => t(key, named), facts['reason'] as CauseId, {
    ...about,
    keys,
  });
}

/** Returns the short label of a fault's mark, such as `kill B` or `cut A, A/1`. */
export function faultLabel(
  session: RunSession,
  event: TraceEvent,
  nameOf: (node: number) => string,
  t: T,
): string {
  if (event.facts['by'] === 'supervisor') return eventText(session, event, nameOf, String, t);
  const node =
    event.facts['from'] === undefined ? nameOf(event.node) : smallerSide(event, nameOf, t);
  const server = labelOfServer(event);
  if (server !== undefined)
    return t(event.kind === 'fault.rollout' ? 'timeline.markUpgrade' : 'timeline.markRestartAs', {
      node,
      server,
    });
  if (event.kind === 'fault.step') {
    const fault = t(`timeline.step_${event.facts['fault'] as StepFaultKind}`);
    return t('fault.mark_step', { ...event.facts, fault });
  }
  const instance = Number(event.facts['instance']) + 1;
  return translateKey(t, faultKey(event.kind, 'mark'), { node, instance }).trim();
}

/**
 * Returns the node names of the smaller of a link fault's two groups, or an empty string if there
 * are too many.
 */
function smallerSide({ facts }: TraceEvent, nameOf: (node: number) => string, t: T): string {
  const [from = [], to = []] = [facts['from'], facts['to']].map((side) => numbersIn(side));
  if (to.length === 0 && 'toInstances' in facts)
    return nameSide('', numbersIn(facts['toInstances']), t);
  const side = to.length > 0 && to.length < from.length ? to : from;
  return side.length <= 3
    ? formatList(
        t,
        side.map((node) => nameOf(node)),
      )
    : '';
}

function worded(
  kind: TraceKind,
  fact: string,
  value: number | string,
  nameOf: (node: number) => string,
  t: T,
): string | number {
  const code = CODES[kind];
  if (code?.[0] === fact)
    return translateKey(t, `${code[1]}${capital(String(value))}` as EventKey, {});
  if (fact === 'instance') return Number(value) + 1;
  if (fact === 'directives') return ` ${value}`;
  if (fact === 'server')
    return t('timeline.asServer', { server: SERVER_LABELS[value as ServerName] });
  if (fact === 'config') return value === 'repaired' ? t('timeline.configRepaired') : '';
  if (fact === 'address') return value === 'new' ? translateKey(t, 'timeline.addressNew', {}) : '';
  return NODE_FACTS.has(fact) && typeof value === 'number' ? nameOf(value) : value;
}

function isFaultKind(kind: TraceKind): kind is FaultTrace {
  return kind.startsWith('fault.');
}

function faultKey(kind: string, what: 'event' | 'mark'): OtherKey {
  return `fault.${what}_${kind.slice('fault.'.length)}` as OtherKey;
}

function eventKey(kind: PlainKind): EventKey {
  const [family = '', action = ''] = kind.split('.');
  return `timeline.${family}${capital(action)}` as EventKey;
}

/**
 * Looks up a translation key that was built at run time from an event's kind or fields. This is the
 * only place in this file where such keys are cast.
 */
function translateKey(t: T, key: EventKey | OtherKey, params: Params): string {
  return (t as (key: string, params: Params) => string)(key, params);
}

function capital(word: string): string {
  return word.charAt(0).toUpperCase() + word.slice(1);
}
