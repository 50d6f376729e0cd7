/** The texts of the last-writes chart. */
import type { T } from '../../../i18n/useT.ts';
import type { LastWrites, WriteCell, WriteRow } from '../../../protocol/LastWrites.ts';

/** A cell has room for four characters, so a longer number is shown by its last three digits. */
export function cellLabel(number: number): string {
  return number < 10_000 ? String(number) : `’${String(number).slice(-3)}`;
}

export function describeCell(
  t: T,
  { number, command, status, isHeld }: WriteCell,
  name: string,
): string {
  const state = status === 'safe' ? (isHeld ? 'held' : 'missing') : status;
  return t(`overview.cell_${state}`, { number, name, command: command || t('overview.noCommand') });
}

export function rowName(t: T, { kind }: WriteRow, name: string): string {
  return kind === 'discarded' || kind === 'local' ? t(`overview.row_${kind}`, { name }) : name;
}

/** The most important count of a row. */
export function rowCount(t: T, { kind, lost, atRisk, missing, added }: WriteRow): string {
  const unsafe = [
    ...(lost > 0 ? [t('overview.rowLost', { count: lost })] : []),
    ...(atRisk > 0 ? [t('overview.rowAtRisk', { count: atRisk })] : []),
  ];
  if (unsafe.length > 0) return unsafe.join(t('overview.countSeparator'));
  if (kind === 'down') return t('overview.roleDown');
  if (missing > 0) return t('overview.rowMissing', { count: missing });
  return added > 0 ? t('overview.rowAdded', { count: added }) : '';
}

/** Says what the chart leaves out, or returns an empty string if it is complete. */
export function describeOmissions(t: T, { omitted, omittedNodes }: LastWrites): string {
  const count = omitted.lost + omitted.atRisk;
  if (count > 0) return t('overview.omittedWrites', { count });
  return omittedNodes > 0 ? t('overview.omittedNodes', { count: omittedNodes }) : '';
}
