import { useMemo, type CSSProperties } from 'react';
import { encode, renderSVG } from 'uqr';

/** The capacity of the largest QR code, with the lowest level of error correction. */
export const QR_CHARS_MAX = 2_953;

/** The light border that the QR standard requires, in modules. */
const QUIET_ZONE = 4;

interface QrCodeProps {
  readonly text: string;
  readonly label: string;
}

/**
 * A QR code for a URL, generated locally without any external service. It is dark on light in every
 * theme, as scanners expect.
 */
export function QrCode({ text, label }: QrCodeProps) {
  const picture = useMemo(
    () =>
      renderSVG(text, { border: QUIET_ZONE }).replace(
        '<svg ',
        '<svg shape-rendering="crispEdges" ',
      ),
    [text],
  );
  const modules = useMemo(() => encode(text, { border: QUIET_ZONE }).size, [text]);
  const style = { '--modules': modules } as CSSProperties;
  return (
    <img alt={label} style={style} src={`data:image/svg+xml,${encodeURIComponent(picture)}`} />
  );
}
