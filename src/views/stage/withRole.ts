/** Prefixes a node's state label with its role. */
import { nameAt } from '../../protocol/deployment.ts';
import { ENDED, NodeField, NodeRole, ProcessState } from '../../protocol/Frame.ts';
import { isSeenByOther } from './pointOfView.ts';
import { field, type Label, type Scene } from './Scene.ts';

/**
 * Adds the node's role to its labels. If there is only one label line and both texts do not fit, a
 * label that reports a problem takes priority over the role.
 */
export function withRole(scene: Scene, node: number, labels: readonly Label[]): readonly Label[] {
  const [state] = labels;
  const isServer = field(scene, node, NodeField.role) !== NodeRole.sentinel;
  if (state === undefined || labels.length > 1 || !isServer || isSeenByOther(scene, node))
    return labels;
  const role = roleLabel(scene, node);
  // A removed node rejects writes and has no slots, which is expected and needs no label.
  const isUp = field(scene, node, NodeField.state) === ProcessState.up;
  if (isUp && field(scene, node, NodeField.isRemoved) === 1) return [role];
  if (scene.layout.labelLines === 2) return [role, state];
  const isRoutine = state.tone === 'ink-2' && state.isUrgent !== true;
  const short = isRoutine ? (role.short ?? role.text) : (state.short ?? state.text);
  return [{ ...state, text: `${role.text} · ${state.text}`, short }];
}

function roleLabel(scene: Scene, node: number): Label {
  const { translate } = scene.words;
  const isMaster = field(scene, node, NodeField.role) === NodeRole.master;
  // The role of a node that is down is read from its files.
  if (scene.summary.supervisor?.containers[node]?.hasLostFiles === true)
    return { text: translate('stage.filesLost'), tone: 'ink' };
  if (ENDED.includes(field(scene, node, NodeField.state)))
    return {
      text: translate(isMaster ? 'stage.role_wasMaster' : 'stage.role_replica'),
      tone: 'ink',
    };
  if (field(scene, node, NodeField.isRemoved) === 1) {
    const short = translate('stage.role_removedShort');
    return { text: translate('stage.role_removed'), short, tone: 'ink-2' };
  }
  if (!isMaster) {
    const name = nameAt(scene.summary.nodes, field(scene, node, NodeField.master), '?');
    const short = translate('stage.role_replica');
    return { text: translate('stage.role_replicaOf', { name }), short, tone: 'ink' };
  }
  const short = translate('stage.role_master');
  const last = scene.summary.failovers.findLast(
    ({ outcome, master, winner }) => outcome === 'won' && (master === node || winner === node),
  );
  if (last?.winner === node)
    return { text: translate('stage.role_newMaster'), short, tone: 'ink', isStrong: true };
  const isStale = last !== undefined && isReplaced(scene, node);
  return { text: isStale ? translate('stage.role_oldMaster') : short, short, tone: 'ink' };
}

/**
 * Whether a master has been replaced. This uses the current state instead of the failover history,
 * because an operator may have promoted the node again.
 */
function isReplaced({ summary }: Scene, node: number): boolean {
  if (summary.slots !== undefined) return summary.slots.ranges.every(({ owner }) => owner !== node);
  return summary.sentinels.some(
    ({ address, name }) => address !== node && name === nameOf(summary, node),
  );
}

function nameOf({ failovers }: Scene['summary'], master: number): string | undefined {
  const last = failovers.findLast((one) => one.master === master);
  return last?.by === 'sentinels' ? last.name : undefined;
}
