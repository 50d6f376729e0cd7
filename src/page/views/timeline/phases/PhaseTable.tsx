import { Check, CircleDashed, TriangleAlert } from 'lucide-react';
import { Fragment, type ReactNode } from 'react';
import { lengthUs } from '../../../../model/protocol/failover/outages.ts';
import type { Rows } from '../../../../model/base/csv.ts';
import { originOf, type Episode } from '../../../../model/protocol/failover/Episode.ts';
import {
  expectedWholeUs,
  measurePhases,
  type DurationRange,
} from '../../../charts/failover/measurePhases.ts';
import { formatDuration, formatRange } from '../../../../model/base/formatTime.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import type { RunState } from '../../../store/run.ts';
import { formatLength, phaseRows, type PhaseRow } from '../failover/phaseRows.ts';
import { RunningLength } from '../failover/RunningLength.tsx';
import { latestSummary } from '../../shared/runData/latestSummary.ts';
import styles from './Details.module.css';
import { phaseHint, totalHint } from './phaseHint.ts';
import { replayPhase } from '../../../store/time/replayPhase.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';

const VERDICTS = {
  within: [Check, 'phases.verdictWithin'],
  early: [TriangleAlert, 'phases.verdictEarly'],
  late: [TriangleAlert, 'phases.verdictLate'],
  unknown: [CircleDashed, 'phases.verdictUnknown'],
} as const;

interface PhaseTableProps {
  readonly episode: Episode;
  readonly selected: string | null;
}

/** Lists the durations that the timeline draws, each beside its expected range. */
export function PhaseTable({ episode, selected }: PhaseTableProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  // A running phase can become late without any other change.
  useRun((run) =>
    measurePhases(episode, latestUs(session, run))
      .map(({ verdict }) => verdict)
      .join(),
  );
  const rows = phaseRows(workspace, t, episode, latestUs(session), namesOf(session));
  const originUs = originOf(episode);
  const { source, outage } = episode;
  const failover = source.kind === 'automatic' ? source.failover : null;
  const isRunning = episode.phases.some(({ state }) => state === 'running');
  const whole = { startUs: originUs, endUs: episode.endUs };
  const lengthOf = (phase: Pick<PhaseRow, 'startUs' | 'endUs'>): ReactNode => {
    if (phase.endUs >= 0) return formatLength(phase, originUs);
    return <RunningLength startUs={phase.startUs} originUs={originUs} />;
  };
  const cellOf = (row: PhaseRow): ReactNode => {
    if (row.state === 'blocked') return t('failover.isBlocked');
    return row.startUs < 0
      ? t(row.state === 'skipped' ? 'phases.never' : 'phases.notYet')
      : lengthOf(row);
  };
  return (
    <table className={styles.table}>
      <thead>
        <tr>
          <th scope="col">{t('phases.columnPhase')}</th>
          <th scope="col">{t('phases.columnTook')}</th>
          {failover && (
            <th scope="col" colSpan={2}>
              {t('phases.columnPromise')}
            </th>
          )}
        </tr>
      </thead>
      <tbody>
        <tr className={styles.total} title={failover ? totalHint(failover, t) : undefined}>
          <th scope="row">{t('phases.total')}</th>
          <td>{whole.endUs >= 0 || isRunning ? lengthOf(whole) : t('phases.notYet')}</td>
          <td>{rangeText(t, expectedWholeUs(episode))}</td>
        </tr>
        {rows.map((row, at) => {
          const hint = failover ? phaseHint(failover, row.name, t) : '';
          const isSelected = row.name === selected;
          return (
            <Fragment key={row.name}>
              {row.isParallel && !rows[at - 1]?.isParallel && (
                <NoteRow text={t('phases.inParallel')} />
              )}
              <tr title={hint} aria-current={isSelected || undefined}>
                <PhaseName row={row} />
                <td>{cellOf(row)}</td>
                <td>{rangeText(t, row.expectedUs)}</td>
                <td>
                  <Verdict verdict={row.verdict} />
                </td>
              </tr>
              {isSelected && hint !== '' && <NoteRow text={hint} />}
            </Fragment>
          );
        })}
        {outage?.isOver && outage.fromUs > originUs && (
          <NoteRow
            text={t('phases.laterOutage', {
              after: formatDuration(outage.fromUs - originUs),
              length: formatDuration(lengthUs(outage)),
            })}
          />
        )}
      </tbody>
    </table>
  );
}

/** The name of a phase that has begun is a button, which replays it. */
function PhaseName({ row }: { readonly row: PhaseRow }): ReactNode {
  const session = useSession();
  const t = useT();
  const isLive = useRun((run) => run.isLive);
  if (row.startUs < 0 || isLive) return <th scope="row">{row.title}</th>;
  return (
    <th scope="row">
      <button
        type="button"
        className={styles.replay}
        title={t('failover.replayPhase')}
        onClick={() => void replayPhase(session, row)}
      >
        {row.title}
      </button>
    </th>
  );
}

function NoteRow({ text }: { readonly text: string }) {
  return (
    <tr>
      <td colSpan={4} className={styles.note}>
        {text}
      </td>
    </tr>
  );
}

function Verdict({ verdict }: Pick<PhaseRow, 'verdict'>) {
  const t = useT();
  if (verdict === 'free') return null;
  const [Icon, word] = VERDICTS[verdict];
  return (
    <span title={t(word)}>
      <Icon size={13} aria-hidden />
      <span className="visually-hidden">{t(word)}</span>
    </span>
  );
}

function latestUs(session: RunSession, { summary }: RunState = session.state): number {
  return summary === null ? 0 : latestSummary(session, summary).nowUs;
}

function rangeText(t: T, range: DurationRange | null): string {
  if (range === null) return '';
  return range[1] === Infinity ? t('phases.onceHealed') : formatRange(...range);
}

/** The CSV format has fewer states than the timeline. */
const CSV_STATES = { blocked: 'running', abandoned: 'done', skipped: 'never' } as const;

/** Returns the table's data for export. The times of a phase that has not started are empty. */
export function phaseCsv(session: RunSession, episode: Episode): Rows {
  const nowUs = latestUs(session);
  const rows = measurePhases(episode, nowUs).map(({ name, state, startUs, endUs, expectedUs }) => [
    name,
    startUs < 0 && state === 'blocked'
      ? 'waiting'
      : (CSV_STATES[state as keyof typeof CSV_STATES] ?? state),
    ...(startUs < 0
      ? [null, null]
      : [startUs / 1e6, ((endUs < 0 ? nowUs : endUs) - startUs) / 1000]),
    ...(expectedUs?.map((us) => us / 1000) ?? [null, null]),
  ]);
  return [['phase', 'state', 'start_s', 'took_ms', 'promised_min_ms', 'promised_max_ms'], ...rows];
}
