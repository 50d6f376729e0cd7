/** Checks the statements about load against INFO, CLUSTER NODES and the workload's settings. */
import { SLOT_COUNT } from '../../../src/base/slotCount.ts';
import type { Imbalance, LoadProblem, SlowWork } from '../../../src/protocol/Load.ts';
import { commandStat, cpuSeconds, evictedKeys, Readings } from '../evidence/counters.ts';
import type { RecordedRun } from '../evidence/RecordedRun.ts';
import { differs, firstOf, isLabel, unless, type Verdict } from '../Judgement.ts';
import type { StatementChecks } from './StatementClaim.ts';
import type { Fields } from '../evidence/replies.ts';

const PERCENT_SLACK = 10;

function wrongNode(problem: LoadProblem, node: number, readings: Readings): Verdict {
  const info = readings.now(node);
  switch (problem.kind) {
    case 'overload':
      return unless(readings.growth(node, cpuSeconds) > 0.8, 'it has CPU time to spare');
    case 'pool':
      return unless(readings.growth(node, cpuSeconds) < 0.96, 'it has no CPU time to spare');
    case 'full': {
      const { used_memory: used, maxmemory, maxmemory_policy: policy } = info;
      return (
        unless(Number(used) > Number(maxmemory) * 0.97, `it uses ${used} bytes`) ??
        differs(problem.policy, policy, 'its policy')
      );
    }
    case 'evicting':
      return unless(evictedKeys(info) > 0, 'it has evicted no key');
    case 'slow':
      return wrongWork(problem.work, problem.callUs * 2, info);
    case 'staleReads':
      return unless(
        info['role'] !== 'master' && commandStat('calls', 'get')(info) > 0,
        'it is not a replica with reads',
      );
  }
}

function wrongWork({ kind, command }: SlowWork, leastUs: number, info: Fields): Verdict {
  const us = kind === 'command' ? commandStat('usec', command)(info) : cpuSeconds(info) * 1e6;
  return unless(us >= leastUs, `that work has taken ${us} µs in all`);
}

function wrongImbalance(
  imbalance: Imbalance,
  { nodes, kind }: LoadProblem,
  { now, world }: RecordedRun,
): Verdict {
  const masters = new Set(nodes.map((node) => (now.isMaster(node) ? node : now.masterOf(node))));
  const ranges = [...masters].flatMap((node) => now.slotsOwnedBy(node));
  const share = now.isCluster
    ? ranges.reduce((sum, { first, last }) => sum + last - first + 1, 0) / SLOT_COUNT
    : 1;
  if (imbalance.kind === 'slots')
    return differs(imbalance.percent, Math.round(share * 100), 'their share of the slots');
  if (kind !== 'overload') {
    const [node = -1] = nodes;
    const slot = String(Number(now.ask(node, 'CLUSTER', 'KEYSLOT', imbalance.name)));
    const keys = Number(now.ask(node, 'CLUSTER', 'COUNTKEYSINSLOT', slot));
    return unless(keys * 2 >= now.keyCount(node), `its slot has ${keys} keys`);
  }
  const hot = world.clients.load.setup.traffic?.hotPercent ?? 0;
  const percent = (100 * hot) / (hot + (100 - hot) * share);
  return unless(Math.abs(imbalance.percent - percent) <= PERCENT_SLACK, `it gets ${percent} %`);
}

export const LOAD_CHECKS: StatementChecks<'load' | 'loadReason' | 'stall'> = {
  load: ({ problem }, { run }) => {
    const readings = new Readings(run);
    return (
      firstOf(problem.nodes.map((node) => wrongNode(problem, node, readings))) ??
      ('imbalance' in problem && problem.imbalance
        ? wrongImbalance(problem.imbalance, problem, run)
        : null)
    );
  },
  // This statement always follows `load`, and describes Redis and not the run.
  loadReason: isLabel,
  stall: ({ stall: { node, work, fromUs, toUs } }, { run }) =>
    wrongWork(work, (toUs - fromUs) * 0.9, run.now.info(node, 'all')),
};
