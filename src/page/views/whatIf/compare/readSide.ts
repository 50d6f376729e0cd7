/** Reads the failovers of one compared run, with the Overview's definitions. */
import { outagesOf } from '../../../../analysis/runs/outcome.ts';
import { observedUs } from '../../../../analysis/runs/trial/RepeatedRun.ts';
import type { Episode } from '../../../../model/protocol/failover/Episode.ts';
import { leadingEpisode } from '../../../charts/failover/frameEpisode.ts';
import type { TimeView } from '../../../charts/time/TimeView.ts';
import { appendTrace } from '../../../charts/timeline/appendTrace.ts';
import type { TimelineModel } from '../../../charts/timeline/TimelineModel.ts';
import type { Both } from '../../../../model/protocol/RunPair.ts';
import type { SimulatedRun } from '../../../store/compare/showPair.ts';
import { emptyModel } from '../../shared/runData/FollowedModel.ts';

export interface ComparedSide extends SimulatedRun {
  readonly model: TimelineModel;
  readonly episodes: readonly Episode[];
  /** The failover that the Overview shows at the end of this run. */
  readonly episode: Episode | null;
  readonly promotions: number;
}

/** The margins of the time axis, as fractions of the period in which something happens. */
const BEFORE = 0.06;
const AFTER = 0.15;
const SPAN_MIN_US = 1_000_000;

export function readSide(run: SimulatedRun): ComparedSide {
  const { summary, host } = run;
  const model = emptyModel(host.workspace.session, summary);
  appendTrace(model, host.trace.events);
  const { episodes } = summary;
  return {
    ...run,
    model,
    episodes,
    episode: leadingEpisode(episodes, summary.nowUs) ?? null,
    promotions: episodes.filter(({ isReplaced }) => isReplaced).length,
  };
}

/** The range of the shared time axis, relative to the first fault. */
export function sharedView(sides: Both<ComparedSide>): TimeView {
  const times = sides.flatMap((side) =>
    eventTimes(side)
      .filter((atUs) => atUs >= side.sinceUs)
      .map((atUs) => atUs - side.originUs),
  );
  const firstUs = times.reduce((a, b) => Math.min(a, b), 0);
  const lastUs = times.reduce((a, b) => Math.max(a, b), SPAN_MIN_US);
  const earliestUs = -Math.min(sides[0].originUs, sides[1].originUs);
  return {
    fromUs: Math.max(earliestUs, Math.round(firstUs - (lastUs - firstUs) * BEFORE)),
    toUs: Math.min(observedUs(sides[0]), Math.round(lastUs + (lastUs - firstUs) * AFTER)),
  };
}

function eventTimes({
  summary,
  episodes,
  inputs,
  originUs,
  host,
}: ComparedSide): readonly number[] {
  const changes = host.trace.events.filter(
    ({ kind }) => kind === 'role.replica' || kind === 'write.lost',
  );
  return [
    ...[...inputs, ...changes].map(({ atUs }) => Math.max(originUs, atUs)),
    ...episodes.flatMap(({ startUs, endUs }) => [startUs, endUs < 0 ? summary.nowUs : endUs]),
    ...(summary.clients.traffic ? [summary.nowUs] : []),
    ...summary.unsafeTimes.periods.map(({ toUs }) => toUs),
    ...outagesOf(summary).flatMap(({ fromUs, toUs }) => [fromUs, toUs]),
  ];
}
