import { explainRace } from '../../../../analysis/runs/explainRace.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import type { ClusterFailover } from '../../../../model/protocol/failover/Failover.ts';
import { DELAY_PARTS, dueUs, type Candidacy } from '../../../../model/protocol/failover/Race.ts';
import { useNameOf } from '../../../store/nodeNames.ts';
import { useT } from '../language/useT.ts';
import { describeAbsence, describeRace } from './describeRace.ts';
import { useRun } from '../../../store/session/context.ts';
import styles from './RaceChart.module.css';

/** The candidates' delays on one time axis, each divided into its parts. */
export function RaceChart({ failover }: { readonly failover: ClusterFailover }) {
  const t = useT();
  const nameOf = useNameOf();
  const { candidates = [], absent = [] } = failover.race ?? {};
  const verdict = explainRace(failover);
  const fromUs = Math.min(...candidates.map(({ scheduledAtUs }) => scheduledAtUs));
  const spanUs = Math.max(1, ...candidates.map((one) => dueUs(one) - fromUs));
  return (
    <div className={styles.race} data-testid="race">
      {verdict && <p className={styles.verdict}>{describeRace(verdict, nameOf, t)}</p>}
      {candidates.map((one) => (
        <Row key={one.node} {...{ one, fromUs, spanUs }} leads={one === verdict?.leader} />
      ))}
      {absent.map((one) => (
        <p key={one.node}>{describeAbsence(one, nameOf, t)}</p>
      ))}
      {candidates.length > 0 && <p className={styles.note}>{t('race.note')}</p>}
    </div>
  );
}

interface RowProps {
  readonly one: Candidacy;
  readonly fromUs: number;
  readonly spanUs: number;
  readonly leads: boolean;
}

function Row({ one, fromUs, spanUs, leads }: RowProps) {
  const t = useT();
  const name = useNameOf()(one.node);
  const nowUs = useRun(({ summary }) => Math.min(summary?.nowUs ?? 0, fromUs + spanUs));
  const percent = (us: number): string => `${(100 * us) / spanUs}%`;
  const parts = DELAY_PARTS.filter((part) => one.partsMs[part] > 0);
  return (
    <div className={styles.row} data-leads={leads || undefined}>
      <b data-name>{name}</b>
      <div className={styles.track} aria-hidden>
        <span style={{ width: percent(one.scheduledAtUs - fromUs) }} />
        {parts.map((part) => (
          <span key={part} data-part={part} style={{ width: percent(one.partsMs[part] * 1_000) }} />
        ))}
        {nowUs < fromUs + spanUs && <i style={{ left: percent(nowUs - fromUs) }} />}
      </div>
      <p className={styles.parts}>
        {parts.map((part) => (
          <span key={part}>
            <i data-part={part} />
            {t(`race.part_${part}`, { time: formatDuration(one.partsMs[part] * 1_000) })}{' '}
          </span>
        ))}
        <span>{t('race.facts', { rank: one.rank, offset: formatInteger(one.offset) })} </span>
        {one.isImmediate && <span>{t('race.skipped')} </span>}
        {one.askedAtUs >= 0 && <span>{t('race.hasAsked')}</span>}
      </p>
    </div>
  );
}
