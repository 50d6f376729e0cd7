import type { ReactNode } from 'react';
import { LENGTHS_S } from '../../../../content/lessons/rendering/fitScenes.ts';
import type { MovieFormat } from '../../../files/media/MovieWriter.ts';
import type { SlideShape } from '../../../ui/picture/slideOf.ts';
import { Segmented } from '../../../ui/Segmented.tsx';
import { useT } from '../../shared/language/useT.ts';
import { FORMAT_NAMES, type MovieChoices } from './describeMovie.ts';

interface VideoChoicesProps {
  readonly choices: MovieChoices;
  /** The format of the browser's video encoder, if it has one. */
  readonly video: MovieFormat | null;
  readonly onChange: (choices: MovieChoices) => void;
}

const NATURAL = 'natural';

export function VideoChoices({ choices, video, onChange }: VideoChoicesProps): ReactNode {
  const t = useT();
  return (
    <>
      <Segmented
        label={t('export.length')}
        options={[...LENGTHS_S.map(String), NATURAL]}
        value={String(choices.lengthS ?? NATURAL)}
        nameOf={(one) => (one === NATURAL ? t('export.naturalLength') : `${one} s`)}
        onChange={(one) => onChange({ ...choices, lengthS: one === NATURAL ? null : Number(one) })}
      />
      <Segmented<SlideShape>
        label={t('export.shape')}
        options={['wide', 'square']}
        value={choices.shape}
        nameOf={(one) => t(`export.${one}`)}
        onChange={(shape) => onChange({ ...choices, shape })}
      />
      {video !== null && (
        <Segmented
          label={t('export.format')}
          options={[video, 'gif']}
          value={choices.format}
          nameOf={(one) => FORMAT_NAMES[one]}
          onChange={(format) => onChange({ ...choices, format })}
        />
      )}
    </>
  );
}
