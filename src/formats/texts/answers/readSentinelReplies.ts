/**
 * Reconstructs a sentinel.conf from the replies to SENTINEL MASTERS, MASTER, REPLICAS and
 * SENTINELS.
 *
 * Source: redis 7.0.15, sentinel.c, addReplySentinelRedisInstance.
 */
import type { InputText } from '../InputText.ts';
import { readConfLines } from '../readConf.ts';
import { pairsOf, type Reply } from '../replies.ts';
import type { Findings } from '../TextReading.ts';
import type { ServerKnowledge } from '../ServerKnowledge.ts';

const OPTIONS = ['down-after-milliseconds', 'failover-timeout', 'parallel-syncs'] as const;

type Instance = ReadonlyMap<string, string>;

export async function readSentinelReplies(
  { replies }: InputText,
  knowledge: ServerKnowledge,
): Promise<Findings | null> {
  const instances = replies.flatMap((reply) => instanceOf(reply) ?? instancesIn(reply));
  const of = (role: string) =>
    instances.filter((one) => one.get('flags')?.split(',').includes(role));
  const masters = of('master');
  const replicas = of('slave');
  // A SENTINEL REPLICAS reply gives the master's address, but not the name under which the
  // Sentinels monitor it.
  const [first] = replicas;
  const unnamed = masters.length === 0 && first !== undefined ? [masterOf(first)] : [];
  const watched = [...masters, ...unnamed];
  if (watched.length === 0) return null;
  const lines = watched.flatMap((master) => [
    ...linesOf(master),
    ...replicas
      .filter((one) => isSameMaster(one, master))
      .map((one) => `sentinel known-replica ${master.get('name')} ${addressOf(one)}`),
  ]);
  const [only] = watched;
  const peers = of('sentinel').map(
    (one) => `sentinel known-sentinel ${only?.get('name')} ${addressOf(one)} ${one.get('runid')}`,
  );
  const conf = await readConfLines(
    [...lines, ...peers].map((text) => ({ line: 1, text })),
    knowledge,
  );
  const copies = Number(only?.get('num-slaves') ?? replicas.length);
  const others = Number(only?.get('num-other-sentinels') ?? Number.NaN);
  const sentinels = Number.isNaN(others) ? {} : { sentinels: others + 1 };
  return { confs: [conf], counts: { mode: 'sentinel', replicas: copies, ...sentinels } };
}

function instancesIn(reply: Reply): readonly Instance[] {
  return typeof reply === 'string' ? [] : reply.flatMap((one) => instanceOf(one) ?? []);
}

function instanceOf(reply: Reply): Instance | null {
  const pairs = pairsOf(reply);
  const isInstance = ['name', 'ip', 'port', 'flags'].every((name) => pairs?.has(name));
  return pairs === null || !isInstance
    ? null
    : new Map([...pairs].map(([name, value]) => [name, String(value)]));
}

function addressOf(one: Instance): string {
  return `${one.get('ip')} ${one.get('port')}`;
}

function masterOf(replica: Instance): Instance {
  const [ip, port] = [replica.get('master-host') ?? '', replica.get('master-port') ?? ''];
  return new Map(Object.entries({ name: 'mymaster', ip, port, quorum: '2' }));
}

function isSameMaster(replica: Instance, master: Instance): boolean {
  return `${replica.get('master-host')} ${replica.get('master-port')}` === addressOf(master);
}

function linesOf(master: Instance): readonly string[] {
  const name = master.get('name');
  const options = OPTIONS.filter((option) => master.has(option));
  return [
    `sentinel monitor ${name} ${addressOf(master)} ${master.get('quorum')}`,
    ...options.map((option) => `sentinel ${option} ${name} ${master.get(option)}`),
  ];
}
