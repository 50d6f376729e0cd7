import { useContext, type ReactNode } from 'react';
import { listPendingOperations } from '../../../analysis/runs/headline/operationReport.ts';
import { worstSingleFailure } from '../../../analysis/runs/headline/predictions.ts';
import { translateCode, useT } from '../shared/language/useT.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { togglePlaying } from '../../store/actions.ts';
import { showTimelineDetails, setDrawingPartition, useLayout } from '../../store/layout.ts';
import { layoutOf, isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { isOutOfService, isClusterRun } from '../../store/run.ts';
import { isRepair } from '../../../analysis/runs/headline/repairs.ts';
import { useSlowMotion } from '../../store/time/slowMotion.ts';
import { useIsNarrow, useMedia } from '../../ui/useMedia.ts';
import { lazyComponent, onDemandComponent } from '../../ui/lazy.tsx';
import { useLasts } from '../../ui/useLasts.ts';
import { BySize } from '../shared/largeCluster/BySize.tsx';
import { Action } from './Action.ts';
import { SuggestionButton, useAim } from './SuggestionButton.tsx';
import styles from './HeadlineBar.module.css';
import { faultsApplied, upcomingFault, useHeadline, type PageHeadline } from './useHeadline.ts';
import { ActionsSlot, HeadlineRow } from './HeadlineRow.tsx';
import type { ActiveCause } from '../../../model/protocol/causes/ActiveCause.ts';
import { headlineText } from './headlineText.ts';
import { serverOfRun } from '../../store/chosenServer.ts';
import { DEFAULT_SERVER, SERVER_LABELS } from '../../../model/protocol/servers/serverNames.ts';
import { isAtSharedOpening } from '../../store/headline/sharedOpening.ts';
import { isAtFault, replayedTestOf } from '../../store/failedTest.ts';
import { findPractice } from '../../store/findPractice.ts';
import { guidedStore } from '../../store/you/guided.ts';
import { useCanPlot } from '../../store/manyRuns/useCanPlot.ts';
import { HelpedOffer } from './HelpedOffer.tsx';
import { Invitation } from './Invitation.tsx';
import { Replays } from './Replays.tsx';
import { startLossReplay } from './minute/startGuides.ts';
import { MinuteOffer } from './minute/MinuteOffer.tsx';
import { ACTUAL_STATE, showViewOf, useSelection } from '../../store/selection.ts';
import { useRun, useScopedStore, useSession } from '../../store/session/context.ts';

const LearnOffer = lazyComponent(() => import('./LearnOffer.tsx').then((part) => part.LearnOffer));
const SharedOpening = lazyComponent(() =>
  import('./SharedOpening.tsx').then((part) => part.SharedOpening),
);
const FailedTestHeadline = lazyComponent(() =>
  import('./failedTest/FailedTestHeadline.tsx').then((part) => part.FailedTestHeadline),
);
const FailedTestReminder = lazyComponent(() =>
  import('./failedTest/FailedTestHeadline.tsx').then((part) => part.FailedTestReminder),
);
const FailedTestActions = lazyComponent(() =>
  import('./failedTest/FailedTestHeadline.tsx').then((part) => part.FailedTestActions),
);
const FirstMinute = lazyComponent(() =>
  import('./minute/FirstMinute.tsx').then((part) => part.FirstMinute),
);
const LossReplay = lazyComponent(() =>
  import('./minute/LossReplay.tsx').then((part) => part.LossReplay),
);
const Repairs = lazyComponent(() => import('./Repairs.tsx').then((part) => part.Repairs));
const RemedySearch = lazyComponent(() =>
  import('./RemedySearch.tsx').then((part) => part.RemedySearch),
);
const LoadRemedies = lazyComponent(() =>
  import('./LoadRemedies.tsx').then((part) => part.LoadRemedies),
);
const VersionAdvice = lazyComponent(() =>
  import('./VersionAdvice.tsx').then((part) => part.VersionAdvice),
);
const RolloutButtons = lazyComponent(() =>
  import('./RolloutButtons.tsx').then((part) => part.RolloutButtons),
);
const OperationButtons = lazyComponent(() =>
  import('./OperationButtons.tsx').then((part) => part.OperationButtons),
);
const UpcomingFault = lazyComponent(() =>
  import('./UpcomingFault.tsx').then((part) => part.UpcomingFault),
);
const ApplicationRow = lazyComponent(() =>
  import('./ApplicationRow.tsx').then((part) => part.ApplicationRow),
);
const PlotActions = onDemandComponent(() =>
  import('./PlotActions.tsx').then((part) => part.PlotActions),
);
const Warning = lazyComponent(() => import('./Warning.tsx').then((part) => part.Warning));
const LargeHeadline = lazyComponent(() =>
  import('./LargeHeadline.tsx').then((part) => part.LargeHeadline),
);
const SlowMotion = lazyComponent(() => import('./SlowMotion.tsx').then((part) => part.SlowMotion));
const SlowMotionWatch = lazyComponent(() =>
  import('./SlowMotion.tsx').then((part) => part.SlowMotionWatch),
);

/**
 * The status headline, which says what is happening and what to do next. It also indicates when the
 * user is drawing a partition or viewing the cluster from one node's point of view.
 */
export function HeadlineBar() {
  const t = useT();
  const isTouched = useMedia('(pointer: coarse)');
  const isDrawingPartition = useLayout((layout) => layout.isDrawingPartition);
  const seenBy = useSelection(({ seenBy }) => seenBy);
  const guide = useGuide();
  return (
    <section
      className={styles.line}
      aria-label={t('headline.label')}
      tabIndex={-1}
      data-testid="headline-bar"
      data-has-actions={useContext(ActionsSlot) === null || undefined}
    >
      {isDrawingPartition && (
        <HeadlineRow text={`${t('stage.drawHint')} ${isTouched ? '' : t('stage.drawEnd')}`.trim()}>
          <Action
            rank="main"
            label={t('headline.cancel')}
            onSelect={() => setDrawingPartition(false)}
          />
        </HeadlineRow>
      )}
      {!isDrawingPartition && seenBy !== ACTUAL_STATE && <Eyes node={seenBy} />}
      {!isDrawingPartition && seenBy === ACTUAL_STATE && (guide ?? <RunHeadline />)}
      {guide === null && <SlowMotionWatch />}
    </section>
  );
}

function RunHeadline() {
  const isStruck = useRun(isAtFault);
  if (useRun(isAtSharedOpening)) return <SharedOpening />;
  if (isStruck) return <FailedTestHeadline />;
  return (
    <BySize
      few={<HeadlineSentence />}
      cluster={
        <LargeHeadline>
          <HeadlineSentence />
        </LargeHeadline>
      }
    />
  );
}

/** Returns the headline of the running guide, or null. */
function useGuide(): ReactNode {
  const story = useScopedStore(guidedStore, ({ replay }) => replay);
  const isInMinute = useScopedStore(guidedStore, ({ lesson }) => lesson !== null);
  if (story !== null) return <LossReplay story={story} />;
  return isInMinute ? <FirstMinute /> : null;
}

function Eyes({ node }: { readonly node: number }) {
  const session = useSession();
  const t = useT();
  const name = useNameOf()(node);
  return (
    <HeadlineRow text={t('stage.seenBy', { name })}>
      <Action
        rank="main"
        label={t('inspector.lookNormally')}
        onSelect={() => showViewOf(session, ACTUAL_STATE)}
      />
    </HeadlineRow>
  );
}

/** These problems make no write fail, so no remedy may have been tested for them. */
const EARLY_WARNINGS: ReadonlySet<ActiveCause['stops']> = new Set([
  'replication',
  'agreement',
  'link',
  'busLink',
  'connection',
  'handover',
]);

function hasEarlyWarning({ lead, support }: PageHeadline): boolean {
  return [lead, support].some(
    (one) => one?.kind === 'cause' && EARLY_WARNINGS.has(one.cause.stops),
  );
}

function HeadlineSentence() {
  const session = useSession();
  const t = useT();
  const headline = useHeadline();
  const isSlow = useSlowMotion(({ segments }) => segments.length > 0);
  const intro = useIntro(headline);
  const isLeft = useLeftLesson();
  const isUpcoming = useRun((run) => upcomingFault(run) !== null);
  // The steps that form a cluster are the remedy for its missing slots.
  const isDiagnosed =
    useRun(({ diagnosis }) => diagnosis !== null) && headline.lead?.kind !== 'forming';
  const isInLesson = useLesson(isLessonOpen);
  const isOperating = useRun((run) => !run.isLive && listPendingOperations(run.summary).length > 0);
  const hasRisk = useRun(({ resilience }) => worstSingleFailure(resilience) !== null);
  const { offers, rollout, failover, versionWarnings } = headline;
  const [versionWarning] = versionWarnings;
  const hasLoad = headline.lead?.kind === 'load' || headline.support?.kind === 'load';
  const hasApplication = useRun(({ summary }) => summary?.application !== undefined);
  const Row = hasApplication ? ApplicationRow : HeadlineRow;
  const isWarned = hasRisk && intro !== null && !hasApplication;
  const hasRepairs = isDiagnosed || offers.some(({ action }) => isRepair(action));
  const plainOffers = offers.filter(({ action }) => action !== 'why' && !isRepair(action));
  const hasSteps = useLesson(layoutOf) === 'workbench';
  // The steps of a runbook or an exercise say what to do next, and often forbid a restart.
  const isPractice =
    useRun(({ setup }) => hasSteps || findPractice(setup?.scenario) !== undefined) &&
    !isOperating &&
    !rollout &&
    !isSlow;
  const isTestReplay = useRun((run) => replayedTestOf(run) !== null);
  const isQuietReplay = isTestReplay && (intro !== null || headline.lead === null);
  useAim(isWarned || isSlow || isPractice || isQuietReplay ? [] : plainOffers);
  if (isQuietReplay) return <FailedTestHeadline />;
  if (isWarned && !isPractice) return <Warning />;
  const text = headlineText(session, t, intro?.text);
  if (isPractice) return <Row {...text} />;
  if (isSlow)
    return (
      <Row {...text}>
        <SlowMotion />
        {rollout && <RolloutButtons rollout={rollout} />}
      </Row>
    );
  const notes = (
    <>
      {intro?.invites && !hasApplication && <Invitation />}
      {isTestReplay && <FailedTestReminder />}
      {isDiagnosed && <RemedySearch />}
      {isUpcoming && <UpcomingFault />}
    </>
  );
  return (
    <Row {...text} notes={notes}>
      {plainOffers.map((offer) => (
        <SuggestionButton key={`${offer.action}/${offer.node}`} offer={offer} />
      ))}
      {hasRepairs && <Repairs headline={headline} isDiagnosed={isDiagnosed} />}
      {hasLoad && !isInLesson && !isOperating && <LoadRemedies />}
      {plainOffers.length === 0 && <ContinueButton />}
      {rollout && <RolloutButtons rollout={rollout} />}
      {isOperating && !isInLesson && <OperationButtons />}
      {!rollout && !isOperating && failover?.outcome === 'won' && <Replays failover={failover} />}
      {!rollout && !isOperating && <HelpedOffer />}
      <LossOffer />
      <PlotOffer />
      {isTestReplay && <FailedTestActions />}
      {isLeft && <LearnOffer />}
      {!isOperating && <MinuteOffer headline={headline} />}
      {versionWarning && !isInLesson && <VersionAdvice warning={versionWarning} />}
      {!versionWarning && hasEarlyWarning(headline) && (
        <Action rank="extra" label={t('headline.advice')} onSelect={showTimelineDetails} />
      )}
    </Row>
  );
}

/** The player of a phone has no room for the status, which replays a lost write. */
function LossOffer() {
  const session = useSession();
  const t = useT();
  const count = useRun((run) => run.summary?.ledger.lost ?? 0);
  if (!useIsNarrow() || count === 0) return null;
  return (
    <Action
      rank="extra"
      label={t('headline.offerWhy', { count })}
      onSelect={() => startLossReplay(session)}
    />
  );
}

function PlotOffer() {
  return useCanPlot('any') && <PlotActions />;
}

/**
 * Whether the user has left a lesson. That is the case if the lesson's run is still open without
 * the lesson, or if the lesson is unfinished and another run is open.
 */
function useLeftLesson(): boolean {
  const isOfLesson = useRun((run) => run.setup?.scenario.startsWith('lesson-') === true);
  const isInLesson = useLesson(isLessonOpen);
  const isHalfWay = useLesson(
    ({ left }) => left !== null && left.state.at < left.state.lesson.steps.length - 1,
  );
  return !isInLesson && (isOfLesson || isHalfWay);
}

/** Delay before offering to continue, because a run pauses briefly when it is opened or stepped. */
const STILL_MS = 400;

/**
 * A Play button for a lesson, which has no player. It is shown while the run is paused, because
 * whatever the headline is describing cannot progress until playback resumes.
 */
function ContinueButton() {
  const session = useSession();
  const t = useT();
  const isStill = useRun(({ isLive, transport }) => !isLive && !transport.playing);
  const hasPlayer = useLesson(layoutOf) !== 'lesson';
  if (!useLasts(isStill, STILL_MS) || hasPlayer) return null;
  return (
    <Action
      rank="spare"
      label={t('topbar.play')}
      keys="Space"
      onSelect={() => togglePlaying(session)}
    />
  );
}

interface Intro {
  readonly text: string;
  /** Whether the second line invites the user to kill a master or to pick a question. */
  readonly invites?: boolean;
}

/** Returns the run's introduction, or null once something has happened. */
function useIntro({ isUntouched, lead }: PageHeadline): Intro | null {
  const t = useT();
  const isCluster = useRun(isClusterRun);
  const isWatched = useRun(({ summary }) => (summary?.sentinels.length ?? 0) > 0);
  const isSingle = useRun(({ summary }) => summary?.nodes.length === 1);
  const scenario = useRun((run) => run.setup?.scenario ?? '');
  const isLive = useRun((run) => run.isLive);
  const server = useRun(serverOfRun);
  const isScripted = useRun((run) => upcomingFault(run) !== null);
  const hasMore = useRun((run) => faultsApplied(run).hasMore);
  const isInService = !useRun(isOutOfService);
  if (!isInService || !isUntouched || (lead !== null && lead.kind !== 'starting')) return null;
  if (findPractice(scenario)) return { text: t('headline.introPractice') };
  if (isLive) return { text: t('headline.introLive') };
  const cluster =
    server === DEFAULT_SERVER
      ? t('headline.intro')
      : t('headline.introOn', { server: SERVER_LABELS[server] });
  const plain = isSingle ? 'headline.introSingle' : 'headline.introAlone';
  const alone = isWatched ? 'headline.introWatched' : plain;
  if (!isScripted && hasMore) return { text: t('headline.introCommands') };
  if (!isScripted) return { text: isCluster ? cluster : t(alone), invites: isCluster || !isSingle };
  // A scenario announces its fault, which a new branch of the run no longer has.
  return { text: translateCode(`headline.intro_${scenario}`, {}, t('headline.introRecorded')) };
}
