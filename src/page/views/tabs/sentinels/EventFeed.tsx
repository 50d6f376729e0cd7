import { useMemo, useState } from 'react';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { eventAtTime } from '../../../charts/timeline/eventAtTime.ts';
import { useT } from '../../shared/language/useT.ts';
import type { TraceEvent } from '../../../../model/protocol/Trace.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { selectEvent } from '../../../store/selection.ts';
import { BoardSection } from '../../../ui/Board.tsx';
import { Segmented } from '../../../ui/Segmented.tsx';
import { useFirstRows } from '../../shared/controls/useFirstRows.tsx';
import { eventText } from '../../shared/labels/eventText.ts';
import { usePicked } from '../../shared/runData/usePicked.ts';
import { pauseAt } from './pauseAt.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';
import styles from './Sentinels.module.css';

const FORMS = ['plain', 'raw'] as const;
const FIRST_ROWS = 5;
/** Older events are in the timeline's event list. */
const EVENTS_MAX = 1_000;

interface EventFeedProps {
  readonly master: string;
  /** The Sentinel whose events to show, or -1 for all. */
  readonly sentinel: number;
}

/** The run's Sentinel events up to now, newest first, in the timeline's words or as Sentinel logs and publishes them. */
export function EventFeed({ master, sentinel }: EventFeedProps) {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const [form, setForm] = useState<(typeof FORMS)[number]>('plain');
  const all = usePicked(useMemo(() => pickEvents(master, sentinel), [master, sentinel]));
  const end = useRun(({ transport }) => eventAtTime(all, transport.nowUs)) + 1;
  const past = all.slice(Math.max(0, end - EVENTS_MAX), end).toReversed();
  const { shown, more } = useFirstRows(past, FIRST_ROWS);
  const controls = (
    <Segmented
      label={t('sentinels.form')}
      options={FORMS}
      value={form}
      nameOf={(one) => t(`sentinels.form_${one}`)}
      onChange={setForm}
    />
  );
  return (
    <BoardSection title={t('sentinels.feed')} controls={controls}>
      <ul className={styles.feed}>
        {shown.map((event) => (
          <li key={event.seq}>
            <button type="button" onClick={() => goTo(session, event)}>
              <span className={styles.note}>{formatClock(event.atUs)}</span>
              {form === 'plain' ? (
                <span>{eventText(session, event, nameOf, null, t)}</span>
              ) : (
                <code>{`${nameOf(event.node)}: ${event.facts['event']} ${event.facts['text']}`}</code>
              )}
            </button>
          </li>
        ))}
      </ul>
      <div>{more}</div>
      {form === 'raw' && <p className={styles.note}>{t('sentinels.subscribe')}</p>}
    </BoardSection>
  );
}

/** An event about the Sentinel itself, such as `+tilt`, names no master. */
function pickEvents(master: string, sentinel: number): (event: TraceEvent) => TraceEvent | null {
  return (event) => {
    const isOwn = event.kind === 'sentinel.event' && (sentinel < 0 || event.node === sentinel);
    return isOwn && (event.facts['master'] || master) === master ? event : null;
  };
}

function goTo(session: RunSession, { seq, atUs }: TraceEvent): void {
  selectEvent(session, seq);
  pauseAt(session, atUs);
}
