import { useMemo, useState } from 'react';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { useT } from '../../shared/language/useT.ts';
import { planExperiment, isAnswered } from '../../../../analysis/runs/experiments/Experiment.ts';
import {
  runCount,
  SEED_MAX,
  SEEDS_MAX,
  type Question,
} from '../../../../model/formats/questions/Question.ts';
import { isSameDeployment } from '../../../../model/formats/questions/questionFile.ts';
import {
  listTopics,
  type QuestionTopic,
} from '../../../../analysis/runs/experiments/builtInQuestions.ts';
import { SEARCH_SEEDS } from '../../../../analysis/runs/experiments/WorstSearch.ts';
import {
  chooseSeeds,
  chooseTopic,
  showDetails,
  takeDeployment,
} from '../../../store/manyRuns/manyRuns.ts';
import { playQuestion, stopPlaying } from '../../../store/manyRuns/playQuestion.ts';
import { useManyRuns } from '../../../store/manyRuns/manyRunsStore.ts';
import { Button } from '../../../ui/Button.tsx';
import { useMedia } from '../../../ui/useMedia.ts';
import { CaseFields, SearchFields } from './CaseFields.tsx';
import { ChoiceFields } from './ChoiceFields.tsx';
import { FactorFields } from './FactorFields.tsx';
import { PlotFields } from './PlotFields.tsx';
import { RequirementFields } from './RequirementFields.tsx';
import { NumberInput, Part, type FieldsProps } from './fields.tsx';
import styles from './Runs.module.css';
import { describeProgress } from '../../../../text/sentences/manyRuns/describeProgress.ts';
import { describeError } from './describeRun.ts';
import { SiteFields } from './SiteFields.tsx';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';
import { openGallery } from '../../../store/places.ts';

/** The form that defines an experiment. On a phone, it is collapsed above the results. */
export function QuestionForm({ question }: FieldsProps) {
  const t = useT();
  const isNarrow = useMedia('(max-width: 900px)');
  const isDetailed = useManyRuns((state) => state.isDetailed);
  const [isUnfolded, setUnfolded] = useState(false);
  const isShown = !isNarrow || isUnfolded;
  return (
    <section className={styles.left} aria-label={t('runs.question')} data-detailed={isDetailed}>
      <div className={styles.fields}>
        <button type="button" className={styles.further} data-back onClick={openGallery}>
          {t('runs.allExperiments')}
        </button>
        {isNarrow && (
          <Button aria-expanded={isUnfolded} onClick={() => setUnfolded(!isUnfolded)}>
            {t('runs.edit')}
          </Button>
        )}
        {isShown && !isDetailed && <PlotFields question={question} />}
        {isShown && (
          <button
            type="button"
            className={styles.further}
            data-back={isDetailed || undefined}
            onClick={() => showDetails(!isDetailed)}
          >
            {t(isDetailed ? 'runs.fewerFields' : 'runs.moreFields')}
          </button>
        )}
        {isShown && <OpenDeployment question={question} />}
        {isShown && isDetailed && <DetailedFields question={question} />}
      </div>
      <RunButton question={question} />
    </section>
  );
}

function DetailedFields({ question }: FieldsProps) {
  const t = useT();
  return (
    <>
      <TopicField question={question} />
      <CaseFields question={question} />
      <Part title={t('runs.decided')}>
        <FactorFields question={question} />
        <ChoiceFields question={question} />
      </Part>
      <RequirementFields question={question} />
      <SeedFields question={question} />
      <div className={styles.part}>
        <SiteFields question={question} />
        <SearchFields question={question} />
      </div>
    </>
  );
}

/** Offers the open run's deployment, if the question is about another one. */
function OpenDeployment({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const setup = useRun((run) => run.setup);
  const visitId = useRun((run) => run.visitId);
  const isOwnRun = useManyRuns(({ openedVisit }) => openedVisit !== visitId);
  const isPlotted = useManyRuns(({ plottedVisit }) => plottedVisit === visitId);
  if (setup === null || !isOwnRun || isPlotted || isSameDeployment(setup, question.setup))
    return null;
  return (
    <button type="button" className={styles.add} onClick={() => takeDeployment(workspace, setup)}>
      {t('runs.takeOpenRun')}
    </button>
  );
}

function TopicField({ question }: FieldsProps) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const topic = useManyRuns((state) => state.topic);
  const isUntouched = useManyRuns((state) => state.isUntouched);
  const hasActions = useRun(() => session.inputs.length > 0);
  return (
    <div className={styles.editor}>
      <select
        aria-label={t('runs.question')}
        className={styles.topic}
        value={isUntouched ? (topic ?? '') : ''}
        onChange={(event) => chooseTopic(workspace, event.target.value as QuestionTopic)}
      >
        {(!isUntouched || topic === null) && (
          <option value="">
            {topic === null
              ? t('runs.ownQuestion')
              : t('runs.changedTopic', { topic: t(`runs.topic_${topic}`) })}
          </option>
        )}
        {listTopics(question.setup).map((one) => (
          <option key={one} value={one}>
            {t(`runs.topic_${one}`)}
          </option>
        ))}
      </select>
      {hasActions && (
        <Button onClick={() => chooseTopic(workspace, 'incident')}>{t('runs.fromRun')}</Button>
      )}
    </div>
  );
}

function SeedFields({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const setSeeds = (seeds: number): void => chooseSeeds(workspace, { seeds });
  return (
    <Part title={t('runs.often')}>
      <div className={styles.line}>
        <NumberInput
          label={t('runs.seeds')}
          value={question.seeds}
          min={1}
          max={SEEDS_MAX}
          onChange={setSeeds}
        />
        <NumberInput
          label={t('runs.firstSeed')}
          value={question.firstSeed}
          min={0}
          max={SEED_MAX}
          onChange={(firstSeed) => chooseSeeds(workspace, { firstSeed })}
        />
      </div>
      {question.worst > 0 && (
        <p className={styles.quiet}>{t('runs.searchSeeds', { seeds: SEARCH_SEEDS })}</p>
      )}
    </Part>
  );
}

function RunButton({ question }: FieldsProps) {
  const workspace = useWorkspace();
  const t = useT();
  const { experiment, isPlaying, msPerRun, error, isDetailed } = useManyRuns((state) => state);
  const refusal = useMemo(() => refusalOf(question), [question]);
  const runs = runCount(question);
  const isAsked = experiment?.many.question === question;
  const isOver = isAsked && isAnswered(experiment);
  const problem = refusal ?? error;
  const isEmpty = runs === 0 && question.worst === 0;
  const whyNot = refusal
    ? describeError(refusal, question)
    : isEmpty
      ? t('runs.nothingHappens')
      : null;
  const begin =
    runs === 0 ? t('runs.runSearch') : t('runs.run', { count: runs, runs: formatInteger(runs) });
  const all = experiment === null ? 0 : runCount(experiment.many.question);
  const done = experiment?.many.done ?? 0;
  if (isOver && !isDetailed && problem === null) return null;
  return (
    <div className={styles.go}>
      {(problem ?? whyNot) !== null && (
        <p role="alert" className={styles.wrong}>
          {problem ? describeError(problem, question) : whyNot}
        </p>
      )}
      {isPlaying && isAsked ? (
        <Button onClick={() => stopPlaying(workspace)}>{t('runs.stop')}</Button>
      ) : (
        <Button
          look="strong"
          whyNot={isOver ? t('runs.answered') : whyNot}
          onClick={() => void playQuestion(workspace)}
        >
          {isOver ? t('runs.answered') : isAsked && error === null ? t('runs.resume') : begin}
        </Button>
      )}
      {isPlaying && !isAsked && (
        <Button onClick={() => stopPlaying(workspace)}>{t('runs.stop')}</Button>
      )}
      {(isPlaying || done < all) && (
        <progress
          aria-label={t('runs.progress')}
          max={all || 1}
          {...(done < all && { value: experiment?.many.progress })}
        />
      )}
      {experiment !== null && done < all && isDetailed && (
        <p className={styles.quiet}>{describeProgress(t, experiment.many, all, msPerRun)}</p>
      )}
    </div>
  );
}

function refusalOf(question: Question) {
  const read = planExperiment(question);
  return read.ok ? null : read.error;
}
