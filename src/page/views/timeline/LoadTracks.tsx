import { SECOND_US } from '../../../model/base/timeUnits.ts';
import { formatInteger } from '../../../model/base/formatQuantity.ts';
import { formatShortTime } from '../../../model/base/formatTime.ts';
import type { TimeView } from '../../charts/time/TimeView.ts';
import { loadOfSecond, type LoadSecond } from './loadSeconds.ts';
import { useT } from '../shared/language/useT.ts';
import { knownSeconds, secondAt } from '../../store/clientSeconds.ts';
import type { LoadTrack } from './loadRows.ts';
import { drawSamples, SeriesTrack, type Samples } from './SeriesTrack.tsx';
import type { RunSession } from '../../store/session/session.ts';
import { useSession } from '../../store/session/context.ts';
import type { Surface } from '../../ui/Surface.ts';

/** The scale covers at least this latency, so that a round trip does not look like a problem. */
const SCALE_MIN_US = 20_000;
type Metric = (second: LoadSecond) => number;
const SERVED: Metric = ({ served }) => served;
const ENDED: Metric = ({ served, failed }) => served + failed;
const LATENCY: Metric = ({ latencyP99Us }) => latencyP99Us;

/** The served requests with the failed ones on top of them, and the latency. */
export function LoadTracks({ tracks }: { readonly tracks: readonly LoadTrack[] }) {
  const session = useSession();
  const t = useT();
  return (
    <>
      <SeriesTrack
        row={{ title: t('timeline.served'), spans: [] }}
        isLow
        stamp={() => stamp(session)}
        draw={(surface, view) => drawRequests(session, surface, view)}
        valueAt={(atUs) => {
          const last = loadAt(session, atUs - SECOND_US);
          return last ? `${formatInteger(last.served)}/s` : '–';
        }}
        describe={(atUs) => {
          const second = loadAt(session, atUs);
          if (second === undefined) return t('failover.unknown');
          const [served, failed] = [second.served, second.failed].map(formatInteger);
          return t('timeline.servedTip', { served, failed });
        }}
      />
      {tracks.includes('latency') && (
        <SeriesTrack
          row={{ title: t('timeline.latency'), spans: [] }}
          isLow
          stamp={() => stamp(session)}
          draw={(surface, view) =>
            drawSamples(session, surface, view, samplesOf(session, LATENCY), {
              colour: surface.palette.colour['ink-2'],
              least: SCALE_MIN_US,
            })
          }
          valueAt={(atUs) => latencyAt(session, atUs - SECOND_US) ?? '–'}
          describe={(atUs) => latencyAt(session, atUs) ?? t('failover.unknown')}
        />
      )}
    </>
  );
}

function stamp(session: RunSession): string {
  const last = knownSeconds(session).at(-1);
  return `${last?.second}/${last?.ok}`;
}

/** The errors of a deployment that is still starting are no harm, so those seconds are left out. */
function loadAt(session: RunSession, atUs: number): LoadSecond | undefined {
  const startS = Math.floor(atUs / SECOND_US);
  const startedUs = session.state.summary?.availability.startupEndUs[0] ?? 0;
  const second = startS * SECOND_US < startedUs ? undefined : secondAt(session, startS);
  return second && loadOfSecond(second);
}

function latencyAt(session: RunSession, atUs: number): string | null {
  const us = samplesOf(session, LATENCY).at(Math.floor(atUs / SECOND_US));
  return Number.isNaN(us) ? null : formatShortTime(us);
}

function samplesOf(session: RunSession, pick: Metric): Samples {
  return {
    stepUs: SECOND_US,
    at: (step) => {
      const second = loadAt(session, step * SECOND_US);
      return second ? pick(second) : Number.NaN;
    },
  };
}

function drawRequests(session: RunSession, surface: Surface, view: TimeView): void {
  const { failed, ok } = surface.palette.colour;
  const least = drawSamples(session, surface, view, samplesOf(session, ENDED), {
    colour: failed,
    least: 1,
    fill: failed,
  });
  drawSamples(session, surface, view, samplesOf(session, SERVED), {
    colour: ok,
    least,
    fill: surface.palette.colour.paper,
  });
}
