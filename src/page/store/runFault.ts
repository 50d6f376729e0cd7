/** Applies a fault action, such as kill or pause, to the selected nodes or to the given nodes. */
import { isRemoved } from '../../model/protocol/deployment.ts';
import { NodeField, ProcessState } from '../../model/protocol/Frame.ts';
import type { FaultAction } from '../../model/protocol/faults/faults.table.ts';
import type { NodeIndex } from '../../model/protocol/WorldInput.ts';
import { giveTogether } from './actions.ts';
import { behaviourOf, hasSharedMachineOnly } from './behaviourOf.ts';
import {
  decideFault,
  FAULT_ACTION_SPECS,
  type FaultContext,
  type FaultActionPlan,
} from './faultActions.ts';
import { notify } from './notices.ts';
import { readFacts } from './nodeFacts.ts';
import { proposePartition } from './partitionProposal.ts';
import { targetsOf, selectionStore } from './selection.ts';
import { allowedNow } from './challenge/rules.ts';
import { isTestShown, shownTestStore } from './challenge/shownTest.ts';
import type { RunSession } from './session/session.ts';

/** Returns the current state of the nodes that a fault would affect. */
export function faultContext(
  session: RunSession,
  group: readonly NodeIndex[] = selectionStore.get(session).group,
): FaultContext {
  const {
    faults = [],
    nodeFaults = [],
    nodes = [],
    supervisor,
    application,
  } = session.state.summary ?? {};
  const frame = session.frames.latest?.nodes;
  const facts = nodes.map((_, node) =>
    frame !== undefined && (node + 1) * NodeField.size <= frame.length
      ? readFacts(frame, node)
      : null,
  );
  const states = facts.map((one) => one?.state ?? ProcessState.up);
  const notReplicas = facts.flatMap((one, node) => (one?.isMaster || one?.isSentinel ? node : []));
  const present = group.filter((node) => !isRemoved(nodes[node]));
  return {
    group: present,
    states,
    notReplicas,
    faults,
    nodeFaults,
    supervisor,
    hasApplication: application !== undefined,
    accepts: behaviourOf(session.state.setup).accepts,
    hasSharedMachineOnly: hasSharedMachineOnly(session.state),
    allows: allowedNow(session.workspace),
  };
}

/** Returns the fault context for the nodes that a keyboard shortcut currently targets. */
export function contextOfKey(session: RunSession, keys: string): FaultContext {
  return faultContext(session, targetsOf(selectionStore.get(session), keys));
}

export function planFault(
  session: RunSession,
  action: FaultAction,
  group: readonly NodeIndex[] = contextOfKey(session, FAULT_ACTION_SPECS[action].keys ?? '').group,
): FaultActionPlan {
  return decideFault(action, faultContext(session, group));
}

/** Applies the fault to all target nodes at the same simulated time. An isolation is only proposed. */
export async function runFault(
  session: RunSession,
  action: FaultAction,
  group?: readonly NodeIndex[],
): Promise<void> {
  const plan = planFault(session, action, group);
  if (!plan.canAct) {
    notify(
      `whyNot_${isTestShown(shownTestStore.get(session.workspace)) ? 'testShown' : plan.whyNot}`,
      'info',
    );
    return;
  }
  const [first] = plan.inputs;
  if (first?.type === 'link.cut') return proposePartition(session, [first.from, first.to]);
  await giveTogether(session, plan.inputs);
}
