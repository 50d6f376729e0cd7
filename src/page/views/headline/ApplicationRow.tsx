import { shorten } from '../../../model/base/shorten.ts';
import { useT, type T } from '../shared/language/useT.ts';
import type { ApplicationSummary } from '../../../model/protocol/Application.ts';
import {
  describeFailure,
  describeProgramError,
  describeVerdict,
  describeViolation,
  describeViolationCause,
  describeWithdrawn,
} from '../../../text/sentences/application/applicationWords.ts';
import { joinSentences } from '../../../text/sentences/joinSentences.ts';
import { editorHeadlineStore } from '../../store/application/editorHeadline.ts';
import { useWithdrawn } from '../../store/application/useWithdrawn.ts';
import { replayViolation, useViolation } from '../../store/application/violations.ts';
import { EMBEDDING } from '../../store/embedding.ts';
import { showWorkbench } from '../../store/layout.ts';
import { isLessonOpen, useLesson } from '../../store/lesson/lesson.ts';
import { useNameOf } from '../../store/nodeNames.ts';
import { useSlowMotion } from '../../store/time/slowMotion.ts';
import { Action } from './Action.ts';
import { HeadlineRow, type HeadlineRowProps } from './HeadlineRow.tsx';
import { upcomingFault, useHeadline } from './useHeadline.ts';
import { useRun, useScopedStore, useSession } from '../../store/session/context.ts';

/** A longer message would push the picture off a phone's screen. */
const MESSAGE_CHARS_MAX = 120;

/**
 * The headline of a run with an application. A violation or the program's failure leads, and the usual
 * sentences follow only during an outage or a split brain.
 */
export function ApplicationRow({ notes, children, ...usual }: HeadlineRowProps) {
  const session = useSession();
  const t = useT();
  const nameOf = useNameOf();
  const { violation, isReplayed } = useViolation();
  const { lead: statement, support } = useHeadline();
  const kind = statement?.kind;
  const isUrgent = kind === 'outage' || kind === 'splitBrain';
  const isSlow = useSlowMotion(({ segments }) => segments.length > 0);
  const canEdit = !useLesson(isLessonOpen) && EMBEDDING === null;
  // A fault after the final check would test nothing, so the headline suggests none.
  const isFinished = useRun(({ summary }) => summary?.application?.phase === 'finished');
  const failure = useFailure();
  const found =
    violation && !isReplayed
      ? [
          describeViolation(t, { message: shorten(violation.message, MESSAGE_CHARS_MAX) }),
          describeViolationCause(t, violation.cause, nameOf),
        ]
      : [];
  const editorState = useScopedStore(editorHeadlineStore);
  const isCurrent = editorState === null;
  const ending = useRun(({ summary }) =>
    summary?.application?.finish ? describeResult(t, summary.application) : undefined,
  );
  // A passed check says more than an introduction, or than the news that all nodes are up.
  const hasPassed = useRun(
    (run) => hasPassedSoFar(run.summary?.application) && !upcomingFault(run),
  );
  const isGeneric = kind === undefined || (kind === 'allUp' && support === null);
  const passed = hasPassed && isGeneric ? t('application.unbrokenSoFar') : undefined;
  const [lead = ending ?? passed, ...details] = isCurrent
    ? [...found, ...failure]
    : [t(`program.${editorState}`)];
  const withDetails = (text: string): string =>
    joinSentences([...details, isUrgent ? t('requests.now', { text }) : '']);
  const { text, running } = usual;
  const words =
    lead === undefined
      ? usual
      : {
          lead,
          text: withDetails(text),
          ...(isUrgent &&
            running && {
              running: { stage: lead + running.stage, read: () => withDetails(running.read()) },
            }),
        };
  return (
    <HeadlineRow
      {...words}
      notes={
        <>
          {notes} {(lead === undefined || lead === passed) && <Verdict />}
        </>
      }
    >
      {isCurrent && violation && !isSlow && (
        <Action
          rank={isUrgent ? 'extra' : 'main'}
          look="strong"
          label={t('requests.replay')}
          onSelect={() => void replayViolation(session, violation)}
        />
      )}
      {isCurrent && failure.length > 0 && canEdit && (
        <Action
          rank={isUrgent ? 'extra' : 'main'}
          label={t('program.edit')}
          onSelect={() => showWorkbench(session, 'application')}
        />
      )}
      {(!isFinished || isUrgent || isSlow) && children}
    </HeadlineRow>
  );
}

/** Returns the sentences about a mistake in the program: an error, or a violation that was withdrawn. */
function useFailure(): readonly string[] {
  const t = useT();
  const withdrawn = useWithdrawn();
  const error = useRun(({ summary }) => summary?.application?.error ?? null);
  const phase = useRun(({ summary }) => summary?.application?.phase ?? 'setup');
  const hasFailed = useRun(({ summary }) => summary?.application?.verdict === 'failed');
  if (error && (phase === 'stopped' || hasFailed || error.isUnhandled))
    return [
      describeFailure(t, { phase, error }),
      describeProgramError(t, { ...error, text: shorten(error.text, MESSAGE_CHARS_MAX) }),
    ];
  if (withdrawn === undefined) return [];
  return [
    t('requests.withdrawn'),
    describeWithdrawn(t, { message: shorten(withdrawn.message, MESSAGE_CHARS_MAX) }),
  ];
}

function hasPassedSoFar(application: ApplicationSummary | undefined): boolean {
  const { verdict, checked = 0, error, unmatchedFaults = [] } = application ?? {};
  return verdict === 'unbroken' && checked > 0 && !error && unmatchedFaults.length === 0;
}

function describeResult(t: T, application: ApplicationSummary): string {
  const isIncomplete =
    application.error && application.phase !== 'finishing' && !application.finish?.unknown;
  return isIncomplete ? t('application.ownErrors') : describeVerdict(t, application);
}

function Verdict() {
  const t = useT();
  const text = useRun(
    ({ summary }) => summary?.application && describeResult(t, summary.application),
  );
  return <span>{text}</span>;
}
