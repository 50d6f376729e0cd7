import { failoversOf } from '../../../../model/protocol/failover/episodeSources.ts';
import { useRef } from 'react';
import { episodeKey, originOf, type Episode } from '../../../../model/protocol/failover/Episode.ts';
import { waitedUs } from '../../../../model/protocol/failover/handoverPhases.ts';
import { formatDuration } from '../../../../model/base/formatTime.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import { isSentinel } from '../../../../model/protocol/deployment.ts';
import type {
  FailoverPhases,
  ManualFailover,
} from '../../../../model/protocol/failover/Failover.ts';
import { describeTimeout } from '../../../../text/sentences/headline/failoverWords.ts';
import { useAllows } from '../../../store/challenge/rules.ts';
import { useNodeFacts } from '../../../store/nodeFacts.ts';
import { nameOf, namesOf } from '../../../store/nodeNames.ts';
import { isClusterRun } from '../../../store/run.ts';
import { useSelection } from '../../../store/selection.ts';
import { lazyComponent } from '../../../ui/lazy.tsx';
import { LiveText } from '../../shared/live/LiveText.tsx';
import { SaveChart } from '../../shared/chart/SaveChart.tsx';
import { useIsLargeCluster } from '../../shared/largeCluster/useIsLargeCluster.ts';
import { RaceChart } from '../../shared/race/RaceChart.tsx';
import { joinSentences } from '../../../../text/sentences/joinSentences.ts';
import { activeCauseSentence } from './activeCauseSentence.ts';
import styles from './Details.module.css';
import { exposedSentence } from './exposedSentence.ts';
import { failoverSentence } from './failoverSentence.ts';
import { phaseCsv, PhaseTable } from './PhaseTable.tsx';
import { recoveryFacts } from './sentenceWords.ts';
import type { RunSession } from '../../../store/session/session.ts';
import { useRun, useSession } from '../../../store/session/context.ts';

const Wave = lazyComponent(() => import('./Wave.tsx').then((part) => part.Wave));

const OUTCOMES = {
  running: 'phases.outcomeRunning',
  won: 'phases.outcomeWon',
  noFailover: 'phases.outcomeNoFailover',
  returned: 'phases.outcomeReturned',
} as const;

interface DetailsProps {
  readonly episode: Episode | null;
  /** The name of the selected phase, if a phase is selected. */
  readonly selected: string | null;
}

/**
 * Explains a failover and lists the current problems. In a large cluster, a summary of the
 * simultaneous failovers comes first, unless the user has selected the failover's shard or a bar.
 */
export function FailoverDetails({ episode, selected }: DetailsProps) {
  const isLarge = useIsLargeCluster();
  const isCluster = useRun(isClusterRun);
  const node = useSelection((selection) => selection.node ?? -1);
  const isOwn = useRun(
    ({ summary }) => episode !== null && summary?.nodes[node]?.presentShard === episode.shard,
  );
  return (
    <>
      {isLarge && isCluster && !isOwn && selected === null && <Wave />}
      {episode === null ? <NoFailover /> : <OneFailover episode={episode} selected={selected} />}
      <Problems />
    </>
  );
}

function OneFailover({ episode, selected }: DetailsProps & { readonly episode: Episode }) {
  const session = useSession();
  const t = useT();
  const chart = useRef<HTMLDivElement>(null);
  const { source, master, successor, isReplaced } = episode;
  const failover = source.kind === 'automatic' ? source.failover : null;
  const names = { master: nameOf(session, master), winner: nameOf(session, successor) };
  return (
    <div className={styles.part}>
      <div className={styles.head}>
        <h3>
          {t(
            isReplaced || source.kind === 'manual' ? 'phases.which' : 'phases.whichRunning',
            names,
          )}
        </h3>
        <span>
          {failover && t(OUTCOMES[failover.outcome])}
          {source.kind === 'manual' && t('failover.note_manual')}
          {failover && failover.epoch > 0 && ` · ${t('phases.epoch', { epoch: failover.epoch })}`}
        </span>
        <SaveChart
          name="failover"
          title={t('phases.title')}
          chart={chart}
          rows={() => phaseCsv(session, episode)}
        />
      </div>
      <div ref={chart}>
        <PhaseTable episode={episode} selected={selected} />
        <p className={styles.sentence}>
          <LiveText read={() => explain(session, t, episode)} />
        </p>
        {failover?.by === 'cluster' && failover.race && <RaceChart failover={failover} />}
      </div>
    </div>
  );
}

/** Explains why the failover happened or, at the cursor's time, what it is waiting for. */
function explain(session: RunSession, t: T, episode: Episode): string {
  const { summary } = session.state;
  const { source } = episode;
  if (source.kind === 'manual') return explainHandover(session, t, source.handover);
  if (source.kind === 'unmonitored') return t('phases.noCluster');
  const isSame = ({ id, master }: FailoverPhases): boolean =>
    id === source.failover.id && master === episode.master;
  const failover = failoversOf(summary).find(isSame);
  const now = summary?.episodes.find((one) => episodeKey(one) === episodeKey(episode));
  if (summary === null || !now || failover === undefined) return '';
  const facts = {
    nameOf: namesOf(session),
    nowUs: summary.nowUs,
    originUs: originOf(episode),
  };
  const handover = now.source.kind === 'automatic' ? now.source.handover : undefined;
  const sentence = failoverSentence({ ...recoveryFacts(failover, now), ...facts }, t);
  return joinSentences([
    sentence,
    handover === undefined ? '' : explainHandover(session, t, handover),
  ]);
}

function explainHandover(session: RunSession, t: T, handover: ManualFailover): string {
  const { how, master, replica, wonAtUs } = handover;
  const names = { master: nameOf(session, master), replica: nameOf(session, replica) };
  const isForced = how !== 'default' && how !== 'plain' && wonAtUs >= 0;
  const us = waitedUs(handover);
  return joinSentences([
    describeTimeout(handover, namesOf(session), t),
    isForced ? t('phases.handoverForced', { ...names, how: how.toUpperCase() }) : '',
    us >= 0 ? t('phases.handoverWaited', { ...names, time: formatDuration(us) }) : '',
  ]);
}

/** Explains what a failover needs, if the deployment lacks it. */
function NoFailover() {
  const t = useT();
  const nodes = useNodeFacts();
  const isCluster = useRun(isClusterRun);
  const isWatched = useRun(({ summary }) => summary?.nodes.some(isSentinel));
  // The node list is empty until the first state snapshot arrives.
  const hasReplicas = nodes.length === 0 || nodes.some(({ isMaster }) => !isMaster);
  const canFailOver = isCluster ? hasReplicas : isWatched;
  const advice = isCluster ? 'phases.noReplicas' : 'phases.noCluster';
  const isInChallenge = useAllows() !== undefined;
  const text = canFailOver || isInChallenge ? t('failover.count', { count: 0 }) : t(advice);
  return <p className={styles.part}>{text}</p>;
}

/** Lists the problems that block writes now, and those that would block the next failover. */
function Problems() {
  const session = useSession();
  const t = useT();
  const sentences = useRun(({ summary }) =>
    [
      ...(summary?.causes ?? []).map((cause) => activeCauseSentence(cause, namesOf(session), t)),
      ...(summary?.exposed ?? []).map((one) => exposedSentence(one, namesOf(session), t)),
    ].join('\n'),
  );
  return [...new Set(sentences.split('\n'))].map(
    (sentence) =>
      sentence !== '' && (
        <p key={sentence} className={styles.cause}>
          {sentence}
        </p>
      ),
  );
}
