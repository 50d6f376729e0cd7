/**
 * The marks of a node's role and state. They are 1em square and take the current colour. Screen
 * readers skip them, because a node's label states the same in words.
 */
import type { ReactNode, SVGProps } from 'react';
import { CROWN_OUTLINE } from '../../charts/crownOutline.ts';

/** A disc in a square of 20 units, from which a cross is cut out by the even-odd rule. */
const STOPPED_PATH =
  'M10 0a10 10 0 1 0 0 20a10 10 0 1 0 0-20Z' +
  'M10 8.7l2.6-2.6a.92 .92 0 0 1 1.3 1.3L11.3 10l2.6 2.6a.92 .92 0 0 1-1.3 1.3L10 11.3' +
  'l-2.6 2.6a.92 .92 0 0 1-1.3-1.3L8.7 10L6.1 7.4a.92 .92 0 0 1 1.3-1.3Z';

type GlyphProps = SVGProps<SVGSVGElement>;

function Glyph(props: GlyphProps): ReactNode {
  return <svg viewBox="0 0 20 20" width="1em" height="1em" aria-hidden="true" {...props} />;
}

/** Marks a master. */
export function Crown(props: GlyphProps): ReactNode {
  return (
    <Glyph data-glyph="crown" {...props}>
      <path d={CROWN_OUTLINE} fill="currentColor" stroke="currentColor" strokeLinejoin="round" />
    </Glyph>
  );
}

/** Marks a node whose process is not running. Whatever lies behind it shows through the cross. */
export function StoppedMark(props: GlyphProps): ReactNode {
  return (
    <Glyph data-glyph="stopped" {...props}>
      <path d={STOPPED_PATH} fill="currentColor" fillRule="evenodd" />
    </Glyph>
  );
}
