import { useEffect, useMemo, useState, type ReactNode } from 'react';
import type { RangeLesson } from '../../../../content/lessons/rendering/lessonOfRange.ts';
import { shortenRange } from '../../../../content/lessons/rendering/shortenRange.ts';
import { formatBytes } from '../../../../model/base/formatQuantity.ts';
import { formatClock } from '../../../../model/base/formatTime.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { download } from '../../../files/download.ts';
import { lessonFileName } from '../../../files/lessonFileName.ts';
import type { MovieFormat } from '../../../files/media/MovieWriter.ts';
import { findVideoFormat } from '../../../files/media/videoWriter.ts';
import { Button } from '../../../ui/Button.tsx';
import { useLanguage } from '../../shared/labels/useLocalized.ts';
import { useT } from '../../shared/language/useT.ts';
import { describeMovie, FORMAT_NAMES, type MovieChoices } from './describeMovie.ts';
import styles from './Export.module.css';
import { Failure, MoviePlayer, PictureImage, Preview } from './Preview.tsx';
import { useMovie } from './useMovie.ts';
import { useSlides, type Slides } from './useSlides.ts';
import { VideoChoices } from './VideoChoices.tsx';

export interface LessonExportProps {
  readonly lesson: Lesson;
  readonly seed: number;
}

interface VideoFormProps extends LessonExportProps {
  /** Undefined until the author changes a choice. */
  readonly chosen: MovieChoices | undefined;
  readonly onChoose: (choices: MovieChoices) => void;
  /** The period of a run from which the lesson was made. Only such a lesson may lose steps. */
  readonly period?: RangeLesson;
}

/** Makes a lesson's video or GIF. */
export function LessonVideo({ lesson, seed }: LessonExportProps): ReactNode {
  const [chosen, choose] = useState<MovieChoices>();
  return <VideoForm {...{ lesson, seed, chosen }} onChoose={choose} />;
}

export function VideoForm({ lesson, seed, period, chosen, onChoose }: VideoFormProps): ReactNode {
  const t = useT();
  const language = useLanguage();
  const [video, setVideo] = useState<MovieFormat | null>();
  useEffect(() => void findVideoFormat().then(setVideo), []);
  const choices = chosen ?? { lengthS: null, shape: 'wide', format: video ?? 'gif' };
  const { lengthS, shape } = choices;
  const whole = useSlides(lesson, seed, shape);
  const short = useMemo(() => {
    if (period === undefined || lengthS === null || !whole.isDone) return null;
    return shortenRange(period, whole.scenes, lengthS * 1_000, language);
  }, [period, lengthS, whole, language]);
  const shortSlides = useSlides(short?.lesson ?? null, seed, shape);
  if (video === undefined) return <Preview>{null}</Preview>;
  const slides = short === null ? whole : shortSlides;
  const counts = { kept: short?.lesson.steps.length, all: lesson.steps.length };
  return (
    <>
      <Movie
        lesson={short?.lesson ?? lesson}
        {...{ seed, slides, choices }}
        note={
          short !== null && counts.kept !== counts.all
            ? t('export.shortened', { ...counts, end: formatClock(short.endUs) })
            : null
        }
      >
        <VideoChoices choices={choices} video={video} onChange={onChoose} />
      </Movie>
      {video === null && (
        <p className={styles.note}>{t(isSecureContext ? 'export.noEncoder' : 'export.noHttps')}</p>
      )}
    </>
  );
}

interface MovieProps extends LessonExportProps {
  readonly slides: Slides;
  readonly choices: MovieChoices;
  /** Says what the video leaves out. */
  readonly note: string | null;
  /** The controls of the choices. */
  readonly children: ReactNode;
}

function Movie({ lesson, seed, slides, choices, note, children }: MovieProps): ReactNode {
  const t = useT();
  const { shape, format } = choices;
  const { text, durationsMs } = describeMovie(slides.scenes, slides.isDone, choices, t);
  const { state, canvas, start, cancel } = useMovie(
    `${format} ${shape} ${choices.lengthS} ${slides.isDone}`,
  );
  const lengthMs = durationsMs?.reduce((sum, ms) => sum + ms, 0);
  const error = slides.error ?? (state.phase === 'idle' ? state.error : undefined);
  const [first] = slides.shots;
  const size = state.phase === 'made' ? ` · ${formatBytes(state.file.size)}` : '';
  return (
    <>
      <Preview>
        {first && <PictureImage picture={first.picture} label={t('export.preview')} />}
        <canvas ref={canvas} hidden={state.phase !== 'making' || state.doneMs === 0} />
        {state.phase === 'made' && <MoviePlayer file={state.file} />}
      </Preview>
      <fieldset className={styles.choices} disabled={state.phase === 'making'}>
        {children}
      </fieldset>
      {state.phase === 'making' ? (
        <div className={styles.foot}>
          <progress aria-label={t('export.progress')} max={lengthMs} value={state.doneMs} />
          <span>{t('export.keepOpen')}</span>
          <Button onClick={cancel}>{t('export.cancel')}</Button>
        </div>
      ) : (
        <div className={styles.foot}>
          {error === undefined ? (
            <output>
              {text + size}
              {durationsMs !== null && note !== null && <div>{note}</div>}
            </output>
          ) : (
            <Failure why={error} />
          )}
          {state.phase === 'made' ? (
            <Button
              look="strong"
              onClick={() => download(state.file, `${lessonFileName(lesson)}.${format}`)}
            >
              {t('export.save', { format: FORMAT_NAMES[format] })}
            </Button>
          ) : (
            <Button
              look="strong"
              disabled={durationsMs === null}
              onClick={() => durationsMs && start({ lesson, seed, shape, format, durationsMs })}
            >
              {t(format === 'gif' ? 'export.makeGif' : 'export.makeVideo')}
            </Button>
          )}
        </div>
      )}
    </>
  );
}
