import { X } from 'lucide-react';
import type { Episode } from '../../../model/protocol/failover/Episode.ts';
import { formatClock, formatDuration } from '../../../model/base/formatTime.ts';
import { useT } from '../shared/language/useT.ts';
import { showTrack } from '../../store/layout.ts';
import type { RunState } from '../../store/run.ts';
import { selectEvent, useSelection } from '../../store/selection.ts';
import { IconButton } from '../../ui/IconButton.tsx';
import { barId } from './failover/Rows.tsx';
import { labelsAt } from './failover/runningLabels.ts';
import styles from './phases/Details.module.css';
import { FailoverDetails } from './phases/FailoverDetails.tsx';
import { latestSummary } from '../shared/runData/latestSummary.ts';
import { selectBar, useSelectedBar } from './followCauses.ts';
import { chosenChain, originFault, timeSince } from './origin.ts';
import { episodeOf, type TimelineData } from './readTimeline.ts';
import { useRunWords } from './useRunWords.ts';
import { useRun, useSession } from '../../store/session/context.ts';

/** These fields of a failover change with every summary. The details read them without rendering. */
const GROWING: ReadonlySet<string> = new Set(['waitingFor', 'toUs']);

/** The pane beside the tracks, with the selected bar, its causes and the details of the failover. */
export function Details({ data }: { readonly data: TimelineData }) {
  const session = useSession();
  const t = useT();
  const bar = useSelectedBar();
  const episode = useEpisode(data.detailed);
  const isPhase = data.phaseTracks.some(({ name }) => name === bar);
  const close = (): void => {
    selectBar(session, null);
    showTrack('details', false);
  };
  return (
    // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- it may scroll
    <section className={styles.pane} aria-label={t('timeline.track_details')} tabIndex={0}>
      <span className={styles.close}>
        <IconButton icon={<X size={14} />} label={t('timeline.closeDetails')} onClick={close} />
      </span>
      <SelectedBar data={data} id={bar} />
      {!isPhase && <Causes />}
      <FailoverDetails episode={episode} selected={bar} />
      {isPhase && <Causes />}
    </section>
  );
}

/** Returns a failover, and renders again when it makes progress but not when only time passes. */
function useEpisode(key: string | null): Episode | null {
  const session = useSession();
  const read = ({ summary }: RunState): Episode | null =>
    summary && episodeOf(latestSummary(session, summary), key);
  useRun((run) =>
    JSON.stringify(read(run), (name, value: unknown) => (GROWING.has(name) ? null : value)),
  );
  return read(session.state);
}

function SelectedBar({ data, id }: { readonly data: TimelineData; readonly id: string | null }) {
  const t = useT();
  const [found] = [...data.nodes, ...data.requests, ...data.added].flatMap((row) =>
    row.spans
      .filter((span) => barId(row, span) === id)
      .map((span) => ({ title: row.title, ...span })),
  );
  const label = useRun(({ summary }) => found && labelsAt(t, found, summary)[0]);
  if (found === undefined || found.fromUs === found.toUs) return null;
  const { title, fromUs, toUs } = found;
  const times = {
    from: formatClock(fromUs),
    to: formatClock(toUs),
    length: formatDuration(toUs - fromUs),
  };
  return (
    <div className={styles.part}>
      <h3>{title}</h3>
      <p>{label}</p>
      <p className={styles.note}>
        {t(toUs === Infinity ? 'timeline.periodOpen' : 'timeline.period', times)}
      </p>
    </div>
  );
}

/** Lists the selected event after its causes. */
function Causes() {
  const session = useSession();
  const t = useT();
  const words = useRunWords();
  const selected = useSelection((selection) => selection.event);
  const chain = selected === null ? [] : chosenChain(session);
  const fault = originFault(session);
  if (chain.length === 0) return null;
  return (
    <div className={styles.part}>
      <h3>{t('timeline.causes')}</h3>
      {fault && (
        <p className={styles.note}>{t('timeline.since', { fault: words.faultLabel(fault.seq) })}</p>
      )}
      <ol className={styles.causes}>
        {chain.map((event) => (
          <li key={event.seq}>
            <button
              type="button"
              aria-current={event.seq === selected || undefined}
              onClick={() => selectEvent(session, event.seq)}
            >
              <span className={styles.note}>{timeSince(session, event.atUs)}</span>{' '}
              <span>{words.textOf(event)}</span>
            </button>
          </li>
        ))}
      </ol>
    </div>
  );
}
