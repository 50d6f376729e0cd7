import { useEffect, useMemo, type ReactNode } from 'react';
import { formatClock } from '../../../../../model/base/formatTime.ts';
import { SECOND_US } from '../../../../../model/base/timeUnits.ts';
import type { CapturedMessage, CaptureQuery } from '../../../../../model/protocol/Capture.ts';
import { isLessonOpen, useLesson } from '../../../../store/lesson/lesson.ts';
import { useNameOf } from '../../../../store/nodeNames.ts';
import { Button } from '../../../../ui/Button.tsx';
import { useT, type T } from '../../../shared/language/useT.ts';
import { effectsOf } from '../../../shared/messages/causes.ts';
import {
  FaultButtons,
  FaultOutcomes,
  useFaultChoices,
} from '../../../shared/messages/MessageFaults.tsx';
import { deliveryText } from '../../../shared/messages/messageText.ts';
import { describeNews, typeLabel } from '../describeNews.ts';
import { dropAbandonedMessage } from '../meshSelection.ts';
import { doneUsOf } from '../showMessages.ts';
import { followToEnd, showOnItsWay } from './followMessage.ts';
import { MessageContents } from './MessageContents.tsx';
import { MessageList } from './MessageList.tsx';
import { NextNews, useCanStep } from './NextNews.tsx';
import styles from './Panel.module.css';
import { PanelHead } from './PanelHead.tsx';
import { useDetails } from './useDetails.ts';
import { useRun, useSession } from '../../../../store/session/context.ts';

/** The capture begins before the message, so that a fault can be placed there, and ends after an election's delay. */
const BEFORE_US = 2 * SECOND_US;
const AFTER_US = 3 * SECOND_US;
/** The longest delay that the user can choose. */
const DELAY_US_MAX = 20 * SECOND_US;
/** A message can wait for a paused node for longer than a capture may last. */
const WAIT_US_MAX = 60 * SECOND_US;
const NEWS_MAX = 4;
const EFFECTS_MAX = 8;

/** The selected message: what it tells its receiver, its contents, what it causes, and its faults. */
export function MessagePanel({
  message: chosen,
}: {
  readonly message: CapturedMessage;
}): ReactNode {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const isInLesson = useLesson(isLessonOpen);
  const hasDelay = useRun(({ branches, transport }) =>
    branches.some(
      ({ id, inputs }) =>
        id === transport.branch && inputs.some(({ input }) => input.type === 'message.delay'),
    ),
  );
  const capture = useDetails(queryFor(chosen, hasDelay));
  useEffect(() => {
    if (capture !== null) dropAbandonedMessage(session, capture);
  }, [session, capture]);
  const message = capture?.messages.find(({ id }) => id === chosen.id) ?? chosen;
  const effects = useMemo(() => capture && effectsOf(capture, message), [capture, message]);
  const isOver = useRun(({ transport }) => transport.nowUs >= doneUsOf(message));
  const faults = useFaultChoices(message);
  const { from, to, news } = message;
  return (
    <>
      <PanelHead
        title={t('mesh.messageTitle', {
          type: typeLabel(message, t),
          from: nameOf(from),
          to: nameOf(to),
        })}
      />
      <ul data-testid="message-news">
        {news.slice(0, NEWS_MAX).map((one, at) => (
          <li key={at}>{describeNews(one, to, nameOf, t)}</li>
        ))}
        {news.length > NEWS_MAX && <li>{t('messages.more', { count: news.length - NEWS_MAX })}</li>}
        <li className={styles.note}>{describeWay(message, isOver, nameOf(to), t)}</li>
      </ul>
      <div className={styles.buttons}>
        <FollowButton {...{ message, isOver, effects }} />
        <NextNews />
        {!isInLesson && <FaultButtons {...faults} />}
      </div>
      <MessageContents message={message} />
      {effects !== null && effects.length > 0 && !isInLesson && (
        <>
          <h3>{t('mesh.effects')}</h3>
          <MessageList messages={effects.slice(0, EFFECTS_MAX)} />
        </>
      )}
      {!isInLesson && <FaultOutcomes {...faults} />}
    </>
  );
}

function queryFor(message: CapturedMessage, hasDelay: boolean): CaptureQuery {
  const { from, to, sentUs } = message;
  return {
    fromUs: Math.max(0, Math.max(sentUs, doneUsOf(message) - WAIT_US_MAX) - BEFORE_US),
    toUs: Math.max(doneUsOf(message), hasDelay ? sentUs + DELAY_US_MAX : 0) + AFTER_US,
    nodes: [to],
    gossip: { use: 'details', routineOf: [from, to] },
  };
}

function describeWay(message: CapturedMessage, isOver: boolean, name: string, t: T): string {
  const { sentUs, readUs, delivery, news } = message;
  const at = formatClock(sentUs, 1);
  if (delivery !== 'delivered')
    return t('messages.sent', { at, delivery: deliveryText(message, t) });
  if (readUs < 0) return t('mesh.unread', { name });
  const way = t(isOver ? 'mesh.wasRead' : 'mesh.willBeRead', { name, at: formatClock(readUs, 1) });
  return news.length > 0 ? way : t('mesh.nothingNew', { way });
}

interface FollowButtonProps {
  readonly message: CapturedMessage;
  readonly isOver: boolean;
  /** Null until they are known. */
  readonly effects: readonly CapturedMessage[] | null;
}

function FollowButton({ message, isOver, effects }: FollowButtonProps): ReactNode {
  const session = useSession();
  const t = useT();
  if (!useCanStep()) return null;
  const next = effects?.[0];
  const whyNot =
    !isOver || next ? null : t(effects === null ? 'messages.simulating' : 'mesh.noEffects');
  return (
    <Button
      look="strong"
      whyNot={whyNot}
      onClick={() =>
        void (isOver && next ? showOnItsWay(session, next) : followToEnd(session, message))
      }
    >
      {t('mesh.follow')}
    </Button>
  );
}
