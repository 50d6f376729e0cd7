/** Shared building blocks of the failover sentences. */
import type { T } from '../../i18n/useT.ts';
import type { FailoverPhases } from '../../protocol/Summary.ts';

export interface SentenceFacts<Phases extends FailoverPhases = FailoverPhases> {
  readonly failover: Phases;
  readonly nameOf: (node: number) => string;
  readonly nowUs: number;
  /** Whether there is a workload. Without one, no write can mark the end of the failover. */
  readonly hasClients: boolean;
}

export type Params = Record<string, string | number>;

/** Describes the master's fault in a separate sentence. */
export function describeFault(
  { failover, nameOf }: Pick<SentenceFacts, 'failover' | 'nameOf'>,
  t: T,
) {
  const { faultKind, master, command } = failover;
  return translateKey(t, faultKey(faultKind), { master: nameOf(master), command });
}

/**
 * Returns the translation key for a kind of fault. `kind` is the name of the fault's trace event,
 * with or without a prefix such as `fault.`.
 */
export function faultKey(kind: string): string {
  const faultName = kind.replace(/^(fault|node|host|link)\./, '');
  const known: Readonly<Record<string, string>> = {
    kill: 'faultKill',
    pause: 'faultPause',
    powerCut: 'faultPowerCut',
    cut: 'faultCut',
    slow: 'faultSlow',
    lossy: 'faultLossy',
    diskFull: 'faultDiskFull',
    diskSlow: 'faultDiskSlow',
    busy: 'faultBusy',
    crashed: 'faultCrashed',
    exited: 'faultExited',
    // Used when the trace has no fault event for the master, and the failover is known only from
    // Sentinel events.
    'sentinel.event': 'faultNoReply',
  };
  return known[faultName] ?? 'faultOther';
}

export function translateKey(t: T, key: string, params: Params): string {
  return (t as (key: string, params: Params) => string)(`phases.${key}`, params);
}
