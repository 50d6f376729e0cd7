/**
 * The same run under other settings: the same seed, and everything that was done to it at the same moments.
 *
 * One run is the baseline. Every alternative is its setup with some settings changed, computed beside the open run, and
 * compared with it at one moment. Any of them can be opened; the baseline stays what it was.
 */
import { useStore } from 'zustand';
import { createStore } from 'zustand/vanilla';
import type { CountedSetup } from '../../protocol/CountedSetup.ts';
import { expandSetup } from '../../formats/setup/expandSetup.ts';
import { asking, type RunSetup, type WorkloadSetup } from '../../protocol/RunSetup.ts';
import type { FailoverAnatomy, RunSummary } from '../../protocol/Summary.ts';
import type { SyncVerdict } from '../../protocol/replication/StreamView.ts';
import type { NodeIndex, TimedInput } from '../../protocol/WorldInput.ts';
import { openRun } from '../actions.ts';
import { askHost } from '../link/link.ts';
import { oneAtATime } from '../oneAtATime.ts';
import { inputsOfBranch, runStore, useRun } from '../run.ts';
import {
  sentinelOptions,
  withSentinelOptions,
  type SentinelOptions,
} from '../../analysis/story/sentinelOptions.ts';
import { outageDuringUs, outcomeOf } from '../../analysis/outcome.ts';

/** Settings to change; the rest stays as in the baseline. */
export interface Change {
  readonly config?: Readonly<Record<string, string>>;
  readonly workload?: Partial<WorkloadSetup>;
  /** Settings of all Sentinels. */
  readonly sentinels?: SentinelOptions;
  /** Clients that know one address only ask the Sentinels instead. */
  readonly asksSentinels?: true;
}

export interface ComparedOutcome {
  readonly acked: number;
  readonly lost: number;
  readonly atRisk: number;
  /** Writes whose callers were told that they failed. */
  readonly refused: number;
  /** The failover that clients of a shard waited for the longest; null = none that has ended. */
  readonly longest: { readonly failover: FailoverAnatomy; readonly outageUs: number } | null;
  /** The master's verdict when each replica last asked to go on. */
  readonly verdicts: Readonly<Record<NodeIndex, SyncVerdict>>;
}

/** The baseline, or one alternative to it. */
export interface Tried {
  readonly setup: RunSetup;
  /** `null` while it is computed. */
  readonly outcome: ComparedOutcome | 'failed' | null;
}

export interface Comparison {
  readonly inputs: readonly TimedInput[];
  /** The moment at which the baseline was looked at. */
  readonly atUs: number;
  /** When all are judged. */
  readonly untilUs: number;
  /** The baseline first. */
  readonly tried: readonly Tried[];
  /** Generation of the open run, as long as it is one of them; within a branch things are only added. */
  readonly generation: number;
  readonly branch: number;
}

/** After the last thing that was done: a master that came back has copied its successor's data by then. */
const JUDGED_US = 20_000_000;

export const comparisonStore = createStore<{ readonly comparison: Comparison | null }>()(() => ({
  comparison: null,
}));

/** The comparison that the open run belongs to, as baseline or as alternative; null = none yet. */
export function useComparison(): Comparison | null {
  const comparison = useStore(comparisonStore, (state) => state.comparison);
  const isOfRun = useRun(() => isOfOpenRun(comparison));
  return isOfRun ? comparison : null;
}

/** Otherwise more was done to the run since, or it is another one. */
function isOfOpenRun(comparison: Comparison | null): boolean {
  const { generation, transport } = runStore.getState();
  return (
    comparison?.generation === generation &&
    comparison.branch === transport.branch &&
    comparison.inputs.length === inputsOfBranch().length
  );
}

/** Computes the baseline with these changes together. */
export function compareWith(change: Change): void {
  const { setup } = baseline()?.tried[0] ?? {};
  if (setup !== undefined) void compute(changed(setup, change));
}

/**
 * Opens the same run under another setup, beside the baseline.
 *
 * @returns false when it was refused
 */
export async function runAgain(wanted: RunSetup | CountedSetup): Promise<boolean> {
  const setup = 'topology' in wanted ? expandSetup(wanted) : wanted;
  const comparison = baseline();
  if (comparison === null || !(await reopen(comparison, setup))) return false;
  void compute(setup);
  return true;
}

/** Opens the baseline or an alternative, at the moment at which the baseline was looked at. */
export async function reopen(comparison: Comparison, setup: RunSetup): Promise<boolean> {
  if (!(await openRun(setup, inputsFor(comparison, setup), comparison.atUs))) return false;
  const { generation } = runStore.getState();
  update((former) => ({ ...former, generation, branch: 0 }));
  return true;
}

/** A workload that was set on the way is changed as the first one is, and a Sentinel that joined as the first ones are. */
function inputsFor({ inputs, tried }: Comparison, setup: RunSetup): readonly TimedInput[] {
  const { workload } = setup;
  const told = sentinelOptions(setup);
  const formerlyTold = sentinelOptions(tried[0]?.setup ?? setup);
  const isToldOtherwise = JSON.stringify(told) !== JSON.stringify(formerlyTold);
  const former: Readonly<Record<string, unknown>> = {
    ...(tried[0]?.setup.workload ?? workload),
  };
  const changes = Object.fromEntries(
    Object.entries(workload).filter(([name, value]) => value !== former[name]),
  );
  const gone = Object.keys(former).filter((name) => !(name in workload));
  return inputs.map(({ atUs, input }) => {
    if (input.type === 'process.add' && told !== null && isToldOtherwise) {
      const [process = input.process] = withSentinelOptions([input.process], told);
      return { atUs, input: { ...input, process } };
    }
    if (input.type !== 'workload.set') return { atUs, input };
    const set = { ...input.workload, ...changes };
    for (const name of gone) Reflect.deleteProperty(set, name);
    return { atUs, input: { ...input, workload: set } };
  });
}

function changed(setup: RunSetup, change: Change): RunSetup {
  const { config, workload, sentinels, asksSentinels } = change;
  return {
    ...setup,
    processes: sentinels ? withSentinelOptions(setup.processes, sentinels) : setup.processes,
    config: { ...setup.config, ...config },
    workload: { ...(asksSentinels ? asking(setup.workload) : setup.workload), ...workload },
  };
}

/** The baseline in force; the open run becomes it when it is none of those compared, or more was done to it. */
function baseline(): Comparison | null {
  const { setup, transport, generation } = runStore.getState();
  const { comparison } = comparisonStore.getState();
  if (isOfOpenRun(comparison) || setup === null) return comparison;
  const inputs = inputsOfBranch();
  const atUs = transport.nowUs;
  const untilUs = Math.max(atUs, (inputs.at(-1)?.atUs ?? 0) + JUDGED_US);
  const next = { inputs, atUs, untilUs, tried: [], generation, branch: transport.branch };
  comparisonStore.setState({ comparison: next });
  void compute(setup);
  return comparisonStore.getState().comparison;
}

function update(change: (comparison: Comparison) => Comparison): void {
  const { comparison } = comparisonStore.getState();
  if (comparison !== null) comparisonStore.setState({ comparison: change(comparison) });
}

/** The open run goes on meanwhile. */
const inTurn = oneAtATime();

async function compute(setup: RunSetup): Promise<void> {
  const { comparison } = comparisonStore.getState();
  if (comparison === null || comparison.tried.some((one) => isSameSetup(one.setup, setup))) return;
  const { untilUs } = comparison;
  const inputs = inputsFor(comparison, setup);
  update(({ tried, ...rest }) => ({ ...rest, tried: [...tried, { setup, outcome: null }] }));
  const answer = await inTurn(() => askHost('run.try', { setup, inputs, untilUs }));
  // More was done to the run meanwhile: what is compared now has other inputs.
  if (comparisonStore.getState().comparison?.inputs !== comparison.inputs) return;
  const outcome = answer.ok ? comparedOutcome(answer.value) : 'failed';
  update(({ tried, ...rest }) => ({
    ...rest,
    tried: tried.map((one) => (one.setup === setup ? { setup, outcome } : one)),
  }));
}

/** Whether two setups make the same run; the scenario's name makes none. */
export function isSameSetup(one: RunSetup, other: RunSetup): boolean {
  return JSON.stringify({ ...one, scenario: '' }) === JSON.stringify({ ...other, scenario: '' });
}

export function comparedOutcome(summary: RunSummary): ComparedOutcome {
  const { failovers, clients, streams } = summary;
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

/** Directives that differ, with their value in the second setup; null = Redis's default. */
export function changedDirectives(
  from: RunSetup['config'],
  to: RunSetup['config'],
): readonly (readonly [directive: string, value: string | null])[] {
  const names = [...new Set([...Object.keys(from), ...Object.keys(to)])];
  return names
    .filter((name) => from[name] !== to[name])
    .map((name) => [name, to[name] ?? null] as const);
}
