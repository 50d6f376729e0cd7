/** Chooses the headline for a Sentinel failover. */
import { ENDED } from '../../protocol/Frame.ts';
import type { SentinelFailover } from '../../protocol/Summary.ts';
import { FATAL_FAULTS, isOut, isUp, type HeadlineNode } from './headlineNodes.ts';

export type SentinelCode =
  | 'sdownDead'
  | 'sdownCut'
  | 'sdownSilent'
  | 'sdown'
  | 'electing'
  | 'promoting'
  | 'retrying'
  | 'costly'
  | 'barred'
  | 'noEligibleReplica'
  | 'wronglyDown'
  | 'stale'
  | 'replacedRefusing'
  | 'needlessFailover'
  | 'promoted';

/**
 * Returns the headline code for a Sentinel failover, or null if the failover ended normally.
 *
 * @param isRefusing whether the master is running but rejects writes
 */
export function sentinelCode(
  failover: SentinelFailover,
  master: HeadlineNode | undefined,
  isRefusing = false,
): SentinelCode | null {
  const { waitingFor, faultKind } = failover;
  if (waitingFor?.block === 'emptyReplica') return 'costly';
  switch (waitingFor?.kind) {
    case undefined:
      return codeOfEnd(failover, master, isRefusing);
    case 'sdown':
      if (FATAL_FAULTS.has(faultKind) || ENDED.includes(master?.state)) return 'sdownDead';
      return faultKind === 'fault.cut' ? 'sdownCut' : 'sdownSilent';
    case 'odown':
      return 'sdown';
    case 'votes':
      return 'electing';
    case 'choice':
    case 'promotion':
      return 'promoting';
    case 'retry':
      return 'retrying';
    case 'blocked':
      if (waitingFor?.block === 'noAuthPass' && isUp(master?.state ?? -1)) return 'wronglyDown';
      return waitingFor?.block === 'noGoodReplica' ? 'noEligibleReplica' : 'barred';
  }
}

/**
 * Returns the headline code for a Sentinel failover that has ended. Note that a replaced master
 * that is still running keeps accepting writes until a Sentinel reconfigures it.
 */
function codeOfEnd(
  { outcome, writeOkAtUs, needlessCause }: SentinelFailover,
  master: HeadlineNode | undefined,
  isRefusing: boolean,
): SentinelCode | null {
  if (outcome !== 'won') return null;
  if (needlessCause !== null) return 'needlessFailover';
  if (master !== undefined && master.isMaster && !isOut(master.state))
    return isRefusing ? 'replacedRefusing' : 'stale';
  const isAway = master === undefined || master.isMaster;
  return isAway && writeOkAtUs < 0 ? 'promoted' : null;
}
