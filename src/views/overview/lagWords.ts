/** The texts of the replication lag chart. */
import { formatDuration } from '../../charts/time/formatTime.ts';
import type { T } from '../../i18n/useT.ts';
import type { RunSummary } from '../../protocol/Summary.ts';
import type { ShownRow } from './readLag.ts';

/** Formats a lag or a setting without trailing zeros: `0 ms`, `< 1 ms`, `200 ms`, `2.5 s`. */
export function formatShortTime(us: number): string {
  if (us < 1_000) return us === 0 ? '0 ms' : '< 1 ms';
  return formatDuration(us).replace(/\.0+(?= )|(?<=\.\d)0(?= )/, '');
}

/** Whether a row's lag is defined: both the replica and its master must have a process. */
export function hasLag({ state }: ShownRow): boolean {
  return state !== 'noReplica' && state !== 'replicaDown' && state !== 'masterDown';
}

/** The state of a row's replication link, or an empty string if the link is connected. */
export function describeLink(
  t: T,
  { state, replica }: ShownRow,
  summary: RunSummary | null,
): string {
  if (state === 'connected') return '';
  if (state !== 'fullSync') return t(`overview.link_${state}`);
  const replicas = summary?.streams.flatMap((stream) => stream.replicas);
  const { bytes = 0, receivedBytes = 0 } =
    replicas?.find(({ node }) => node === replica)?.sync ?? {};
  return bytes <= 0
    ? t('overview.link_fullSync')
    : t('overview.fullSyncAt', { percent: Math.floor((100 * receivedBytes) / bytes) });
}
