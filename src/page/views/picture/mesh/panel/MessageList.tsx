import type { ReactNode } from 'react';
import { formatClock } from '../../../../../model/base/formatTime.ts';
import type { CapturedMessage } from '../../../../../model/protocol/Capture.ts';
import { useNameOf } from '../../../../store/nodeNames.ts';
import { useT } from '../../../shared/language/useT.ts';
import { labelOf } from '../describeNews.ts';
import { selectMessage } from '../meshSelection.ts';
import { showOnItsWay } from './followMessage.ts';
import { useCanStep } from './NextNews.tsx';
import { useSession } from '../../../../store/session/context.ts';
import styles from './Panel.module.css';

/** Messages as buttons, each of which selects its message and goes to its time. */
export function MessageList({
  messages,
}: {
  readonly messages: readonly CapturedMessage[];
}): ReactNode {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const canStep = useCanStep();
  return (
    <ul>
      {messages.map((message) => (
        <li key={message.id}>
          <span className={styles.note}>{formatClock(message.sentUs)}</span>{' '}
          <button
            type="button"
            className={styles.link}
            onClick={() => void (canStep ? showOnItsWay : selectMessage)(session, message)}
          >
            {t('mesh.messageName', {
              from: nameOf(message.from),
              to: nameOf(message.to),
              text: labelOf(message, nameOf, t),
            })}
          </button>
        </li>
      ))}
    </ul>
  );
}
