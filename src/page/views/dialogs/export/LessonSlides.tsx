import { ChevronLeft, ChevronRight } from 'lucide-react';
import { useState, type ReactNode } from 'react';
import { download } from '../../../files/download.ts';
import { lessonFileName } from '../../../files/lessonFileName.ts';
import { zipFile } from '../../../files/media/zipFile.ts';
import { Button } from '../../../ui/Button.tsx';
import { imageFile, type ImageFormat } from '../../../ui/picture/Picture.ts';
import { Portal } from '../../../ui/Portal.ts';
import { useT } from '../../shared/language/useT.ts';
import styles from './Export.module.css';
import type { LessonExportProps } from './LessonVideo.tsx';
import { Failure, PictureImage, Preview } from './Preview.tsx';
import type { Shot } from './renderLesson.ts';
import { SaveButtons } from './SaveButtons.tsx';
import { useSlides } from './useSlides.ts';

/**
 * While slides are shown, printing the page prints only them, each on a page of its own size.
 * A slide also fits the width of ordinary paper, which the user can choose instead.
 */
const PRINT_RULES = `@page { size: 1280px 720px; margin: 0 }
@media print {
  html, body { height: auto !important; margin: 0 !important; overflow: visible !important }
  body > :not([data-slides]) { display: none !important }
}`;

/** Shows a lesson's slides, and prints or saves them. */
export function LessonSlides({ lesson, seed }: LessonExportProps): ReactNode {
  const t = useT();
  const { shots, isDone, error } = useSlides(lesson, seed, 'wide');
  const [at, show] = useState(0);
  const labelOf = (index: number): string => t('export.slide', { at: index + 1, of: shots.length });
  const shown = shots[at];
  const name = lessonFileName(lesson);
  const save = async (format: ImageFormat): Promise<void> =>
    download(await zipOf(shots, name, format), `${name}-${format}.zip`);
  return (
    <>
      <Preview>{shown && <PictureImage picture={shown.picture} label={labelOf(at)} />}</Preview>
      <div className={styles.foot}>
        <span className={styles.pager}>
          <Button
            look="quiet"
            aria-label={t('export.previous')}
            disabled={at === 0}
            onClick={() => show(at - 1)}
          >
            <ChevronLeft size={16} />
          </Button>
          <output>{isDone || error ? labelOf(at) : t('export.preparing')}</output>
          <Button
            look="quiet"
            aria-label={t('export.next')}
            disabled={at >= shots.length - 1}
            onClick={() => show(at + 1)}
          >
            <ChevronRight size={16} />
          </Button>
        </span>
        {error !== null && <Failure why={error} />}
        <SaveButtons isReady={isDone} onSave={save} />
        <Button look="strong" disabled={!isDone} onClick={() => print()}>
          {t('export.print')}
        </Button>
      </div>
      {isDone && (
        <Portal className={styles.printed} data-slides>
          <style>{PRINT_RULES}</style>
          {shots.map(({ picture }, index) => (
            // oxlint-disable-next-line react/no-array-index-key -- the slides keep their order
            <PictureImage key={index} picture={picture} label={labelOf(index)} />
          ))}
        </Portal>
      )}
    </>
  );
}

async function zipOf(shots: readonly Shot[], name: string, format: ImageFormat): Promise<Blob> {
  const files = new Map<string, Blob>();
  for (const [at, { picture }] of shots.entries()) {
    const number = String(at + 1).padStart(String(shots.length).length, '0');
    files.set(`${name}-${number}.${format}`, await imageFile(picture, format));
  }
  return zipFile(files);
}
