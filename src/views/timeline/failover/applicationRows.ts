import { isIn, thinned } from '../../../charts/failover/laneSpans.ts';
import { grainOf, type LaneFacts, type LaneRow, type LaneSpan } from './laneRows.ts';

const LOOKS = { served: 'served', partly: 'suspected', failed: 'failing' } as const;
const SEVERITIES = { served: 0, partly: 1, failed: 2 } as const;

/** Returns the row of an application's requests and listed violations, if the run has an application. */
export function applicationRows({
  t,
  summary: { application },
  view,
}: Pick<LaneFacts, 't' | 'summary' | 'view'>): readonly LaneRow[] {
  if (application === undefined) return [];
  const visible = application.periods.filter((period) => isIn(period, view));
  const periods = thinned(visible, grainOf(view), ({ state }) => SEVERITIES[state]).map(
    ({ state, fromUs, toUs }): LaneSpan => ({
      fromUs,
      toUs,
      look: LOOKS[state],
      labels: [t(`requests.${state}`)],
    }),
  );
  const marks = [...new Set(application.violations.map(({ atUs }) => atUs))].map(
    (atUs): LaneSpan => ({
      fromUs: atUs,
      toUs: atUs,
      look: 'loss',
      labels: [t('requests.violation')],
    }),
  );
  return [
    { title: t('requests.row'), spans: [...periods, ...marks.filter((mark) => isIn(mark, view))] },
  ];
}
