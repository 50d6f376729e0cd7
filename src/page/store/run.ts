/**
 * The page's state of the run: its setup, the latest updates from the simulation worker, and any
 * crash.
 */
import { hasSlots } from '../../model/protocol/deployment.ts';
import type { Diagnosis } from '../../model/protocol/Diagnosis.ts';
import type { BranchSummary, TransportState, RequestError } from '../../model/protocol/messages.ts';
import type { CrashReport } from '../../model/protocol/CrashReport.ts';
import type { SharedNote } from '../../model/protocol/RunOutcome.ts';
import type { TestFailure } from '../../model/protocol/TestFailure.ts';
import type { RunSetup } from '../../model/protocol/RunSetup.ts';
import type { RunSummary } from '../../model/protocol/Summary.ts';
import type { ResilienceReport } from '../../model/protocol/ResilienceReport.ts';

export interface RunState {
  /**
   * The run's phase: `loading` until a run is open, `crashed` after an assertion failed in the
   * engine, and `lost` if the worker itself died.
   */
  readonly phase: 'loading' | 'running' | 'crashed' | 'lost';
  readonly engineVersion: number;
  /**
   * Whether the page is attached to a simulation that a bridge server runs for real Redis clients.
   * The page can view that simulation's past, but cannot pause it, slow it down or change its
   * history.
   */
  readonly isLive: boolean;
  readonly setup: RunSetup | null;
  readonly summary: RunSummary | null;
  readonly transport: TransportState;
  readonly branches: readonly BranchSummary[];
  readonly crash: CrashReport | null;
  /** Why the link in the address bar could not be opened. */
  readonly linkError: RequestError | null;
  /**
   * Information about a shared run, shown until the user dismisses it. Null if the run was started
   * on this page.
   */
  readonly sharedNote: SharedNote | null;
  /** The title that the sender gave the shared link. */
  readonly sharedTitle: string | null;
  /** The time at which a link or a file opened the run, or null if it was started on this page. */
  readonly sharedAtUs: number | null;
  /** The failed test whose link or file opened the run, and whether the note about it is shown. */
  readonly testFailure: TestFailure | null;
  readonly isTestNoteOpen: boolean;
  /** The diagnosis so far, or null if no problem has been detected. */
  readonly diagnosis: Diagnosis | null;
  /**
   * The results of the resilience check (what-if failures of each node, machine and site) so far.
   * It is `asked` until the first results arrive, and null if no check has been requested since the
   * user's last action.
   */
  readonly resilience: ResilienceReport | 'asked' | null;
  /** Whether another run has replaced this one. */
  readonly isClosed: boolean;
  /** Identifies the run. It stays the same when Back, Forward or a reload reopens the run. */
  readonly visitId: string;
}

const STOPPED: TransportState = {
  playing: false,
  speed: 1,
  nowUs: 0,
  headUs: 0,
  pace: 0,
  behind: false,
  branch: 0,
  seeking: false,
  legsLeft: 0,
};

export const UNOPENED_RUN: RunState = {
  phase: 'loading',
  engineVersion: 0,
  isLive: false,
  setup: null,
  summary: null,
  transport: STOPPED,
  branches: [],
  crash: null,
  linkError: null,
  sharedNote: null,
  sharedTitle: null,
  sharedAtUs: null,
  testFailure: null,
  isTestNoteOpen: true,
  diagnosis: null,
  resilience: null,
  isClosed: false,
  visitId: '',
};

/**
 * Returns a key that changes whenever the user acts, opens another run, or switches to another
 * branch of the run's history. A change invalidates earlier analysis results.
 */
export function historyKeyOf({ visitId, branches, transport }: RunState): string {
  const counts = branches.map(({ inputs }) => inputs.length).join('+');
  return `${visitId}/${transport.branch}/${counts}`;
}

/** Whether the run has had an input, such as a fault, or a failover. Some controls are useless before that. */
export function hasIncident({ branches, isLive, summary }: RunState): boolean {
  return (
    isLive || branches.some(({ inputs }) => inputs.length > 0) || Boolean(summary?.episodes.length)
  );
}

/** Whether the engine has crashed or its worker has died. */
export function hasStopped({ phase }: Pick<RunState, 'phase'>): boolean {
  return phase === 'crashed' || phase === 'lost';
}

/** Whether the run uses Redis Cluster. If not, the page hides slots, gossip and elections. */
export function isClusterRun({ setup, summary }: Pick<RunState, 'setup' | 'summary'>): boolean {
  return setup === null || hasSlots(setup) || summary?.slots !== undefined;
}

/** Whether the deployment is still being built, or has been shut down. */
export function isOutOfService({ summary }: RunState): boolean {
  return summary !== null && summary.deployment.stage !== 'inService';
}

export function isInSlowMotion({ transport }: Pick<RunState, 'transport'>): boolean {
  return transport.playing && transport.legsLeft > 0;
}
