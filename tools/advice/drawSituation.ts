/** Draws the deployments and the faults that precede a step. */
import { SERVER_NAMES } from '../../src/model/protocol/servers/serverNames.ts';
import { below, chance, pick, type RandomSource } from '../simulation/RandomSource.ts';
import type { Attempt } from './Attempt.ts';
import { SLOT } from './Dataset.ts';
import { hasRole, isStopped, listOwners, listSentinels, listShard } from './readState.ts';
import type { TestbedSetup } from './Testbed.ts';

const PRIORITIES = [0, 10, 10, 200];
const PASSWORD = { requirepass: 'secret', masterauth: 'secret' };

export function drawSetup(
  random: RandomSource,
  modes: readonly TestbedSetup['mode'][],
): TestbedSetup {
  const mode = pick(random, modes);
  const server = pick(random, SERVER_NAMES);
  const hasDatabases = mode === 'cluster' && server === 'valkey-9.1' && chance(random, 60);
  return {
    seed: below(random, 1e9),
    mode,
    server,
    replicas: mode === 'cluster' ? 1 + below(random, 2) : 1 + below(random, 3),
    empty: 0,
    quorum: pick(random, [2, 2, 3]),
    config: {
      'repl-diskless-sync-delay': pick(random, ['0', '0', '5']),
      appendonly: pick(random, ['yes', 'no']),
      ...(chance(random, 50) && { save: '' }),
      ...(chance(random, 20) && PASSWORD),
      ...(hasDatabases && { 'cluster-databases': '2' }),
    },
  };
}

export function drawPriorities(attempt: Attempt): void {
  const { bed, random } = attempt;
  if (bed.setup.mode !== 'sentinel') return;
  for (const node of listShard(bed).filter(() => attempt.chance(25)))
    bed.send(node, `CONFIG SET replica-priority ${pick(random, PRIORITIES)}`, 'CONFIG REWRITE');
}

export function killMaster(attempt: Attempt): void {
  const node = attempt.pick(listOwners(attempt.bed, SLOT));
  if (node !== undefined) attempt.bed.give({ type: 'node.kill', node });
}

export function isolate({ bed }: Attempt, from: readonly number[]): void {
  const to = bed.nodes.map(({ index }) => index).filter((node) => !from.includes(node));
  bed.give({ type: 'link.cut', from, to, ways: 'both', clients: false });
}

/** Completes a failover, which raises the epochs and leaves another server as the master. */
export function failOverOnce(attempt: Attempt): void {
  const { bed } = attempt;
  const [master] = listOwners(bed, SLOT);
  if (master === undefined || bed.setup.mode === 'standalone') return;
  bed.give({ type: 'node.kill', node: master });
  bed.until(() => listOwners(bed, SLOT).length > 0, 20_000, 1_000);
  attempt.start(master);
  bed.settle();
}

/** Most faults strike the first shard and the Sentinels. */
function drawVictim(attempt: Attempt): number {
  const { bed, random } = attempt;
  const near = [...listShard(bed), ...listSentinels(bed)];
  return attempt.chance(75) ? pick(random, near) : below(random, bed.nodes.length);
}

const FAULTS: readonly ((attempt: Attempt, node: number) => void)[] = [
  ({ bed }, node) => bed.give({ type: 'node.kill', node }),
  ({ bed }, node) => bed.give({ type: 'node.pause', node }),
  (attempt, node) => attempt.start(node),
  (attempt) => {
    const { bed } = attempt;
    const node = attempt.pick(listShard(bed).filter((one) => hasRole(bed, one, 'replica')));
    if (node !== undefined) attempt.start(node, 'dataLost');
  },
  (attempt) => {
    const node = attempt.pick(
      attempt.bed.nodes.filter(({ index }) => isStopped(attempt.bed, index)),
    );
    if (node !== undefined) attempt.start(node.index);
  },
  (attempt, node) => isolate(attempt, [node]),
  (attempt, node) => isolate(attempt, [...new Set([node, drawVictim(attempt)])]),
  ({ bed }) => bed.give({ type: 'link.heal', fault: 'all' }),
  failOverOnce,
];

/** Injects up to `countMax` faults, and writes between them. */
export function injectFaults(attempt: Attempt, countMax: number): void {
  for (let left = below(attempt.random, countMax + 1); left > 0; left--) {
    pick(attempt.random, FAULTS)(attempt, drawVictim(attempt));
    attempt.pause(15_000);
    if (attempt.chance(60)) attempt.data.writeEverywhere('later');
    attempt.bed.wait(20);
  }
}
