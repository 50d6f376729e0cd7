import { X } from 'lucide-react';
import { useMemo, useRef, useState, type ReactNode } from 'react';
import { MESSAGE_GROUPS } from '../../../../model/protocol/Capture.ts';
import { endPhaseReplay, type ReplayedPhase } from '../../../store/time/replayPhase.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { useT } from '../../shared/language/useT.ts';
import { Diagram } from './Diagram.tsx';
import { MessageDetails } from './MessageDetails.tsx';
import { emptyText } from './Messages.tsx';
import styles from './Messages.module.css';
import { buildSequence } from './Sequence.ts';
import { useCapture } from './useCapture.ts';
import { useMessageSelection } from './useMessageSelection.ts';
import { shownNodes } from './usePeriod.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

const GROUPS = MESSAGE_GROUPS.filter((group) => group !== 'heartbeats');
/** A phase ends with an event, whose messages arrive a little later. */
const MARGIN_US = 2_000;
/** If a phase is longer than this, the diagram draws only its end. */
const LENGTH_US_MAX = 30_000_000;

/** The sequence diagram of a replayed phase, below the picture. */
export function PhaseMessages({ phase }: { readonly phase: ReplayedPhase }): ReactNode {
  const session = useSession();
  const t = useT();
  const picture = useRef<HTMLDivElement>(null);
  const [trail, setTrail] = useState<readonly string[]>([]);
  const nodes = useRun(({ summary }) => summary?.nodes);
  const query = {
    fromUs: Math.max(0, phase.startUs - MARGIN_US, phase.endUs - LENGTH_US_MAX),
    toUs: phase.endUs + MARGIN_US,
    nodes: useState(() => shownNodes(session, phase.startUs))[0],
  };
  const { answer, isCurrent } = useCapture(query, phase.name);
  const capture = answer?.ok === true ? answer.value : null;
  const sequence = useMemo(
    () => capture && buildSequence(session, capture, nodes ?? [], GROUPS, t),
    [session, capture, nodes, t],
  );
  const selection = useMessageSelection(sequence, trail, setTrail);
  return (
    <section
      className={`${styles.messages} ${styles.ofPhase}`}
      aria-label={t('messages.ofPhase')}
      aria-busy={!isCurrent}
      data-testid="phase-messages"
    >
      <div className={styles.card}>
        <div className={styles.controls}>
          <h2>{t('messages.ofPhase')}</h2>
          <IconButton
            label={t('messages.closePhase')}
            icon={<X size={16} />}
            onClick={() => endPhaseReplay(session)}
          />
        </div>
        <div className={styles.body}>
          {sequence !== null && sequence.arrows.length > 0 ? (
            <Diagram {...{ sequence, selection, picture }} zoom={1} hasCursor />
          ) : (
            <p className={styles.empty}>
              {capture === null ? emptyText(answer, t) : t('messages.noneInPhase')}
            </p>
          )}
          <MessageDetails selection={selection} />
        </div>
      </div>
    </section>
  );
}
