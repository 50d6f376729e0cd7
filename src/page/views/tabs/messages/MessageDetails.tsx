import { ChevronDown, ChevronUp, X } from 'lucide-react';
import { memo, type ReactNode } from 'react';
import { formatBytes } from '../../../../model/base/formatQuantity.ts';
import { formatClock } from '../../../../model/base/formatTime.ts';
import type { CapturedMessage } from '../../../../model/protocol/Capture.ts';
import { describeContent } from '../../shared/labels/describeContent.ts';
import { useT } from '../../shared/language/useT.ts';
import { isLessonOpen, useLesson } from '../../../store/lesson/lesson.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { eventText } from '../../shared/labels/eventText.ts';
import { shardNamer } from '../../shared/labels/shardNamer.ts';
import type { Causes } from '../../shared/messages/causes.ts';
import {
  FaultButtons,
  FaultOutcomes,
  useFaultChoices,
} from '../../shared/messages/MessageFaults.tsx';
import styles from './Messages.module.css';
import { deliveryText, routeText, shortLabel } from '../../shared/messages/messageText.ts';
import type { MessageSelection } from './useMessageSelection.ts';
import { useSession } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';

/** The selected message: its delivery, the faults that apply to it, its content and its causes. */
export const MessageDetails = memo(function MessageDetails({
  selection,
}: {
  readonly selection: MessageSelection;
}) {
  const session = useSession();
  const t = useT();
  const isInLesson = useLesson(isLessonOpen);
  const { message, causes, select, step } = selection;
  if (message === undefined) return null;
  return (
    <section className={styles.details} aria-label={t('messages.details')}>
      <header>
        <h2>{routeText(message, namesOf(session), t)}</h2>
        <IconButton
          label={t('messages.previous')}
          icon={<ChevronUp size={16} />}
          onClick={() => step(-1)}
        />
        <IconButton
          label={t('messages.next')}
          icon={<ChevronDown size={16} />}
          onClick={() => step(1)}
        />
        <IconButton
          label={t('messages.close')}
          icon={<X size={16} />}
          onClick={() => select(undefined)}
        />
      </header>
      <p>
        <code>{message.name}</code> · {formatBytes(message.bytes)}
      </p>
      <p>
        {t('messages.sent', {
          at: formatClock(message.sentUs, 1),
          delivery: deliveryText(message, t),
        })}
      </p>
      {!isInLesson && <MessageFaults message={message} />}
      <h3>{t('messages.content')}</h3>
      <pre>{describeContent(message, t)}</pre>
      <h3>{t('messages.causes')}</h3>
      <CauseList causes={causes} />
    </section>
  );
});

function MessageFaults({ message }: { readonly message: CapturedMessage }): ReactNode {
  const faults = useFaultChoices(message);
  return (
    <>
      <div className={styles.faultButtons}>
        <FaultButtons {...faults} />
      </div>
      <FaultOutcomes {...faults} />
    </>
  );
}

function CauseList({ causes: { events, messages } }: { readonly causes: Causes }) {
  const session = useSession();
  const t = useT();
  const letterOf = shardNamer(session.state.summary);
  const rows = [
    ...events.map((event) => ({
      atUs: event.atUs,
      text: eventText(session, event, namesOf(session), letterOf, t),
    })),
    ...messages.map((one) => ({
      atUs: one.sentUs,
      text: `${routeText(one, namesOf(session), t)} · ${shortLabel(one, namesOf(session), t)}`,
    })),
  ].toSorted((a, b) => a.atUs - b.atUs);
  if (rows.length === 0) return <p>{t('messages.noCauses')}</p>;
  return (
    <ol>
      {rows.map(({ atUs, text }, at) => (
        <li key={at}>
          <span>{formatClock(atUs)}</span>
          <span>{text}</span>
        </li>
      ))}
    </ol>
  );
}
