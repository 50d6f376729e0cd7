import { useRef } from 'react';
import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { formatDuration } from '../../../model/base/formatTime.ts';
import { spanUs } from '../../charts/time/TimeView.ts';
import { useT } from '../shared/language/useT.ts';
import { LAG_STEP_US } from '../../../model/protocol/LagSnapshot.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { LiveText } from '../shared/live/LiveText.tsx';
import { lagUsAt } from '../shared/runData/lagSamples.ts';
import { drawSamples, SeriesTrack } from './SeriesTrack.tsx';
import { useSession } from '../../store/session/context.ts';
import styles from './Timeline.module.css';

/** The scale covers at least this lag, so that a round trip does not look like a problem. */
const SCALE_MIN_US = 10_000;
/** A longer range is drawn from one sample per second. */
const FINE_SPAN_MAX_US = 120_000_000;

/** The replication lag, as a time, of each node that has been a replica. */
export function LagTracks({ nodes }: { readonly nodes: readonly number[] }) {
  return nodes.map((node) => <LagTrack key={node} node={node} />);
}

function LagTrack({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const name = useNameOf()(node);
  const topUs = useRef(SCALE_MIN_US);
  const textAt = (atUs: number): string => {
    const lagUs = lagUsAt(session, node, atUs);
    if (Number.isNaN(lagUs)) return t('failover.unknown');
    return lagUs === 0 ? '0 ms' : formatDuration(lagUs);
  };
  return (
    <SeriesTrack
      row={{ title: t('timeline.lagOf', { name }), spans: [] }}

      stamp={() => session.frames.serial}
      draw={(surface, view) => {
        const isCoarse = spanUs(view) > FINE_SPAN_MAX_US;
        const stepUs = isCoarse ? SECOND_US : LAG_STEP_US;
        const samples = {
          stepUs,
          at: (step: number) => lagUsAt(session, node, step * stepUs, isCoarse),
        };
        const look = { colour: surface.palette.colour.repl, least: SCALE_MIN_US };
        topUs.current = drawSamples(session, surface, view, samples, look);
      }}
      valueAt={textAt}
      describe={textAt}
    >
      <LiveText
        className={styles.caption}
        read={() => t('timeline.lagTop', { most: formatDuration(topUs.current) })}
      />
    </SeriesTrack>
  );
}
