import { useEffect, useLayoutEffect, useRef, type RefObject } from 'react';
import { chooseRunFile } from '../../../files/openJson.ts';
import { addressOfForm, linkOfQuestion, saveQuestionFile } from '../../../files/sharedQuestions.ts';
import { useT } from '../../shared/language/useT.ts';
import { plotAsSvg } from '../../../../text/plot/plotAsSvg.ts';
import type { Ink } from '../../../../text/plot/inks.ts';
import { DropItem, DropMenu, DropRule } from '../../../ui/DropMenu.tsx';
import { palette, type ColourName } from '../../../ui/palette.ts';
import type { Question } from '../../../../model/formats/questions/Question.ts';
import { experimentRows } from '../../../../analysis/runs/experiments/runRows.ts';
import { isGalleryOpen, leaveDialog, setDialogLink, useLayout } from '../../../store/layout.ts';
import { keepPoolWarm } from '../../../store/manyRuns/experimentPool.ts';
import { prepareQuestion } from '../../../store/manyRuns/manyRuns.ts';
import { useManyRuns } from '../../../store/manyRuns/manyRunsStore.ts';
import { Button } from '../../../ui/Button.tsx';
import { WholePage } from '../../shared/controls/WholePage.tsx';
import { SaveItems } from '../../shared/chart/SaveChart.tsx';
import { Gallery } from './Gallery.tsx';
import { Answer } from './Answer.tsx';
import { QuestionForm } from './QuestionForm.tsx';
import styles from './Runs.module.css';
import {
  captionOf,
  describeDeployment,
} from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { QUESTION_RULE } from '../../../store/maskingRules.ts';
import { useExport } from '../../shared/passwords/useExport.tsx';
import { copyLink } from '../../../store/clipboard.ts';
import { useHasTopBar } from '../../shared/runData/useHasTopBar.ts';
import { usePausedRun } from '../../shared/runData/usePausedRun.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import { noteExperimentView } from '../../../store/places.ts';

/** Browsers limit how often the address can change, so it is not updated while the user types. */
const QUIET_MS = 400;

/** The "Many runs" page: the gallery, or one experiment's definition on the left and its results on the right. */
export function RunsPage() {
  const workspace = useWorkspace();
  const isGallery = useLayout(isGalleryOpen);
  const isOpen = useLayout((layout) => layout.dialog === 'runs');
  const question = useManyRuns((state) => state.question);
  useLayoutEffect(() => {
    if (isOpen) noteExperimentView(isGallery);
    if (isOpen && !isGallery) void prepareQuestion(workspace);
  }, [workspace, isOpen, isGallery]);
  if (!isOpen || (question === null && !isGallery)) return null;
  return <OpenPage question={isGallery ? null : question} />;
}

/** @param question null for the gallery */
function OpenPage({ question }: { readonly question: Question | null }) {
  const workspace = useWorkspace();
  const t = useT();
  const answer = useRef<HTMLDivElement>(null);
  const hasTopBar = useHasTopBar();
  usePausedRun();
  useEffect(() => keepPoolWarm(workspace), [workspace]);
  const bar = question && <Bar question={question} answer={answer} />;
  return (
    <WholePage title={t('runs.title')} onClose={leaveDialog} bar={bar} isBelowTopBar={hasTopBar}>
      {question ? <OpenQuestion question={question} answer={answer} /> : <Gallery />}
    </WholePage>
  );
}

interface PartProps {
  readonly question: Question;
  readonly answer: RefObject<HTMLDivElement | null>;
}

function Bar({ question, answer }: PartProps) {
  const t = useT();
  const copying = useExport(QUESTION_RULE, t('runs.copyLink'), (shared) =>
    copyLink(linkOfQuestion(shared), t('runs.linkTooLong')),
  );
  const saving = useExport(QUESTION_RULE, t('runs.saveFile'), saveQuestionFile);
  return (
    <>
      <span className={styles.deployment}>{describeDeployment(t, question)}</span>
      <Button data-shares-page onClick={() => copying.start(question)}>
        {t('runs.copyLink')}
      </Button>
      <ExportMenu question={question} answer={answer} onSave={saving.start} />
      {copying.dialog}
      {saving.dialog}
    </>
  );
}

function OpenQuestion({ question, answer }: PartProps) {
  const t = useT();
  const experiment = useManyRuns((state) => state.experiment);
  useAddress(question, experiment?.many.question === question);
  return (
    <div className={styles.both}>
      <QuestionForm question={question} />
      <section className={styles.right} aria-label={t('runs.answer')}>
        <div ref={answer}>
          {experiment === null ? <Introduction /> : <Answer experiment={experiment} />}
        </div>
      </section>
    </div>
  );
}

/** Keeps the experiment's link in the address bar. */
function useAddress(question: Question, isStarted: boolean): void {
  const hasLink = useLayout((layout) => layout.dialogLink !== null);
  useEffect(() => {
    const write = (): void => setDialogLink('runs', addressOfForm(question, isStarted), question);
    const timer = setTimeout(write, isStarted || !hasLink ? 0 : QUIET_MS);
    return () => clearTimeout(timer);
  }, [question, isStarted, hasLink]);
}

function Introduction() {
  const t = useT();
  const topic = useManyRuns((state) => (state.isUntouched ? state.topic : null));
  return (
    <p className={styles.introduction}>
      {t('runs.intro')} {topic !== null && t(`runs.about_${topic}`)}
    </p>
  );
}

interface ExportMenuProps extends PartProps {
  readonly onSave: (question: Question) => void;
}

function ExportMenu({ question, answer, onSave }: ExportMenuProps) {
  const workspace = useWorkspace();
  const t = useT();
  const experiment = useManyRuns((state) => state.experiment);
  const isPlaying = useManyRuns((state) => state.isPlaying);
  const asked = experiment?.many.question ?? question;
  const hasPlot = asked.cases.length > 0;
  return (
    <DropMenu look="plain" trigger={t('runs.export')} hasChevron>
      {experiment && (
        <>
          <SaveItems
            name="many-runs"
            title={t('runs.answer')}
            chart={answer}
            rows={() => experimentRows(experiment)}
            caption={captionOf(t, asked)}
            draw={
              hasPlot
                ? (fonts) => plotAsSvg(t, experiment, { isPlaying, fonts, colourOf: colourOfInk })
                : undefined
            }
          />
          <DropRule />
        </>
      )}
      <DropItem onSelect={() => onSave(question)}>{t('runs.saveFile')}</DropItem>
      <DropItem onSelect={() => chooseRunFile(workspace)}>{t('runs.openFile')}</DropItem>
    </DropMenu>
  );
}

function colourOfInk(ink: Ink): string {
  const { colour, shard } = palette();
  return shard[Number(ink.replace('shard-', ''))] ?? colour[ink as ColourName];
}
