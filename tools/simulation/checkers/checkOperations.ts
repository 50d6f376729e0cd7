/**
 * Every operation must end, and show no password. Until the first fault or typed command, it must
 * also reach its goal and damage nothing. One that reports success must have reached its goal.
 */
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import type { World } from '../../../src/simulator/engine/kernel/World.ts';
import { operationViews } from '../../../src/simulator/engine/observers/operationViews.ts';
import { rulesOf } from '../../../src/simulator/engine/server/profile.ts';
import type { OperationView } from '../../../src/model/protocol/Operation.ts';
import type { Deployment } from '../../screen/evidence/Deployment.ts';
import type { RecordedRun } from '../../screen/evidence/RecordedRun.ts';
import { type Judgement, type Verdict, differs, unless } from '../../screen/Judgement.ts';
import { RUN_PASSWORD } from '../draw/drawConfig.ts';
import { OPERATION_US_MAX } from '../draw/operate.ts';
import { type Checker, judgeProblems } from './Checker.ts';
import { findDamage, whyGoalMissed } from './judgeOperations.ts';

export function startOperationsChecker(): Checker {
  const judged = new Set<number>();
  const judgeEnded = (run: RecordedRun): readonly Judgement[] =>
    operationViews(run.world).flatMap((view) => {
      const isOverdue = view.state === 'running' && run.nowUs - view.startedAtUs > OPERATION_US_MAX;
      if (judged.has(view.id) || (view.endedAtUs < 0 && !isOverdue)) return [];
      judged.add(view.id);
      const { operation, state } = view;
      const why = isOverdue ? 'it does not end' : wrongOperation(run, view);
      return [
        { kind: `operations.${operation.kind}.${state}`, claim: JSON.stringify(operation), why },
      ];
    });
  return {
    onTick: judgeEnded,
    onPause: (run, { stage }) => {
      const views = operationViews(run.world);
      const isDone = views.at(-1)?.state === 'done' && !hasUnfinishedMove(views);
      const isIntact = stage === 'operated' && isDone && !wasDisturbed(run, 0);
      return [
        ...judgeEnded(run),
        ...(isIntact ? judgeProblems('operations.noDamage', findDamage(run)) : []),
      ];
    },
  };
}

/** Whether an operation has reported a slot as open, and has not been repeated with success. */
function hasUnfinishedMove(views: readonly OperationView[]): boolean {
  const latest = new Map(views.map((view) => [JSON.stringify(view.operation), view]));
  return latest.values().some(({ failure }) => REJECTED_MOVE.test(failure?.text ?? ''));
}

function wasDisturbed({ inputs, setup }: RecordedRun, sinceUs: number): boolean {
  // A lab is built, and gets its traffic, before its first operation.
  const built = setup.lab ? inputs.findIndex(({ input }) => input.type === 'workload.set') : -1;
  return inputs
    .slice(built + 1)
    .some(
      ({ atUs, input }) =>
        atUs >= sinceUs && !/^(operation\.|process\.add|replication\.delay)/.test(input.type),
    );
}

/** A rejected move leaves its slot open, which the next attempt then reports. */
const REJECTED_MOVE = /NOREPLICAS|slots are open/;
/** A fault's failovers and restarts are over after this time. */
const AFTERMATH_US = 15 * SECOND_US;

function wrongOperation(run: RecordedRun, view: OperationView): Verdict {
  const { operation, state, failure, command, startedAtUs, endedAtUs } = view;
  if (JSON.stringify(view).includes(RUN_PASSWORD)) return 'it shows a password';
  const isCalm = !wasDisturbed(run, startedAtUs - AFTERMATH_US + 1);
  const missed =
    state === 'done' && isCalm ? whyGoalMissed(run.worldAt(endedAtUs), operation) : null;
  if (missed !== null || wasDisturbed(run, 0)) return missed;
  // The generator does not work out which replicas descend from a node.
  const isExpected =
    failure === null ||
    failure.reason === 'cycle' ||
    isInterruptedByReplica(run.world, view) ||
    (REJECTED_MOVE.test(failure.text) && lacksRequiredReplica(run.at(endedAtUs)));
  return (
    unless(isExpected, `it fails without a fault: ${JSON.stringify(failure)} at ${command}`) ??
    wrongPriorities(run, view)
  );
}

/** MIGRATE is a write, so a master rejects it if it requires a replica and the last one was removed. */
function lacksRequiredReplica(then: Deployment): boolean {
  const running = then.dataNodes.filter((node) => then.isRunning(node));
  return running.some(
    (node) =>
      then.isMaster(node) &&
      Number(then.config(node, 'min-replicas-to-write')) > 0 &&
      !running.some((one) => then.masterOf(one) === node),
  );
}

/** A promotion changes `replica-priority` only while it runs, even if it is stopped. */
function wrongPriorities(
  run: RecordedRun,
  { operation, startedAtUs, endedAtUs }: OperationView,
): Verdict {
  if (operation.kind !== 'promote' || startedAtUs < 0) return null;
  const before = run.at(startedAtUs);
  const priorities = (at: Deployment): string =>
    before.dataNodes.map((node) => at.config(node, 'replica-priority')).join();
  return differs(priorities(before), priorities(run.at(endedAtUs)), 'replica-priority afterwards');
}

/**
 * On a real Valkey too, a replica that changes its master while slots move can fail SETSLOT, or keep a
 * slot open. The generator then repeats the operation.
 */
function isInterruptedByReplica(world: World, { failure, steps, step }: OperationView): boolean {
  const failed = steps[step];
  return (
    failed?.kind === 'moveSlots' &&
    REJECTED_MOVE.test(failure?.text ?? '') &&
    world.servers.some((server) => server && rulesOf(server).replicatesSlotMarks) &&
    world.trace.events.some(
      ({ kind, atUs }) => kind === 'role.replica' && atUs > failed.startedAtUs,
    )
  );
}
