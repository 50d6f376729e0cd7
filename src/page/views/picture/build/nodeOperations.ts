/** The operations on one node, as its menu and the command palette list them. */
import { formatList, type T } from '../../../../text/i18n/translate.ts';
import { behaviourOf } from '../../../store/behaviourOf.ts';
import { openDialog } from '../../../store/layout.ts';
import { nameOf, namesOf } from '../../../store/nodeNames.ts';
import { offersAdding, offersOperations } from '../../../store/offersOperations.ts';
import {
  findPromotion,
  findRemoval,
  listMasters,
  listSources,
  type RunningDeployment,
} from '../../../store/operationChoices.ts';
import {
  addReplica,
  addSentinel,
  addShard,
  deploymentNow,
  startOperation,
} from '../../../store/operations.ts';
import { selectionStore } from '../../../store/selection.ts';
import type { CommandRow } from '../../../ui/CommandBox.tsx';
import type { RunSession } from '../../../store/session/session.ts';

/** The palette shows a longer list of similar commands only while the user searches. */
const LISTED_MAX = 12;

export function promoteCommand(
  session: RunSession,
  t: T,
  now: RunningDeployment,
  node: number,
): CommandRow | null {
  const promotion = findPromotion(now, node);
  if (promotion === null) return null;
  const key = promotion.canLoseWrites ? 'build.promoteNamedRisky' : 'build.promoteNamed';
  return {
    name: t(key, { name: nameOf(session, node) }),
    run: () => void startOperation(session, promotion.operation),
  };
}

export function removeCommand(
  session: RunSession,
  t: T,
  now: RunningDeployment,
  node: number,
): CommandRow | null {
  const removal = findRemoval(now, node);
  if (removal === null) return null;
  const { nodes, whyNot } = removal;
  const operation = { kind: 'remove', nodes } as const;
  if (!behaviourOf(session.state.setup).accepts({ type: 'operation.start', operation }))
    return null;
  return {
    name:
      nodes.length > 1
        ? t('build.removeShard', {
            names: formatList(t, nodes.map(namesOf(session))),
          })
        : t('build.remove', { name: nameOf(session, node) }),
    whyNot: whyNot && t(`build.whyNot_${whyNot}`),
    run: () => void startOperation(session, operation),
  };
}

export function addReplicaCommand(session: RunSession, t: T, master: number): CommandRow {
  return {
    name: t('build.addReplicaOf', { name: nameOf(session, master) }),
    run: () => void addReplica(session, master),
  };
}

export function canReceiveSlots(now: RunningDeployment, node: number): boolean {
  const hasSource = now.summary.slots?.ranges.some(({ owner }) => owner >= 0 && owner !== node);
  return hasSource === true && listMasters(now).includes(node);
}

/** The palette's commands: the additions, a rebalance, and the operations on the selected node. */
export function operationCommands(session: RunSession, t: T): readonly CommandRow[] {
  const now = deploymentNow(session);
  if (now === null || !offersOperations(session.workspace)) return [];
  const { node, group } = selectionStore.get(session);
  const masters = listMasters(now);
  const isCluster = now.summary.slots !== undefined;
  const isOneOfMany = masters.length > LISTED_MAX;
  const additions = [
    {
      name: t(isCluster ? 'build.addShard' : 'build.addSentinel'),
      whyNot: masters.length > 0 ? null : t('notices.whyNot_noMaster'),
      run: () => void (isCluster ? addShard(session) : addSentinel(session)),
    },
    ...masters.map((master) => ({ ...addReplicaCommand(session, t, master), isOneOfMany })),
  ];
  const rebalance = {
    name: t('build.rebalance'),
    run: () => void startOperation(session, { kind: 'rebalance' }),
  };
  return [
    ...(offersAdding(session) ? additions : []),
    ...(isCluster && masters.length > 1 ? [rebalance] : []),
    ...(node !== null && group.length === 1 ? selectedCommands(session, t, now, node) : []),
  ];
}

function selectedCommands(
  session: RunSession,
  t: T,
  now: RunningDeployment,
  node: number,
): readonly CommandRow[] {
  const name = nameOf(session, node);
  const sources = listSources(now, node);
  const give = { name: `${t('build.giveSlots', { name })}…`, run: () => openDialog('giveSlots') };
  return [
    promoteCommand(session, t, now, node),
    ...sources.map((source) => ({
      name: t('build.replicateNamed', { name, source: nameOf(session, source) }),
      isOneOfMany: sources.length > LISTED_MAX,
      run: () => void startOperation(session, { kind: 'replicate', node, source }),
    })),
    canReceiveSlots(now, node) ? give : null,
    removeCommand(session, t, now, node),
  ].filter((command) => command !== null);
}
