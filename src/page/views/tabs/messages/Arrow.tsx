import { memo } from 'react';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import type { Delivery } from '../../../../model/protocol/Capture.ts';
import styles from './Diagram.module.css';
import type { PlacedArrow } from './layoutSequence.ts';
import { deliveryText, routeText } from '../../shared/messages/messageText.ts';
import { useSession } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';

interface ArrowProps {
  readonly arrow: PlacedArrow;
  readonly emphasis: 'selected' | 'cause' | 'faint' | undefined;
}

const CROSS = 'M-4-4L4 4M-4 4L4-4';
const HEADS: Readonly<Record<Delivery, string>> = {
  delivered: 'M-2 0L-11-3.5V3.5Z',
  inFlight: 'M-6-4L0 0L-6 4L0 0',
  held: 'M0-5V5M4-5V5',
  dropped: CROSS,
  lost: CROSS,
  closed: CROSS,
};

export function arrowId(messageId: string): string {
  return `message-${messageId}`;
}

export const Arrow = memo(function Arrow({
  arrow: { message, label, start, end },
  emphasis,
}: ArrowProps) {
  const session = useSession();
  const t = useT();
  const degrees = (Math.atan2(end[1] - start[1], end[0] - start[0]) * 180) / Math.PI;
  return (
    <g
      id={arrowId(message.id)}
      // oxlint-disable-next-line jsx-a11y/prefer-tag-over-role -- SVG has no option element
      role="option"
      aria-selected={emphasis === 'selected'}
      className={styles.arrow}
      data-kind={message.group}
      data-type={message.type}
      data-emphasis={emphasis}
    >
      <title>
        {[
          label,
          routeText(message, namesOf(session), t),
          formatClock(message.sentUs),
          deliveryText(message, t),
        ].join(', ')}
      </title>
      <path
        d={`M${start.join()}L${end.join()}`}
        strokeDasharray={message.heldUs < 0 ? undefined : '5 4'}
      />
      <path d={HEADS[message.delivery]} transform={`translate(${end.join()}) rotate(${degrees})`} />
    </g>
  );
});
