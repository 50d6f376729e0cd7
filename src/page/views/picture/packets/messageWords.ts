import { failoversOf } from '../../../../model/protocol/failover/episodeSources.ts';
import type { T } from '../../shared/language/useT.ts';
import { nameAt } from '../../../../model/protocol/deployment.ts';
import { NodeField, NodeRole, PacketField, PacketKind } from '../../../../model/protocol/Frame.ts';
import { nodeField } from '../../../charts/nodeField.ts';
import type { Scene } from './Scene.ts';

type Moving = Pick<Scene, 'frame' | 'summary' | 'slowSegment'>;

/**
 * Returns a packet's label for the failover phase that is playing in slow motion, or null if the
 * packet is not relevant to that phase.
 */
export function messageWords(scene: Moving, at: number, translate: T): string | null {
  const read = (which: number): number => scene.frame.packets[at + which] ?? 0;
  const kind = read(PacketField.kind);
  const name = nameAt(scene.summary.nodes, read(PacketField.about), '');
  switch (scene.slowSegment) {
    case 'agree':
      if (kind === PacketKind.fail)
        return isVoter(scene, read(PacketField.to))
          ? translate('stage.message_fail', { name })
          : '';
      return read(PacketField.flagged) === 1 && name !== ''
        ? translate('stage.message_pfail', { name })
        : null;
    case 'vote':
      if (kind === PacketKind.vote) return translate('stage.message_yes');
      if (kind !== PacketKind.voteRequest) return null;
      return isVoter(scene, read(PacketField.to)) ? translate('stage.message_ask') : '';
    case 'elect':
      if (kind === PacketKind.sentinelVote) return translate('stage.message_yes');
      return kind === PacketKind.sentinelRequest ? translate('stage.message_ask') : null;
    case 'spread': {
      const isPropagation = kind === PacketKind.pong || kind === PacketKind.update;
      const winner = failoversOf(scene.summary).at(-1)?.winner;
      if (!isPropagation || read(PacketField.from) !== winner) return null;
      return isVoter(scene, read(PacketField.to)) ? translate('stage.message_won') : '';
    }
    default:
      return null;
  }
}

/** Whether a node can vote, which requires it to be a master with slots. */
function isVoter(scene: Moving, node: number): boolean {
  return (
    nodeField(scene.frame, node, NodeField.role) === NodeRole.master &&
    nodeField(scene.frame, node, NodeField.slots) > 0
  );
}
