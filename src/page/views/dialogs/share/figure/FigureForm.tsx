import './FigureForm.css';
import { useEffect, useState, type ReactNode } from 'react';
import {
  FIGURE_PAGE,
  FIGURE_WIDTHS_PX,
  writeFigureEmbedCode,
} from '../../../../../model/formats/figures/figureEmbedCode.ts';
import { encodeFigureLink } from '../../../../../model/formats/figures/figureLink.ts';
import type { SharedFigure } from '../../../../../model/formats/figures/SharedFigure.ts';
import { streamCodec } from '../../../../../model/formats/runs/streamCodec.ts';
import { GUIDE_FOLDERS } from '../../../../../model/protocol/guideFolders.ts';
import type { LocalizedText } from '../../../../../model/protocol/LocalizedText.ts';
import { copyText } from '../../../../store/clipboard.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Segmented } from '../../../../ui/Segmented.tsx';
import { useIsNarrow } from '../../../../ui/useMedia.ts';
import { useLanguage } from '../../../shared/labels/useLocalized.ts';
import { useT } from '../../../shared/language/useT.ts';
import { FigurePreview, type PreviewSize } from './FigurePreview.tsx';
import { FIGURE_WORDS } from './figureWords.ts';

type MakeFigure = () => Promise<SharedFigure>;

interface FigureFormProps {
  /** It is another function after each of the author's choices. */
  readonly make: MakeFigure;
  /** The fields for those choices. */
  readonly children: ReactNode;
}

type Made = { readonly link: string; readonly title: LocalizedText } | { error: LocalizedText };

/** The author's choices, the preview and the embed code. The code is always that of the preview. */
export function FigureForm({ make, children }: FigureFormProps): ReactNode {
  const t = useT();
  const language = useLanguage();
  const isNarrow = useIsNarrow();
  const [size, setSize] = useState<PreviewSize>(isNarrow ? 'narrow' : 'wide');
  const [measured, setMeasured] = useState<{ url: string; heightPx: number | null }>();
  const made = useMadeFigure(make);
  if (import.meta.env.DEV) return <p>{FIGURE_WORDS.needsBuild[language]}</p>;
  const page = new URL(`${GUIDE_FOLDERS[language]}/${FIGURE_PAGE}`, location.href).href;
  const figure = made && 'link' in made ? made : null;
  const url = figure && `${page}#${figure.link}`;
  const heightPx = measured?.url === url ? measured.heightPx : null;
  const code = url && heightPx ? writeFigureEmbedCode(url, figure.title[language], heightPx) : '';
  return (
    <div className="figure-form">
      <div className="figure-fields">{children}</div>
      <div className="figure-preview">
        {url === null ? (
          <div className="figure-room">
            <output>
              {(made && 'error' in made ? made.error : FIGURE_WORDS.working)[language]}
            </output>
          </div>
        ) : (
          <FigurePreview
            key={url}
            {...{ url, size }}
            onMeasured={(px) => setMeasured({ url, heightPx: px })}
          />
        )}
        <Segmented<PreviewSize>
          label={FIGURE_WORDS.width[language]}
          options={['wide', 'narrow']}
          value={size}
          nameOf={(one) => `${FIGURE_WIDTHS_PX[one]} px`}
          onChange={setSize}
        />
      </div>
      <div className="figure-code">
        <textarea
          aria-label={t('share.as_embed')}
          readOnly
          rows={2}
          value={code}
          onFocus={({ target }) => target.select()}
        />
        <Button look="strong" disabled={code === ''} onClick={() => void copyText(code)}>
          {t('share.copyEmbed')}
        </Button>
        <span className="ui-hint">{t('share.embedNote', { host: location.host })}</span>
      </div>
    </div>
  );
}

/** @returns null until this function's figure has been made */
function useMadeFigure(make: MakeFigure): Made | null {
  const [latest, setLatest] = useState<{ readonly make: MakeFigure; readonly made: Made }>();
  useEffect(() => {
    let isStale = false;
    void encode(make).then((made) => isStale || setLatest({ make, made }));
    return () => {
      isStale = true;
    };
  }, [make]);
  return latest?.make === make ? latest.made : null;
}

async function encode(make: MakeFigure): Promise<Made> {
  try {
    const figure = await make();
    const link = await encodeFigureLink(figure, streamCodec);
    if (!link.ok) return { error: FIGURE_WORDS.tooLong };
    return { link: link.value, title: figure.lessons[0].title };
  } catch (thrown) {
    const fill = (text: string): string =>
      text.replace('{text}', () => (thrown instanceof Error ? thrown.message : ''));
    return { error: { en: fill(FIGURE_WORDS.failed.en), zh: fill(FIGURE_WORDS.failed.zh) } };
  }
}
