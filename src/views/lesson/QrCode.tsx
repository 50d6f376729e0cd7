import { renderSVG } from 'uqr';

/**
 * A QR code for a URL, generated locally without any external service. It is dark on light in every
 * theme, as scanners expect.
 */
export function QrCode({ text, label }: { readonly text: string; readonly label: string }) {
  const picture = renderSVG(text, { border: 2 });
  return <img alt={label} src={`data:image/svg+xml,${encodeURIComponent(picture)}`} />;
}
