/**
 * Reads the replies to SENTINEL MASTERS, MASTER, REPLICAS and SENTINELS.
 *
 * Source: redis 7.0.15, sentinel.c, addReplySentinelRedisInstance.
 */
import type { Budget } from '../../../../model/formats/yaml/Budget.ts';
import type { InputText } from '../InputText.ts';
import { recordsOf, replyValues, type ReplyRecord } from '../replyValues.ts';
import { readGeneratedConf } from '../sentinelConf/readGeneratedConf.ts';
import type { ServerKnowledge } from '../ServerKnowledge.ts';
import { about, fact, type Fact, type TextContent } from '../TextReading.ts';
import {
  addressOf,
  addressText,
  NO_ADDRESS,
  type ReportedAddress,
} from '../topology/ReportedAddress.ts';
import {
  GROUP_STEPS,
  padded,
  type KnownSentinel,
  type KnownServer,
  type ServerGroup,
} from '../topology/ServerGroup.ts';

const OPTIONS = ['down-after-milliseconds', 'failover-timeout', 'parallel-syncs'] as const;
const KEYS = [
  ...'name ip port runid flags quorum num-slaves num-other-sentinels'.split(' '),
  ...'master-link-down-time slave-repl-offset'.split(' '),
  ...'master-host master-port master-link-status slave-priority replica-priority'.split(' '),
  'role-reported',
  // This key is not used, but follows `runid` or `flags` in some versions.
  'link-pending-commands',
  ...OPTIONS,
];
const ID = /^[0-9a-f]{40}$/;

export async function readSentinelReplies(
  text: InputText,
  knowledge: ServerKnowledge,
  budget: Budget,
): Promise<TextContent | null> {
  const instances = recordsOf(replyValues(text.lines), KEYS).filter(
    (one) => addressIn(one).port !== null,
  );
  const having = (...roles: string[]) =>
    instances.filter((one) => roles.some((role) => hasFlag(one, role)));
  const masters = having('master', 'primary').filter((one) => one.has('quorum'));
  const replicas = having('slave', 'replica');
  const peers = having('sentinel');
  if (masters.length + replicas.length + peers.length === 0) return null;
  budget.spend(GROUP_STEPS * masters.length);
  const others = masters.flatMap((one) => one.get('num-other-sentinels') ?? []).map(Number);
  const count = Math.max(...others, new Set(peers.map(describeAddress)).size) + 1;
  return {
    confs:
      masters.length === 0 ? [] : [await readGeneratedConf(masters.flatMap(linesOf), knowledge)],
    counts: { mode: 'sentinel', ...(others.length + peers.length > 0 && { sentinels: count }) },
    groups: [...masters.map(groupOfMaster), ...groupsOfReplicas(replicas)],
    sentinels: [{ ...NO_ADDRESS, isSelf: true }, ...peers.map(sentinelOf)],
    facts: problemsIn([...masters, ...replicas, ...peers], text),
  };
}

function hasFlag(instance: ReplyRecord, flag: string): boolean {
  return instance.get('flags')?.split(',').includes(flag) === true;
}

function addressIn(instance: ReplyRecord): ReportedAddress {
  return addressOf(instance.get('ip'), instance.get('port'));
}

function describeAddress(instance: ReplyRecord): string {
  return addressText(addressIn(instance)) ?? `${instance.get('ip')}:${instance.get('port')}`;
}

function serverOf(instance: ReplyRecord): KnownServer {
  const runId = instance.get('runid') ?? '';
  const priority = instance.get('slave-priority') ?? instance.get('replica-priority') ?? '';
  return {
    ...addressIn(instance),
    ...(ID.test(runId) && { runId }),
    ...(/^\d{1,9}$/.test(priority) && { config: { 'replica-priority': priority } }),
    ...(isLinkDown(instance) && !hasFlag(instance, 's_down') && { linkFault: 'unsynced' }),
    isDown: hasFlag(instance, 's_down'),
  };
}

function listedServer(instance: ReplyRecord): KnownServer {
  const listedAs = `${instance.get('ip')}:${instance.get('port')}`;
  return {
    ...serverOf(instance),
    listedAs,
    ...(hasNeverSynced(instance) && { hasNeverSynced: true }),
  };
}

/** A replica reports -1 seconds until its first sync, and an offset of at most 1 without a data file. */
function hasNeverSynced(replica: ReplyRecord): boolean {
  const isEmpty = Number(replica.get('slave-repl-offset')) <= 1;
  const hasReported = ID.test(replica.get('runid') ?? '') && replica.get('master-host') !== '?';
  const isNever = Number(replica.get('master-link-down-time')) < 0;
  return isNever || (hasReported && isEmpty && isLinkDown(replica));
}

function sentinelOf(instance: ReplyRecord): KnownSentinel {
  const { runId, ...server } = serverOf(instance);
  return { ...server, ...(runId !== undefined && { id: runId }) };
}

/** A Sentinel keeps the last reported role of a server to which it has no connection. */
function reportsReplica(master: ReplyRecord): boolean {
  const role = master.get('role-reported');
  return (role === 'slave' || role === 'replica') && !hasFlag(master, 'disconnected');
}

function groupOfMaster(master: ReplyRecord): ServerGroup {
  const count = master.get('num-slaves');
  return {
    name: master.get('name') ?? '',
    master: {
      ...listedServer(master),
      ...(reportsReplica(master) && { reportsReplica: true }),
      ...(hasFlag(master, 'failover_in_progress') && { isFailingOver: true }),
    },
    replicas: count === undefined ? null : padded([], Number(count)),
  };
}

/** A replica that Sentinel has never reached has no master's address; it joins its neighbour. */
function groupsOfReplicas(replicas: readonly ReplyRecord[]): readonly ServerGroup[] {
  const masters = replicas.map((one) => addressOf(one.get('master-host'), one.get('master-port')));
  const groups = new Map<string, { master: ReportedAddress; replicas: KnownServer[] }>();
  let master = masters.find(({ host }) => host !== null) ?? NO_ADDRESS;
  for (const [at, replica] of replicas.entries()) {
    if (masters[at]?.host) master = masters[at];
    const key = `${master.host} ${master.port}`;
    const group = groups.get(key) ?? { master, replicas: [] };
    group.replicas.push({ ...listedServer(replica), upstream: masters[at] ?? NO_ADDRESS });
    groups.set(key, group);
  }
  return [...groups.values()];
}

function linesOf(master: ReplyRecord): readonly string[] {
  const [name, ip, port, quorum] = ['name', 'ip', 'port', 'quorum'].map((key) => master.get(key));
  const options = OPTIONS.filter((option) => master.has(option));
  return [
    `sentinel monitor ${name} ${ip} ${port} ${quorum}`,
    ...options.map((option) => `sentinel ${option} ${name} ${master.get(option)}`),
  ];
}

function isLinkDown(instance: ReplyRecord): boolean {
  return instance.get('master-link-status') === 'err';
}

/** @param hasGoodReplica whether any replica is running and in sync */
function problemOf(instance: ReplyRecord, hasGoodReplica: boolean): Fact | null {
  const params = { address: describeAddress(instance) };
  if (hasFlag(instance, 's_down'))
    return fact('replyDown', params, instance.has('quorum') ? 'error' : 'warning');
  if (!isLinkDown(instance)) return null;
  return fact('replyLinkDown', params, hasGoodReplica ? 'warning' : 'error');
}

function problemsIn(instances: readonly ReplyRecord[], text: InputText): readonly Fact[] {
  const hasGoodReplica = instances.some(
    (one) => one.get('master-link-status') === 'ok' && !hasFlag(one, 's_down'),
  );
  const firstLines = new Map(instances.map((one) => [one.get('name') ?? '', 0]));
  for (const { line, text: own } of text.sourceLines)
    for (const word of own.split(/[\s",]+/))
      if (firstLines.get(word) === 0) firstLines.set(word, line);
  return instances.flatMap((instance) => {
    const problem = problemOf(instance, hasGoodReplica);
    if (problem === null) return [];
    // An instance's record begins with its name.
    const line = firstLines.get(instance.get('name') ?? '');
    return [about(problem, describeAddress(instance), line)];
  });
}
