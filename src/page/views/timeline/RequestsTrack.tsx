import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { groupDigits } from '../../../model/base/groupDigits.ts';
import { spanUs, type TimeView } from '../../charts/time/TimeView.ts';
import { useT } from '../shared/language/useT.ts';
import { SAMPLE_US } from '../../../model/protocol/ClientsSummary.ts';
import { knownSeconds, secondAt } from '../../store/clientSeconds.ts';
import type { LaneSpan } from './failover/laneRows.ts';
import { drawSamples, SeriesTrack, type Samples } from './SeriesTrack.tsx';
import type { RunSession } from '../../store/session/session.ts';
import { useSession } from '../../store/session/context.ts';

const SAMPLES_PER_SECOND = SECOND_US / SAMPLE_US;
/** A longer range shows one sample a second. */
const FINE_SPAN_MAX_US = 30 * SECOND_US;

function samplesIn(session: RunSession, view: TimeView): Samples {
  if (spanUs(view) > FINE_SPAN_MAX_US)
    return { stepUs: SECOND_US, at: (step) => secondAt(session, step)?.ok ?? Number.NaN };
  const at = (step: number): number => {
    const second = secondAt(session, Math.floor(step / SAMPLES_PER_SECOND));
    return second?.okSamples?.[step % SAMPLES_PER_SECOND] ?? Number.NaN;
  };
  return { stepUs: SAMPLE_US, at };
}

/** The requests per second that the simulated clients completed, with the reason for each drop. */
export function RequestsTrack({ drops }: { readonly drops: readonly LaneSpan[] }) {
  const session = useSession();
  const t = useT();
  return (
    <SeriesTrack
      row={{ title: t('timeline.track_requests'), spans: drops }}

      stamp={() => `${knownSeconds(session).at(-1)?.second}/${knownSeconds(session).at(-1)?.ok}`}
      draw={(surface, view) =>
        drawSamples(session, surface, view, samplesIn(session, view), {
          colour: surface.palette.colour['ink-2'],
          least: 1,
        })
      }
      valueAt={(atUs) => {
        const last = secondAt(session, Math.floor(atUs / SECOND_US) - 1);
        return last === undefined ? '–' : `${groupDigits(last.ok)}/s`;
      }}
      describe={(atUs) => {
        const second = secondAt(session, Math.floor(atUs / SECOND_US));
        return second
          ? t('timeline.requestRate', { ok: second.ok, errors: second.errors })
          : t('failover.unknown');
      }}
    />
  );
}
