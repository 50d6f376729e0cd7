import { formatDuration } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import { ENDED, NodeField } from '../../../../model/protocol/Frame.ts';
import { useNodeFacts, type NodeFacts } from '../../../store/nodeFacts.ts';
import { isClusterRun } from '../../../store/run.ts';
import { LiveText } from '../../shared/live/LiveText.tsx';
import { describeBytes } from '../../shared/labels/describeBytes.ts';
import { describeNode } from '../describeNode.ts';
import { nodeField } from '../../../charts/nodeField.ts';
import styles from './NodeTooltip.module.css';
import type { TooltipTarget } from './dragGestures.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

/**
 * A tooltip for the node under the pointer. The inspector has the same information for users
 * without a pointer.
 */
export function NodeTooltip({
  tip,
  width,
}: {
  readonly tip: TooltipTarget | null;
  readonly width: number;
}) {
  const session = useSession();
  const t = useT();
  const facts = useNodeFacts();
  const isCluster = useRun(isClusterRun);
  const cards = useRun((run) => run.summary?.nodes) ?? [];
  if (!tip) return null;
  const isRight = tip.x > width - 240;
  const side = isRight ? { right: width - tip.x + 14 } : { left: tip.x + 14 };
  return (
    <div className={styles.tip} style={{ top: tip.y + 14, ...side }} aria-hidden>
      <span>{describeNode(session, t, tip.node, facts[tip.node] ?? null, cards)}</span>
      {hasLag(facts, tip.node) && <LagLine node={tip.node} />}
      <span className={styles.quiet}>
        {isCluster && t('stage.hover_epoch', { epoch: facts[tip.node]?.configEpoch ?? 0 })}
        {isCluster && ' · '}
        {cards[tip.node]?.ip}:{cards[tip.node]?.port}
      </span>
    </div>
  );
}

/** A replica's lag is defined only while both the replica and its master have a process. */
function hasLag(facts: readonly NodeFacts[], node: number): boolean {
  const own = facts[node];
  const master = facts[own?.master ?? -1];
  return master !== undefined && !ENDED.includes(own?.state) && !ENDED.includes(master.state);
}

function LagLine({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const read = (): string => {
    const frame = session.frames.latest;
    if (frame === null) return '';
    const time = formatDuration(nodeField(frame, node, NodeField.lagUs));
    const bytes = describeBytes(t, nodeField(frame, node, NodeField.lagBytes));
    return t('stage.hover_lag', { time, bytes });
  };
  return <LiveText read={read} />;
}
