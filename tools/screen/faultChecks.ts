/** Checks for the active faults and their risks, which both the headline and the cards state. */
import { FAULT_ROWS } from '../../src/model/protocol/faults/faults.table.ts';
import type { LinkFault, NodeFault } from '../../src/model/protocol/WorldInput.ts';
import type { Deployment } from './evidence/Deployment.ts';
import { lastLogged } from './evidence/elections.ts';
import type { RecordedRun } from './evidence/RecordedRun.ts';
import { replyUs } from './evidence/replyUs.ts';
import { successorOf } from './evidence/successorOf.ts';
import { differs, unless, type Verdict } from './Judgement.ts';

export function wrongNodeFault(
  run: RecordedRun,
  { type, node }: Pick<NodeFault, 'type' | 'node'>,
): Verdict {
  const { trace, undoneBy = type } = FAULT_ROWS[type];
  return differs(
    trace,
    lastLogged(run, node, trace, FAULT_ROWS[undoneBy].trace)?.kind,
    'its last fault',
  );
}

export function wrongLinkFault(now: Deployment, shown: LinkFault): Verdict {
  const { id, kind, amount, ways, plane, from, to } = shown;
  const given = now.faults.find(
    (one) => one.id === id && one.kind === kind && one.amount === amount,
  );
  if (given === undefined) return 'no such fault is active';
  const removed = [...from, ...to].find((node) => !now.all.includes(node));
  if (removed !== undefined) return `${now.nameOf(removed)} has been removed`;
  const isAffected = (a: number, b: number): boolean =>
    kind === 'cut'
      ? now.drops(a, b, plane) && (ways === 'one' || now.drops(b, a, plane))
      : now.isOnHostOf(given.from, a) && now.isOnHostOf(given.to, b);
  return unless(
    from.every((a) => to.every((b) => isAffected(a, b))),
    'packets between those nodes are not affected',
  );
}

export function wrongExposure(run: RecordedRun, node: number): Verdict {
  const killed = run.later(0, { type: 'node.kill', node });
  const successor = successorOf(killed, node);
  // A REPLICAOF NO ONE that was typed a moment ago is not a failover.
  const isTyped = run.inputs.some(
    ({ atUs, input }) =>
      input.type === 'console.command' &&
      input.node === successor &&
      input.argv.join(' ') === 'REPLICAOF NO ONE' &&
      run.nowUs - atUs <= replyUs(run.now),
  );
  return unless(
    successor < 0 || isTyped,
    `if it is killed, ${run.now.nameOf(successor)} replaces it`,
  );
}

export function wrongLackOfReplica({ now }: RecordedRun, node: number): Verdict {
  return unless(
    !now.replicasOf(node).some((one) => now.isRunning(one)),
    'a running node replicates from it',
  );
}
