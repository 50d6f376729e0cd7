/** Average width of a Latin character in DejaVu Sans, the widest of the common system fonts. */
const REGULAR_EM = 0.63;
const BOLD_EM = 0.71;

/**
 * Returns an upper bound on a label's width in em, for deciding whether it fits before it is drawn.
 */
export function textEm(text: string, isBold = false): number {
  const wide = text.match(/[\u2e80-\uffff]/g)?.length ?? 0;
  const capitals = text.match(/[A-Z]/g)?.length ?? 0;
  return wide + (text.length - wide + capitals * 0.12) * (isBold ? BOLD_EM : REGULAR_EM);
}
