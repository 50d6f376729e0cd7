import { useEffect, type ReactNode } from 'react';
import {
  chooseView,
  viewOf,
  type StepPicture,
} from '../../../content/lessons/editing/editPicture.ts';
import { editCaption } from '../../../content/lessons/editing/editText.ts';
import type { Outline } from '../../../content/lessons/editing/Outline.ts';
import { formatClock } from '../../../model/base/formatTime.ts';
import { branchOf } from '../../../model/formats/lessons/recordedBranches.ts';
import { SUGGESTED_TEXT } from '../../../model/formats/lessons/placeholders.ts';
import { shownAt } from '../../../model/formats/lessons/stepParts.ts';
import { momentCaption } from '../../../text/sentences/moments/momentCaption.ts';
import { useEditor } from '../../store/lessonEditor/editor.ts';
import { edit, selectStep } from '../../store/lessonEditor/edits.ts';
import { meshTabOf } from '../../store/meshTab.ts';
import { isClusterRun } from '../../store/run.ts';
import { Button } from '../../ui/Button.tsx';
import { Segmented } from '../../ui/Segmented.tsx';
import { useLanguage } from '../shared/labels/useLocalized.ts';
import { useT, type T } from '../shared/language/useT.ts';
import { useIsLargeCluster } from '../shared/largeCluster/useIsLargeCluster.ts';
import { HighlightMenu, highlightClicks } from './HighlightMenu.tsx';
import { useRun, useSession, useWorkspace } from '../../store/session/context.ts';
import styles from './StepHead.module.css';

interface StepHeadProps {
  readonly outline: Outline;
  /** The page's headline, which takes the place of the caption while the author is away from the step. */
  readonly headline: ReactNode;
}

/** The view and the caption of the selected step, above the picture. */
export function StepHead({ outline, headline }: StepHeadProps) {
  const session = useSession();
  const t = useT();
  const isAtStep = useEditor((editor) => editor.isAtStep);
  useEffect(() => (isAtStep ? highlightClicks(session) : undefined), [session, isAtStep]);
  if (!isAtStep)
    return (
      <div className={styles.away}>
        <Away outline={outline} />
        {headline}
      </div>
    );
  return (
    <div className={styles.head}>
      <div className={styles.row}>
        <Views outline={outline} />
        <HighlightMenu highlights={outline.lesson.steps[outline.at]?.highlights ?? []} />
        <small className={styles.hint}>{t('lessonEditor.highlightHint')}</small>
      </div>
      <Caption key={outline.at} outline={outline} />
    </div>
  );
}

function Away({ outline: { at, timings } }: Pick<StepHeadProps, 'outline'>) {
  const workspace = useWorkspace();
  const t = useT();
  const time = useRun(({ transport }) => formatClock(transport.nowUs, 100_000));
  const step = at + 1;
  if (timings[at]?.atUs === null)
    return <p className={styles.row}>{t('lessonEditor.unreached', { step })}</p>;
  return (
    <div className={styles.row}>
      <span className={styles.note}>{t('lessonEditor.away', { time })}</span>
      <Button look="quiet" onClick={() => void selectStep(workspace, at)}>
        {t('lessonEditor.backToStep', { step })}
      </Button>
    </div>
  );
}

export function viewName(view: StepPicture, t: T, meshTab: ReturnType<typeof meshTabOf>): string {
  if (view === 'overview') return t('overview.tab');
  return view === 'mesh' ? t(`${meshTab ?? 'gossip'}.tab`) : t(`lessonEditor.view_${view}`);
}

function Views({ outline: { lesson, at } }: Pick<StepHeadProps, 'outline'>) {
  const workspace = useWorkspace();
  const t = useT();
  const meshTab = useRun((run) => meshTabOf(workspace, run));
  const isCluster = useRun(isClusterRun);
  const hasReplica = useRun(({ summary }) => summary?.shards.some(({ nodes }) => nodes.length > 1));
  const current = viewOf(shownAt(lesson, at));
  // A large cluster has only one picture.
  if (useIsLargeCluster()) return null;
  const applies = {
    overview: true,
    mesh: meshTab !== null,
    backlog: hasReplica,
    migration: isCluster,
  };
  const views = (Object.keys(applies) as StepPicture[]).filter(
    (one) => applies[one] || one === current,
  );
  const label = t('lessonEditor.shows', { step: at + 1 });
  return (
    <>
      <span className={styles.label} aria-hidden>
        {label}
      </span>
      <Segmented
        label={label}
        options={views}
        value={current}
        nameOf={(view) => viewName(view, t, meshTab)}
        onChange={(view) => edit(workspace, (outline) => chooseView(outline, view))}
      />
    </>
  );
}

function Caption({ outline: { lesson, timings, at } }: Pick<StepHeadProps, 'outline'>) {
  const workspace = useWorkspace();
  const t = useT();
  const language = useLanguage();
  const setup = useRun((run) => run.setup);
  const summary = useRun((run) => run.summary);
  const isWorking = useEditor(({ working }) => working > 0);
  const text = lesson.steps[at]?.text[language] ?? '';
  const moment = timings[at]?.moment;
  const { branch, moment: key } = lesson.steps[at] ?? {};
  const ofStep = { inputs: branchOf(lesson, branch)?.inputs, offsetUs: key?.offsetUs };
  const suggestion =
    moment && setup && summary && momentCaption(moment, { setup, summary, ...ofStep }, t);
  const value = text === SUGGESTED_TEXT[language] ? '' : text;
  const placeholder = isWorking ? '' : suggestion || t('lessonEditor.captionHint');
  return (
    <div className={styles.caption} data-text={`${value || placeholder} `}>
      <textarea
        aria-label={t('lessonEditor.caption', { step: at + 1 })}
        rows={1}
        maxLength={1_000}
        {...{ value, placeholder }}
        onChange={({ target }) =>
          edit(
            workspace,
            (one) => editCaption(one, language, target.value.replaceAll('\n', ' ')),
            'caption',
          )
        }
        onKeyDown={(event) => {
          const { key, nativeEvent } = event;
          if ((key !== 'Enter' && key !== 'Escape') || nativeEvent.isComposing) return;
          event.preventDefault();
          document.querySelector<HTMLElement>('[data-steps] [aria-current]')?.focus();
        }}
      />
    </div>
  );
}
