import { useState } from 'react';
import type { PastStream } from '../../../charts/replication/atLastPsync.ts';
import { formatClock } from '../../../charts/time/formatTime.ts';
import { useT } from '../../../i18n/useT.ts';
import type { StreamView } from '../../../protocol/replication/StreamView.ts';
import { Button } from '../../../ui/Button.tsx';
import { BacklogRing } from './BacklogRing.tsx';
import styles from './StreamSection.module.css';

interface RingMomentsProps {
  readonly stream: StreamView;
  /** The replication stream as it was at the last PSYNC, or null if there has been no PSYNC. */
  readonly past: PastStream | null;
  readonly nameOf: (node: number) => string;
}

/** Shows the backlog ring as it is now, or as it was at the last PSYNC. */
export function RingMoments({ stream, past, nameOf }: RingMomentsProps) {
  const t = useT();
  const [isPast, setPast] = useState(false);
  const shown = isPast && past !== null ? past.stream : stream;
  return (
    <div>
      <BacklogRing stream={shown} nameOf={nameOf} />
      {past !== null && (
        <fieldset className={styles.moments} aria-label={t('replication.moment')}>
          <Button aria-pressed={!isPast} onClick={() => setPast(false)}>
            {t('replication.momentNow')}
          </Button>
          <Button aria-pressed={isPast} onClick={() => setPast(true)}>
            {t('replication.momentAsked', {
              names: past.stream.replicas.map(({ node }) => nameOf(node)),
              at: formatClock(past.atUs, 1_000_000),
            })}
          </Button>
        </fieldset>
      )}
    </div>
  );
}
