/**
 * Compares the same run under different settings, with the same seed and the same inputs at the
 * same times.
 *
 * One run is the baseline. Each alternative changes some of its settings, is simulated alongside
 * the open run, and is compared with the baseline at the same simulated time. Opening an
 * alternative does not change the baseline.
 */
import { failoversOf } from '../../../model/protocol/failover/episodeSources.ts';
import { applySetupChange, type SetupChange } from '../../../analysis/runs/compare/SetupChange.ts';
import type { CountedSetup } from '../../../model/protocol/CountedSetup.ts';
import { expandSetup } from '../../../model/formats/setup/expandSetup.ts';
import type { RunSetup } from '../../../model/protocol/RunSetup.ts';
import type { RunSummary } from '../../../model/protocol/Summary.ts';
import type { FailoverPhases } from '../../../model/protocol/failover/Failover.ts';
import type { SyncVerdict } from '../../../model/protocol/replication/StreamView.ts';
import type { NodeIndex, TimedInput } from '../../../model/protocol/WorldInput.ts';
import { openRun } from '../actions.ts';
import { oneAtATime } from '../oneAtATime.ts';
import { outcomeOf } from '../../../analysis/runs/outcome.ts';
import { outageDuringUs } from '../../../model/protocol/failover/failoverOutcome.ts';
import { adaptInputs } from '../../../analysis/runs/compare/adaptInputs.ts';
import type { Workspace } from '../session/session.ts';
import { createWorkspaceStore, perWorkspace } from '../session/scoped.ts';
import { useRun, useScopedStore, useWorkspace } from '../session/context.ts';

export interface ComparedOutcome {
  readonly acked: number;
  readonly lost: number;
  readonly atRisk: number;
  /** Writes for which the client received an error. */
  readonly refused: number;
  /**
   * The completed failover with the longest client outage, or null if no failover has completed.
   */
  readonly longest: { readonly failover: FailoverPhases; readonly outageUs: number } | null;
  /** The master's decision on each replica's latest partial resync request. */
  readonly verdicts: Readonly<Record<NodeIndex, SyncVerdict>>;
}

/** The baseline, or one alternative to it. */
export interface ComparedRun {
  readonly setup: RunSetup;
  /** The run's outcome, or null while it is being simulated. */
  readonly outcome: ComparedOutcome | 'failed' | null;
}

export interface Comparison {
  readonly inputs: readonly TimedInput[];
  /** The simulated time that was displayed when the baseline was captured. */
  readonly atUs: number;
  /** The simulated time at which all runs are compared. */
  readonly untilUs: number;
  /** The compared runs, starting with the baseline. */
  readonly tried: readonly ComparedRun[];
  /**
   * The IDs of the open run (`visitId`) and of its current history branch, while the open run is
   * one of the compared runs. They are used to detect that the user has switched to another run or
   * branch.
   */
  readonly visitId: string;
  readonly branch: number;
}

/**
 * Runs are compared this long after the last input. By then, a restarted old master has synced from
 * the new master.
 */
const OBSERVED_US = 20_000_000;

export const comparisonStore = createWorkspaceStore<{ readonly comparison: Comparison | null }>(
  () => ({
    comparison: null,
  }),
);

/**
 * Returns the comparison that includes the open run as baseline or alternative, or null if there is
 * none.
 */
export function useComparison(): Comparison | null {
  const workspace = useWorkspace();
  const comparison = useScopedStore(comparisonStore, (state) => state.comparison);
  const isOfRun = useRun(() => isOfOpenRun(workspace, comparison));
  return isOfRun ? comparison : null;
}

/** Whether the comparison still applies: the same run is open, and it has no new inputs. */
function isOfOpenRun(workspace: Workspace, comparison: Comparison | null): boolean {
  const { visitId, transport } = workspace.session.state;
  return (
    comparison?.visitId === visitId &&
    comparison.branch === transport.branch &&
    comparison.inputs.length === workspace.session.inputs.length
  );
}

/** Simulates an alternative with all of these changes applied to the baseline. */
export function compareWith(workspace: Workspace, change: SetupChange): void {
  const { setup } = ensureComparison(workspace)?.tried[0] ?? {};
  if (setup !== undefined) void simulateAndRecord(workspace, applySetupChange(setup, change));
}

/**
 * Opens the same run with another setup, as an alternative to the baseline.
 *
 * @returns false if the setup was rejected
 */
export async function runAgain(
  workspace: Workspace,
  wanted: RunSetup | CountedSetup,
): Promise<boolean> {
  const setup = 'topology' in wanted ? expandSetup(wanted) : wanted;
  const comparison = ensureComparison(workspace);
  if (comparison === null || !(await reopen(workspace, comparison, setup))) return false;
  void simulateAndRecord(workspace, setup);
  return true;
}

/** Opens the baseline or an alternative at the time at which the baseline was captured. */
export async function reopen(
  workspace: Workspace,
  comparison: Comparison,
  setup: RunSetup,
): Promise<boolean> {
  if (!(await openRun(workspace, setup, inputsFor(comparison, setup), comparison.atUs)))
    return false;
  const { visitId } = workspace.session.state;
  update(workspace, (previous) => ({ ...previous, visitId, branch: 0 }));
  return true;
}

function inputsFor({ inputs, tried }: Comparison, setup: RunSetup): readonly TimedInput[] {
  return adaptInputs(inputs, tried[0]?.setup ?? setup, setup);
}

/**
 * Returns the current comparison. The open run becomes the new baseline if it is not part of the
 * comparison or has new inputs.
 */
function ensureComparison(workspace: Workspace): Comparison | null {
  const { setup, transport, visitId } = workspace.session.state;
  const { comparison } = comparisonStore.get(workspace);
  if (isOfOpenRun(workspace, comparison) || setup === null) return comparison;
  const inputs = workspace.session.inputs;
  const atUs = transport.nowUs;
  const untilUs = Math.max(atUs, (inputs.at(-1)?.atUs ?? 0) + OBSERVED_US);
  const next = { inputs, atUs, untilUs, tried: [], visitId, branch: transport.branch };
  comparisonStore.set(workspace, { comparison: next });
  void simulateAndRecord(workspace, setup);
  return comparisonStore.get(workspace).comparison;
}

function update(workspace: Workspace, change: (comparison: Comparison) => Comparison): void {
  const { comparison } = comparisonStore.get(workspace);
  if (comparison !== null) comparisonStore.set(workspace, { comparison: change(comparison) });
}

/** Alternatives are simulated one at a time, while the open run continues. */
const inTurnOf = perWorkspace(() => oneAtATime());

async function simulateAndRecord(workspace: Workspace, setup: RunSetup): Promise<void> {
  const { comparison } = comparisonStore.get(workspace);
  if (comparison === null || comparison.tried.some((one) => isSameSetup(one.setup, setup))) return;
  const { untilUs } = comparison;
  const inputs = inputsFor(comparison, setup);
  update(workspace, ({ tried, ...rest }) => ({
    ...rest,
    tried: [...tried, { setup, outcome: null }],
  }));
  const answer = await inTurnOf(workspace)(() =>
    workspace.ask('run.try', { setup, inputs, untilUs }),
  );
  // Discard the result if the run got new inputs in the meantime.
  if (comparisonStore.get(workspace).comparison?.inputs !== comparison.inputs) return;
  const outcome = answer.ok ? comparedOutcome(answer.value) : 'failed';
  update(workspace, ({ tried, ...rest }) => ({
    ...rest,
    tried: tried.map((one) => (one.setup === setup ? { setup, outcome } : one)),
  }));
}

/** Whether two setups produce the same run. The scenario name is ignored. */
export function isSameSetup(one: RunSetup, other: RunSetup): boolean {
  return JSON.stringify({ ...one, scenario: '' }) === JSON.stringify({ ...other, scenario: '' });
}

export function comparedOutcome(summary: RunSummary): ComparedOutcome {
  const { clients, streams } = summary;
  const failovers = failoversOf(summary);
  const { acked, lost, atRisk } = outcomeOf(summary);
  const [longest = null] = failovers
    .flatMap((failover) => {
      const outageUs = outageDuringUs(summary, failover);
      return outageUs === null ? [] : [{ failover, outageUs }];
    })
    .toSorted((a, b) => b.outageUs - a.outageUs);
  return {
    acked,
    lost,
    atRisk,
    refused: clients.failedWrites,
    longest,
    verdicts: Object.fromEntries(
      streams
        .flatMap(({ replicas }) => replicas)
        .flatMap(({ node, verdict }) => (verdict === null ? [] : [[node, verdict] as const])),
    ),
  };
}
