import { useT, type T } from '../../i18n/useT.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { useSummarized } from '../runData/useSummarized.ts';
import { Chart } from '../chart/Chart.tsx';
import {
  readSentinelReports,
  type SentinelReport,
  type ReportedState,
} from './readSentinelReports.ts';
import { RoleCards, type RoleCard } from './RoleCards.tsx';

type NameOf = (node: number) => string;

const LOOKS: Readonly<Record<ReportedState, RoleCard['look']>> = {
  absent: 'empty',
  up: 'master',
  reconfiguring: 'master',
  silent: 'replica',
  tilt: 'suspected',
  sdown: 'suspected',
  odown: 'down',
  electing: 'down',
  promoting: 'down',
};

/**
 * The translation keys for the chart's note, indexed by the number of different masters that the
 * Sentinels report.
 */
const NOTES = ['overview.noneNamed', 'overview.agreed'] as const;

/** Shows which node each Sentinel considers the master. */
export function SentinelMasters() {
  const [t, nameOf] = [useT(), useNameOf()];
  const opinions = useSummarized(readSentinelReports);
  const all = opinions?.all ?? [];
  const named = [...new Set(all.flatMap(({ master }) => (master < 0 ? [] : master)))];
  const about = { name: opinions?.name, master: nameOf(named[0] ?? -1) };
  return (
    <Chart
      testId="slot-ownership"
      title={t('overview.sentinels')}
      note={opinions && t(NOTES[named.length] ?? 'overview.disputed', about)}
      isAlarming={named.length !== 1}
    >
      <RoleCards cards={all.map((opinion) => cardOf(t, opinion, nameOf))} />
    </Chart>
  );
}

function titleOf(count: number, state: ReportedState) {
  if (count > 1) return 'overview.manyReport';
  if (state === 'electing') return 'overview.candidateSays';
  return state === 'promoting' || state === 'reconfiguring'
    ? 'overview.leaderSays'
    : 'overview.says';
}

function cardOf(
  t: T,
  { sentinels, master, state, isOutdated }: SentinelReport,
  nameOf: NameOf,
): RoleCard {
  const isStale = isOutdated && LOOKS[state] === 'master';
  return {
    title: t(titleOf(sentinels.length, state), {
      count: sentinels.length,
      name: nameOf(sentinels[0] ?? -1),
    }),
    node: master,
    name: master < 0 ? '–' : nameOf(master),
    look: isStale ? 'suspected' : LOOKS[state],
    caption: t(
      `overview.opinion_${isStale ? 'outdated' : state === 'electing' || state === 'promoting' ? 'odown' : state}`,
    ),
  };
}
