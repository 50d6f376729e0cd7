import { useEffect, useState, type ReactNode } from 'react';
import { formatBytes } from '../../../../model/base/formatQuantity.ts';
import type { Lesson } from '../../../../model/formats/lessons/Lesson.ts';
import { download } from '../../../files/download.ts';
import { lessonFileName } from '../../../files/lessonFileName.ts';
import { MOVIE_RULES, type MovieFormat } from '../../../files/media/MovieWriter.ts';
import { findVideoFormat } from '../../../files/media/videoWriter.ts';
import { Button } from '../../../ui/Button.tsx';
import { Segmented } from '../../../ui/Segmented.tsx';
import { useT, type T } from '../../shared/language/useT.ts';
import styles from './Export.module.css';
import { Failure, MoviePlayer, PictureImage, Preview } from './Preview.tsx';
import { useMovie } from './useMovie.ts';
import { useSlides, type Slides } from './useSlides.ts';

export interface LessonExportProps {
  readonly lesson: Lesson;
  readonly seed: number;
}

const FORMAT_NAMES: Readonly<Record<MovieFormat, string>> = {
  mp4: 'MP4',
  webm: 'WebM',
  gif: 'GIF',
};

/** Makes a lesson's video or GIF. */
export function LessonVideo({ lesson, seed }: LessonExportProps): ReactNode {
  const t = useT();
  const slides = useSlides(lesson, seed);
  const [video, setVideo] = useState<MovieFormat | null>();
  const [chosen, choose] = useState<MovieFormat>();
  useEffect(() => void findVideoFormat().then(setVideo), []);
  if (video === undefined) return <Preview>{null}</Preview>;
  const format = chosen ?? video ?? 'gif';
  return (
    <>
      <Movie key={`${format} ${slides.isDone}`} {...{ lesson, seed, slides, format }}>
        {video !== null && (
          <Segmented
            label={t('export.format')}
            options={[video, 'gif']}
            value={format}
            nameOf={(one) => FORMAT_NAMES[one]}
            onChange={choose}
          />
        )}
      </Movie>
      {video === null && (
        <p className={styles.note}>{t(isSecureContext ? 'export.noEncoder' : 'export.noHttps')}</p>
      )}
    </>
  );
}

interface MovieProps extends LessonExportProps {
  readonly slides: Slides;
  readonly format: MovieFormat;
  /** The choice of the format. */
  readonly children: ReactNode;
}

function Movie({ lesson, seed, slides, format, children }: MovieProps): ReactNode {
  const t = useT();
  const { state, canvas, start, cancel } = useMovie(lesson, seed, format);
  const lengthMs = slides.shots.reduce((sum, { durationMs }) => sum + durationMs, 0);
  const isTooLong = lengthMs > MOVIE_RULES[format].minutesMax * 60_000;
  const error = slides.error ?? (state.phase === 'idle' ? state.error : undefined);
  const [first] = slides.shots;
  const name = FORMAT_NAMES[format];
  const size = state.phase === 'made' ? ` · ${formatBytes(state.file.size)}` : '';
  const facts = slides.isDone || isTooLong ? describeMovie(t, format, lengthMs, isTooLong) : null;
  return (
    <>
      <Preview>
        {first && <PictureImage picture={first.picture} label={t('export.preview')} />}
        <canvas ref={canvas} hidden={state.phase !== 'making' || state.doneMs === 0} />
        {state.phase === 'made' && <MoviePlayer file={state.file} />}
      </Preview>
      {state.phase === 'making' ? (
        <div className={styles.foot}>
          <progress aria-label={t('export.progress')} max={lengthMs} value={state.doneMs} />
          <span>{t('export.keepOpen')}</span>
          <Button onClick={cancel}>{t('export.cancel')}</Button>
        </div>
      ) : (
        <div className={styles.foot}>
          {children}
          {error === undefined ? (
            <output>{facts === null ? t('export.preparing') : facts + size}</output>
          ) : (
            <Failure why={error} />
          )}
          {state.phase === 'made' ? (
            <Button
              look="strong"
              onClick={() => download(state.file, `${lessonFileName(lesson)}.${format}`)}
            >
              {t('export.save', { format: name })}
            </Button>
          ) : (
            <Button look="strong" disabled={!slides.isDone || isTooLong} onClick={start}>
              {t(format === 'gif' ? 'export.makeGif' : 'export.makeVideo')}
            </Button>
          )}
        </div>
      )}
    </>
  );
}

function describeMovie(t: T, format: MovieFormat, lengthMs: number, isTooLong: boolean): string {
  const { width, height, minutesMax: minutes } = MOVIE_RULES[format];
  if (isTooLong) return t('export.tooLong', { format: FORMAT_NAMES[format], minutes });
  return `${width}×${height} · ${(lengthMs / 1_000).toFixed(1)} s`;
}
