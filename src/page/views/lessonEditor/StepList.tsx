import { Redo2, Undo2 } from 'lucide-react';
import { useEffect, useRef } from 'react';
import { deleteStep, isMovable } from '../../../content/lessons/editing/editSteps.ts';
import { branchIndexOf, type Outline } from '../../../content/lessons/editing/Outline.ts';
import { formatClock } from '../../../model/base/formatTime.ts';
import { momentLabel } from '../../../text/sentences/moments/momentLabel.ts';
import { openEditorDialog, useEditor } from '../../store/lessonEditor/editor.ts';
import {
  addStepHere,
  applyEdit,
  moveStepTo,
  selectStep,
  undoLessonEdit,
} from '../../store/lessonEditor/edits.ts';
import { momentsStore } from '../../store/time/moments.ts';
import { isPast, toNow } from '../../store/time/toNow.ts';
import { Button } from '../../ui/Button.tsx';
import { DropItem, DropMenu } from '../../ui/DropMenu.tsx';
import { IconButton } from '../../ui/IconButton.tsx';
import { Kbd } from '../../ui/Kbd.tsx';
import { isNarrowNow } from '../../ui/useMedia.ts';
import { useLanguage } from '../shared/labels/useLocalized.ts';
import { useT } from '../shared/language/useT.ts';
import { describeStep } from './describeStep.ts';
import { ProblemNote } from './ProblemNote.tsx';
import { useRun, useScopedStore, useSession, useWorkspace } from '../../store/session/context.ts';
import styles from './StepList.module.css';

interface OutlineProps {
  readonly outline: Outline;
}

/** The side panel of the editor. */
export function StepList({ outline }: OutlineProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const { steps, branches, challenge } = outline.lesson;
  const hasDialog = useEditor(({ dialog }) => dialog !== null);
  const isRewound = useRun(isPast);
  return (
    <section className={styles.panel} aria-label={t('lessonEditor.steps')} data-steps>
      <Head canAdd={challenge === undefined} />
      {!hasDialog && <ProblemNote />}
      <ol className={styles.list}>
        {[...steps.keys()].map((at) => (
          <StepItem key={at} outline={outline} at={at} />
        ))}
        {branches && <li className={styles.hint}>{t('lessonEditor.hint')}</li>}
      </ol>
      {branches && (
        <div className={styles.foot}>
          <Button disabled={!isRewound} onClick={() => toNow(session)}>
            {t('lessonEditor.toEnd')}
          </Button>
          <Button onClick={() => openEditorDialog(workspace, 'again')}>
            {t('lessonEditor.again')}
          </Button>
        </div>
      )}
    </section>
  );
}

function Head({ canAdd }: { readonly canAdd: boolean }) {
  const workspace = useWorkspace();
  const t = useT();
  const canUndo = useEditor(({ history }) => Boolean(history?.past.length));
  const canRedo = useEditor(({ history }) => Boolean(history?.future.length));
  const isAtStep = useEditor((editor) => editor.isAtStep);
  return (
    <div className={styles.head}>
      <h2>{t('lessonEditor.steps')}</h2>
      <IconButton
        label={t('lessonEditor.undo')}
        icon={<Undo2 size={16} />}
        whyNot={canUndo ? null : t('lessonEditor.nothingToUndo')}
        onClick={() => void undoLessonEdit(workspace, false)}
      />
      <IconButton
        label={t('lessonEditor.redo')}
        icon={<Redo2 size={16} />}
        whyNot={canRedo ? null : t('lessonEditor.nothingToRedo')}
        onClick={() => void undoLessonEdit(workspace, true)}
      />
      {canAdd && (
        <Button
          look={isAtStep ? 'plain' : 'strong'}
          aria-keyshortcuts="N"
          onClick={() => void addStepHere(workspace)}
        >
          {t('lessonEditor.add')}
          <span aria-hidden>
            <Kbd keys="N" />
          </span>
        </Button>
      )}
    </div>
  );
}

function StepItem({ outline, at }: OutlineProps & { readonly at: number }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const item = useRef<HTMLLIElement>(null);
  const { heading, isWritten, details } = describeStep(session, outline, at, useLanguage(), t);
  const { steps } = outline.lesson;
  const isSelected = at === outline.at;
  const branch = branchIndexOf(steps[at]);
  useEffect(() => {
    if (!isSelected) return;
    // On a phone, the list scrolls with the picture, which must stay in view.
    if (!isNarrowNow()) item.current?.scrollIntoView({ block: 'nearest' });
    // The focused button may have been removed with its step.
    if (document.activeElement === document.body)
      item.current?.querySelector('button')?.focus({ preventScroll: true });
  }, [isSelected, steps.length]);
  return (
    <li ref={item} className={styles.step} data-selected={isSelected || undefined}>
      {at > 0 && branch !== branchIndexOf(steps[at - 1]) && (
        <small className={styles.branch}>{t('lessonEditor.branch', { branch: branch + 1 })}</small>
      )}
      <button
        type="button"
        className={styles.select}
        aria-current={isSelected ? 'step' : undefined}
        onClick={() => void selectStep(workspace, at)}
      >
        <span className={styles.number}>{at + 1}</span>{' '}
        <span className={styles.heading} data-written={isWritten || undefined}>
          {heading}
        </span>{' '}
        <small>{details}</small>
      </button>
      {isSelected && outline.lesson.challenge === undefined && <StepActions outline={outline} />}
    </li>
  );
}

function StepActions({ outline }: OutlineProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { prediction, stopsAt } = outline.lesson.steps[outline.at] ?? {};
  return (
    <div className={styles.actions}>
      {stopsAt === undefined && (
        <Button look="quiet" onClick={() => openEditorDialog(workspace, 'question')}>
          {t(prediction ? 'lessonEditor.editQuestion' : 'lessonEditor.ask')}
        </Button>
      )}
      {isMovable(outline) && (
        <DropMenu look="quiet" trigger={t('lessonEditor.move')}>
          <MomentItems />
        </DropMenu>
      )}
      <Button look="quiet" onClick={() => void applyEdit(workspace, deleteStep)}>
        {t('lessonEditor.delete')}
      </Button>
    </div>
  );
}

function MomentItems() {
  const workspace = useWorkspace();
  const t = useT();
  const moments = useScopedStore(momentsStore, (state) => state.moments);
  const isAtStep = useEditor((editor) => editor.isAtStep);
  return (
    <>
      {!isAtStep && (
        <DropItem onSelect={() => void moveStepTo(workspace)}>
          {t('lessonEditor.moveHere')}
        </DropItem>
      )}
      {moments.map((moment) => (
        <DropItem
          key={`${moment.keyKind ?? moment.kind}/${moment.subject}/${moment.nth}`}
          note={formatClock(moment.atUs, 100_000)}
          onSelect={() => void moveStepTo(workspace, moment)}
        >
          {momentLabel(moment, t)}
        </DropItem>
      ))}
    </>
  );
}
