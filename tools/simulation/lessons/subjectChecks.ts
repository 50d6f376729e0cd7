/** Checks whom a caption is about: the sides of a partition, and the clients that have recovered. */
import { STALL_US } from '../../../src/model/protocol/Availability.ts';
import { instanceCount } from '../../../src/simulator/engine/clients/instances.ts';
import { processOfInstance } from '../../../src/simulator/engine/kernel/Process.ts';
import type { Deployment } from '../../screen/evidence/Deployment.ts';
import { firstOf, unless, wrongDuration, type Verdict } from '../../screen/Judgement.ts';
import { nodeNamed, type Evidence } from './Evidence.ts';
import { availabilityOf } from '../../../src/simulator/engine/index.ts';

/** Returns the instances in a text such as `clients 1, 2`, or all of them without a text. */
function instancesIn(text: string | undefined, now: Deployment): readonly number[] {
  if (text !== undefined) return (text.match(/\d+/g) ?? []).map((number) => Number(number) - 1);
  return Array.from({ length: instanceCount(now.world) }, (_, instance) => instance);
}

interface Side {
  readonly nodes: readonly number[];
  readonly size: number;
  readonly clients: readonly number[];
}

function readSide(text: string, now: Deployment): Side {
  const [, names = '', clients = ''] = /^(.*?)(?: \(with (.*)\))?$/.exec(text) ?? [];
  const count = /^(\d+) nodes$/.exec(names)?.[1];
  const nodes = count === undefined ? names.split(', ').map((name) => nodeNamed(now, name)) : [];
  const size = Number(count ?? nodes.length);
  return { nodes, size, clients: instancesIn(clients, now).map(processOfInstance) };
}

export function isPartitioned({ now }: Evidence, from = '', to = ''): Verdict {
  const near = readSide(from, now);
  const far = readSide(to, now);
  const isCut = (a: number, b: number): boolean =>
    now.drops(a, b, 'data') || now.drops(a, b, 'bus');
  const removed = [...near.nodes, ...far.nodes].find((node) => !now.all.includes(node));
  return firstOf([
    unless(removed === undefined, `${now.nameOf(removed ?? -1)} is not in the deployment`),
    unless(near.size + far.size <= now.all.length, `there are only ${now.all.length} nodes`),
    unless(
      near.nodes.every((a) => [...far.nodes, ...far.clients].every((b) => isCut(a, b))) &&
        near.clients.every((a) => far.nodes.every((b) => isCut(a, b))),
      'packets still pass',
    ),
  ]);
}

export function hasRecovered(
  { now, summary }: Evidence,
  clients?: string,
  name?: string,
  others?: string,
): Verdict {
  const shard = summary.nodes[nodeNamed(now, name)]?.presentShard ?? -1;
  const masters = now.dataNodes.filter(
    (node) =>
      summary.nodes[node]?.presentShard === shard && now.isRunning(node) && now.isMaster(node),
  );
  const canWrite = (instance: number): boolean =>
    masters.some(
      (node) => now.areConnected(processOfInstance(instance), node) && now.writeOwn(node) === 'OK',
    );
  const isFailing = (instance: number): boolean =>
    !canWrite(instance) ||
    summary.availability.failingByInstance?.[instance]?.includes(shard) === true;
  const named = instancesIn(clients, now);
  const isOnly = instanceCount(now.world) === 1 || summary.availability.judgedBy === 'reads';
  return firstOf([
    unless(summary.clients.shardOk[shard] !== 0, 'the last command of that shard failed'),
    ...(isOnly ? [] : named).map((one) => unless(canWrite(one), `client ${one + 1} cannot write`)),
    ...instancesIn(others ?? '', now).map((one) =>
      unless(isFailing(one), `client ${one + 1} is served`),
    ),
  ]);
}

/** The outage must be over, so that the timeline gives the same length later. */
export function hasLasted(evidence: Evidence, clients?: string, duration?: string): Verdict {
  const { run, now, moment, summary } = evidence;
  const shard = summary.nodes[nodeNamed(now, moment.subject)]?.presentShard;
  const named = instancesIn(clients, now);
  const facts = instanceCount(now.world) === 1 ? summary.availability : availabilityOf(run.world);
  const outages = facts.outages.filter(
    (one) =>
      one.shard === shard &&
      one.fromUs <= now.nowUs &&
      named.every((instance) => one.instances?.includes(instance) ?? true),
  );
  const verdicts = outages.slice(-2).map(({ fromUs, toUs, instances }) => {
    // The clients of an outage that all of them had may recover a little before the last one.
    const slackUs = clients !== undefined && instances === undefined ? (toUs - fromUs) / 10 : 0;
    return wrongDuration(duration, toUs - fromUs, 'the outage', Math.max(STALL_US, slackUs));
  });
  return verdicts.includes(null) ? null : (verdicts.at(-1) ?? 'there was no outage');
}
