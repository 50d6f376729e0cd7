/**
 * Checks the Replication and Persistence tabs in the states that `checkScreen` seldom reaches: small
 * backlogs and buffers, chained replicas, slow saves, changed settings, and slow or full disks.
 */
import { SECOND_US } from '../../../src/base/timeUnits.ts';
import { expandSetup } from '../../../src/formats/setup/expandSetup.ts';
import { STANDALONE_SETUP } from '../../../src/formats/setup/sentinelSetup.ts';
import { withServer } from '../../../src/formats/setup/withServer.ts';
import type { RunSetup } from '../../../src/protocol/RunSetup.ts';
import { SERVER_NAMES } from '../../../src/protocol/servers/serverNames.ts';
import type { WorldInput } from '../../../src/protocol/WorldInput.ts';
import { randomSourceOf } from '../../simulation/drawFaults.ts';
import { below, pick, type RandomSource } from '../../simulation/RandomSource.ts';
import { RecordedRun, SPARSE_CHECKPOINT_US } from '../evidence/RecordedRun.ts';
import type { Judgement } from '../Judgement.ts';
import { judgePersistenceTab } from './judgePersistenceTab.ts';
import { judgeReplicationTab } from './judgeReplicationTab.ts';

const STEPS = 8;

export function checkDataTabs(seed: number): readonly Judgement[] {
  const random = randomSourceOf({ seed }, 'screen');
  const run = new RecordedRun(drawSetup(random)).runTo(2 * SECOND_US);
  return Array.from({ length: STEPS }, (_, step) => {
    const node = below(random, 3);
    run.give(drawInput(random, run, node, step));
    run.runTo(
      run.nowUs + 1 + below(random, pick(random, [0.3, 3, 6]) * SECOND_US),
      SPARSE_CHECKPOINT_US,
    );
    return [...judgeReplicationTab(run), ...judgePersistenceTab(run, node)];
  }).flat();
}

function drawSetup(random: RandomSource): RunSetup {
  const { topology, config, workload } = STANDALONE_SETUP;
  const setup = expandSetup({
    ...STANDALONE_SETUP,
    seed: random.streams.seed,
    topology: { ...topology, replicasPerMaster: 2 },
    config: {
      ...config,
      appendonly: pick(random, ['yes', 'no']),
      appendfsync: pick(random, ['everysec', 'everysec', 'always', 'no']),
      save: pick(random, ['', '3 1', '3600 1']),
      'rdb-key-save-delay': pick(random, ['0', '3000']),
      'repl-backlog-size': pick(random, ['16384', '131072']),
      'repl-timeout': pick(random, ['3', '60']),
      'repl-ping-replica-period': '1',
      'client-output-buffer-limit': pick(random, ['replica 128kb 64kb 3', 'replica 0 0 0']),
    },
    workload: {
      ...workload,
      clients: 2,
      ratePerSecond: 20,
      readPercent: 0,
      valueBytes: 1_000,
      keySpace: 1_000_000,
    },
  });
  return withServer(setup, pick(random, SERVER_NAMES));
}

function drawInput(
  random: RandomSource,
  { now, world }: RecordedRun,
  node: number,
  step: number,
): WorldInput {
  if (!now.hasPower(node)) return { type: 'host.powerOn', node };
  if (now.isDead(node)) return { type: 'node.restart', node, files: 'kept' };
  if (!now.isRunning(node)) return { type: 'node.resume', node };
  const other = (node + 1 + below(random, 2)) % 3;
  const value = pick(random, ['yes', 'no']);
  const lines = [
    'BGSAVE',
    'BGREWRITEAOF',
    `CONFIG SET appendonly ${value}`,
    'REPLICAOF NO ONE',
    `REPLICAOF ${world.hosts[now.hostOf(other)]?.ip} ${now.config(other, 'port')}`,
  ];
  const cut: WorldInput = {
    type: 'link.cut',
    from: [node],
    to: [other],
    ways: 'both',
    clients: false,
  };
  return pick<WorldInput>(random, [
    ...lines.map((line): WorldInput => ({
      type: 'console.command',
      console: step,
      node,
      argv: line.split(' '),
      follow: false,
    })),
    ...(['node.kill', 'node.shutdown', 'node.pause', 'host.powerCut', 'disk.fill'] as const).map(
      (type) => ({ type, node }),
    ),
    { type: 'disk.slow', node, addedUs: 1_500_000 },
    { type: 'setting.set', name: 'appendonly', value },
    { type: 'link.heal', fault: 'all' },
    cut,
    cut,
  ]);
}
