/** Measures text as the browser draws it, so that the picture shows only wordings that fit. */
import { useMemo, useSyncExternalStore } from 'react';
import { useT, type T } from '../../i18n/useT.ts';
import { fitWordings, isBold, wordingsOf, type Measure, type Phrase } from './Phrase.ts';

export interface Fit {
  readonly t: T;
  readonly measure: Measure;
  /** Fits phrases side by side into a width, each with `padding` beside it. */
  readonly all: (phrases: readonly Phrase[], width: number, padding?: number) => readonly string[];
}

const PROBE_PX = 100;
const CACHED_MAX = 4_000;
/** Covers the rounding of glyph positions at small sizes. */
const SLACK = 1.015;

let probe: HTMLElement | null = null;
let measure = createMeasure();

export function useFit(): Fit {
  const t = useT();
  const current = useSyncExternalStore(onFontsLoaded, () => measure);
  return useMemo(() => fitWith(t, current), [t, current]);
}

export function fitWith(t: T, widthOf: Measure): Fit {
  const all: Fit['all'] = (phrases, width, padding = 0) =>
    fitWordings(
      phrases.map((phrase) => ({
        texts: wordingsOf(t, phrase),
        widthOf: (text) => widthOf(text, isBold(phrase)) + padding,
      })),
      width + padding,
    );
  return { t, measure: widthOf, all };
}

function onFontsLoaded(listener: () => void): () => void {
  const renew = (): void => {
    measure = createMeasure();
    listener();
  };
  document.fonts.addEventListener('loadingdone', renew);
  return () => document.fonts.removeEventListener('loadingdone', renew);
}

function createMeasure(): Measure {
  const widths = new Map<string, number>();
  return (text, isHeavy = false) => {
    // All digits have the same width, so changing figures are measured once.
    const sample = text.replaceAll(/\d/g, '0');
    const key = `${Number(isHeavy)}${sample}`;
    if (widths.size > CACHED_MAX) widths.clear();
    if (!widths.has(key)) widths.set(key, (probeWidthPx(sample, isHeavy) * SLACK) / PROBE_PX);
    return widths.get(key) ?? 0;
  };
}

/** A canvas cannot measure tabular figures, so a hidden element does. */
function probeWidthPx(text: string, isHeavy: boolean): number {
  if (probe === null) {
    probe = document.body.appendChild(document.createElement('span'));
    const style = { position: 'fixed', top: '0', visibility: 'hidden', whiteSpace: 'pre' };
    Object.assign(probe.style, style, { fontSize: `${PROBE_PX}px` });
  }
  probe.style.fontWeight = isHeavy ? '600' : '400';
  probe.textContent = text;
  const { width } = probe.getBoundingClientRect();
  probe.textContent = '';
  return width;
}
