import { useMemo, useRef, useState } from 'react';
import { useT, type T } from '../../shared/language/useT.ts';
import { MESSAGE_GROUPS, type MessageGroup } from '../../../../model/protocol/Capture.ts';
import type { RunSummary } from '../../../../model/protocol/Summary.ts';
import { DiagramTools, GroupFilter, PeriodSelect } from './Controls.tsx';
import { Diagram } from './Diagram.tsx';
import { MessageDetails } from './MessageDetails.tsx';
import styles from './Messages.module.css';
import { buildSequence } from './Sequence.ts';
import { useCapture, type CaptureState } from './useCapture.ts';
import { useMessageSelection } from './useMessageSelection.ts';
import { usePeriod } from './usePeriod.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

const WITHOUT_HEARTBEATS = MESSAGE_GROUPS.filter((group) => group !== 'heartbeats');

/** The Messages tab: a sequence diagram, and the details of the selected message. */
export function Messages() {
  const summary = useRun((run) => run.summary);
  const visitId = useRun((run) => run.visitId);
  return summary && <RunMessages key={visitId} summary={summary} />;
}

function RunMessages({ summary }: { readonly summary: RunSummary }) {
  const session = useSession();
  const t = useT();
  const choice = usePeriod(summary);
  const [groups, setGroups] = useState<readonly MessageGroup[]>(WITHOUT_HEARTBEATS);
  const [trail, setTrail] = useState<readonly string[]>([]);
  const [zoom, setZoom] = useState(1);
  const picture = useRef<HTMLDivElement>(null);
  const isLive = useRun((run) => run.isLive);
  // A bridge cannot be paused, so the diagram stops following it while a message is selected.
  const heldId = isLive ? trail.at(-1) : undefined;
  const { answer, isCurrent } = useCapture(choice.query, choice.period.key, heldId);
  const capture = answer?.ok === true ? answer.value : null;
  const { nodes } = summary;
  const sequence = useMemo(
    () => capture && buildSequence(session, capture, nodes, groups, t),
    [session, capture, nodes, groups, t],
  );
  const selection = useMessageSelection(sequence, trail, setTrail);
  const hasArrows = sequence !== null && sequence.arrows.length > 0;
  const count = groups.reduce((sum, group) => sum + (capture?.omitted[group] ?? 0), 0);
  return (
    <section
      className={styles.messages}
      aria-label={t('messages.title')}
      aria-busy={!isCurrent}
      data-testid="sequence-diagram"
    >
      <div className={styles.card}>
        <div className={styles.controls}>
          <h2>{t('messages.question')}</h2>
          <PeriodSelect choice={choice} cards={nodes} />
          <GroupFilter groups={groups} onChange={setGroups} />
          {hasArrows && (
            <DiagramTools sequence={sequence} picture={picture} zoom={zoom} onZoom={setZoom} />
          )}
        </div>
        <div className={styles.body}>
          {hasArrows ? (
            <Diagram sequence={sequence} selection={selection} zoom={zoom} picture={picture} />
          ) : (
            <p className={styles.empty}>{emptyText(answer, t)}</p>
          )}
          <MessageDetails selection={selection} />
        </div>
        {isLive && capture !== null && capture.fromUs > choice.period.fromUs && (
          <p className={styles.note}>{t('messages.forgotten')}</p>
        )}
        {count > 0 && <p className={styles.note}>{t('messages.omitted', { count })}</p>}
        {hasArrows && selection.message === undefined && (
          <p className={styles.note}>{t('messages.hint')}</p>
        )}
      </div>
    </section>
  );
}

export function emptyText(answer: CaptureState['answer'], t: T): string {
  if (answer === null) return t('messages.loading');
  if (!answer.ok) return t('messages.failed', { why: answer.error.text });
  const { messages = [] } = answer.value ?? {};
  const isRoutine = messages.length > 0 && messages.every(({ group }) => group === 'heartbeats');
  return t(isRoutine ? 'messages.onlyHeartbeats' : 'messages.none');
}
