/** Compares the Persistence tab with the node's replies, and its predictions with the keys that a restart loads. */
import { SECOND_US } from '../../../src/base/timeUnits.ts';
import {
  copyWorld,
  createTraceSink,
  durabilityView,
  giveInput,
  type World,
} from '../../../src/engine/index.ts';
import type { ServerState } from '../../../src/engine/server/ServerState.ts';
import type { DurabilityView } from '../../../src/protocol/DurabilityView.ts';
import { NO_WORKLOAD } from '../../../src/protocol/RunSetup.ts';
import {
  describeCopies,
  describeKept,
  listFailures,
  type KeptRow,
} from '../../../src/views/tabs/persistence/keptWords.ts';
import {
  describeArrow,
  explainPlaces,
  groupWrites,
  PLACES,
} from '../../../src/views/tabs/persistence/placeWords.ts';
import { advance } from '../../simulation/runSwarm.ts';
import { disableSupervisor } from '../../writes/findWrites.ts';
import type { RecordedRun } from '../evidence/RecordedRun.ts';
import { holds, type Bounds } from '../evidence/StoredWrites.ts';
import { differs, firstOf, outside, unless, type Judgement, type Verdict } from '../Judgement.ts';
import { judgeWording } from './judgeWording.ts';

const STEP_US = SECOND_US / 10;
/** This covers `shutdown-timeout` and a slow disk. */
const WAIT_US = 30 * SECOND_US;

/** Bounds the number of the described node's writes that a server lacks. */
type CountMissing = (server: ServerState | null | undefined) => Bounds;

export function judgePersistenceTab(run: RecordedRun, node: number): readonly Judgement[] {
  const view = durabilityView(run.world, node);
  if (view === null || view.process?.activity === 'loading') return [];
  const count = missingCounter(run, node);
  const claim = JSON.stringify(view);
  const rows = listFailures(view);
  // The row for several nodes repeats the one before it, unless a replica keeps more.
  const predictions = rows.filter(
    ({ kept, nodes, keeper }) =>
      kept.kind !== 'unknown' &&
      kept.kind !== 'firstAof' &&
      (nodes.length === 1 || keeper !== node),
  );
  return [
    { kind: 'persistenceTab.figures', claim, why: checkFigures(view, run, count) },
    ...predictions.map((row) => ({
      kind: `persistenceTab.prediction.${row.action}`,
      claim,
      why: checkPrediction(row, run, count),
    })),
    judgeWording('persistenceTab', (t) => [
      ...explainPlaces(view, 'A', t),
      ...describeCopies(view, String, t),
      ...rows.map((row) => describeKept(row, view, String, t)),
      ...PLACES.map((place) => describeArrow(view, place, t)),
      ...PLACES.flatMap((place) => groupWrites(view, place, t)).map(
        ({ label, status }) => `${label} ${status}`,
      ),
    ]),
  ];
}

/** The value of an overwritten or migrated key does not show which node applied the write. */
function missingCounter(run: RecordedRun, node: number): CountMissing {
  const { writes } = run;
  const own = run.lastServer(node);
  const clear = writes.all.filter((one) => !writes.isOverwritten(one) && !writes.hasMigrated(one));
  const held = clear.filter((one) => holds(own, one));
  return (server) => {
    const least = held.filter((one) => !holds(server, one)).length;
    return { least, most: least + writes.all.length - clear.length };
  };
}

function checkFigures(view: DurabilityView, { now }: RecordedRun, count: CountMissing): Verdict {
  const { node, process, writes, replicas } = view;
  if (process === null) return unless(now.isDead(node), 'the node has a process');
  const info = now.info(node, 'persistence');
  const withoutAof = now.config(node, 'save') === '' ? 'off' : 'snapshots';
  const hasAof = now.config(node, 'appendonly') === 'yes';
  return firstOf([
    outside(writes, count(null), 'the number of writes in memory'),
    differs(process.method, hasAof ? now.config(node, 'appendfsync') : withoutAof, 'the method'),
    unless(
      process.activity !== 'rewrite' || info['aof_rewrite_in_progress'] === '1',
      'no rewrite runs',
    ),
    unless(
      process.activity !== 'snapshot' || info['rdb_bgsave_in_progress'] === '1',
      'no save runs',
    ),
    ...replicas.map((one) =>
      outside(one.missing, count(now.world.servers[one.node]), 'the number that a replica lacks'),
    ),
  ]);
}

function checkPrediction(
  { action, keeper: node, kept }: KeptRow,
  run: RecordedRun,
  count: CountMissing,
): Verdict {
  const copy = copyWorld(run.world, createTraceSink(false));
  disableSupervisor(copy);
  giveInput(copy, { type: 'workload.set', workload: NO_WORKLOAD });
  if (action === 'powerCut') giveInput(copy, { type: 'host.powerCut', node });
  // The other nodes would send the missing writes again.
  for (const one of copy.processes.keys())
    if (one !== node || action === 'kill') giveInput(copy, { type: 'node.kill', node: one });
  if (action === 'shutdown') {
    giveInput(copy, { type: 'node.resume', node });
    giveInput(copy, { type: 'node.shutdown', node });
    const hasExited = runUntil(copy, () => !copy.servers[node]);
    if (kept.kind === 'refused' || !hasExited)
      return differs(kept.kind !== 'refused', hasExited, 'the exit');
  }
  // Powering on would also start the other nodes of the machine.
  for (const host of copy.hosts) host.isUp = true;
  giveInput(copy, { type: 'disk.free', node });
  giveInput(copy, { type: 'node.restart', node, files: 'kept' });
  if (!runUntil(copy, () => copy.servers[node]?.isLoading === false))
    return 'the node does not start';
  return outside(
    'missing' in kept && kept.missing,
    count(copy.servers[node]),
    'the number of missing writes',
  );
}

function runUntil(world: World, isDone: () => boolean): boolean {
  const endUs = world.nowUs + WAIT_US;
  while (!isDone() && world.nowUs < endUs) advance(world, world.nowUs + STEP_US);
  return isDone();
}
