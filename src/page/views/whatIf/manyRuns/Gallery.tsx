import { Plus } from 'lucide-react';
import { useEffect, useState } from 'react';
import {
  GALLERY_NAMES,
  galleryQuestion,
  type GalleryName,
} from '../../../../analysis/runs/experiments/gallery/galleryQuestions.ts';
import { loadGalleryRuns } from '../../../../analysis/runs/experiments/gallery/storedRuns.ts';
import type { ManyRuns } from '../../../../analysis/runs/experiments/ManyRuns.ts';
import { layoutThumbnail } from '../../../../text/plot/layoutThumbnail.ts';
import { describePlot, listSweeps, readPlot } from '../../../../text/plot/readPlot.ts';
import {
  describeCase,
  describeDeployment,
} from '../../../../text/sentences/manyRuns/describeQuestion.ts';
import { capitalized } from '../../../../text/sentences/manyRuns/describeSettings.ts';
import { openQuestion, startExperiment } from '../../../store/manyRuns/manyRuns.ts';
import { listOwnExperiments, removeOwnExperiment } from '../../../store/manyRuns/ownExperiments.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import { useWorkRevision } from '../../../store/work/workStatus.ts';
import { Button } from '../../../ui/Button.tsx';
import { useT } from '../../shared/language/useT.ts';
import { Remove } from './fields.tsx';
import styles from './Gallery.module.css';
import { Shapes } from './Shapes.tsx';
import { openDialog } from '../../../store/layout.ts';
import { useManyRuns } from '../../../store/manyRuns/manyRunsStore.ts';

const THUMBNAIL = { width: 280, height: 124 };

/** The first view of Experiment: finished experiments with their plots, and the user's own. */
export function Gallery() {
  const t = useT();
  const hasExperiment = useManyRuns(({ experiment }) => experiment !== null);
  return (
    <div className={styles.gallery}>
      <div className={styles.head}>
        <h3>{t('runs.galleryTitle')}</h3>
        {hasExperiment && (
          <Button onClick={() => openDialog('runs')}>{t('runs.lastExperiment')}</Button>
        )}
        <Button look="strong" onClick={startExperiment}>
          <Plus size={16} aria-hidden />
          {t('runs.newExperiment')}
        </Button>
      </div>
      <ul className={styles.cards}>
        {GALLERY_NAMES.map((name) => (
          <li key={name}>
            <Card name={name} />
          </li>
        ))}
      </ul>
      <OwnExperiments />
    </div>
  );
}

function Card({ name }: { readonly name: GalleryName }) {
  const workspace = useWorkspace();
  const t = useT();
  const [question] = useState(() => galleryQuestion(name));
  const [many, setMany] = useState<ManyRuns | null>(null);
  // Without its stored runs the card has no picture, and its experiment is simulated.
  useEffect(() => void loadGalleryRuns(name).then(setMany, () => undefined), [name]);
  const [sweep] = many ? listSweeps(many) : [];
  const { width, height } = THUMBNAIL;
  return (
    <button type="button" className={styles.card} onClick={() => openQuestion(workspace, question)}>
      <svg viewBox={`0 0 ${width} ${height}`} aria-hidden>
        {sweep && (
          <Shapes shapes={layoutThumbnail(readPlot(t, question, sweep), width, height).shapes} />
        )}
      </svg>
      <b>{t(`runs.gallery_${name}`)}</b>
      <span>{describePlot(t, question)}</span>
    </button>
  );
}

function OwnExperiments() {
  const workspace = useWorkspace();
  const t = useT();
  useWorkRevision();
  const own = listOwnExperiments();
  if (own.length === 0) return null;
  return (
    <section aria-label={t('runs.ownExperiments')}>
      <h3>{t('runs.ownExperiments')}</h3>
      <ul className={styles.own}>
        {own.map(({ id, question }) => {
          const title = describePlot(t, question);
          const faults = question.cases.map((one) => describeCase(t, one, question));
          return (
            <li key={id}>
              <button type="button" onClick={() => openQuestion(workspace, question)}>
                <b>{title}</b>
                <span>
                  {capitalized(
                    [...faults.slice(0, 1), describeDeployment(t, question)].join(' · '),
                  )}
                </span>
              </button>
              <Remove name={title} onClick={() => removeOwnExperiment(id)} />
            </li>
          );
        })}
      </ul>
    </section>
  );
}
