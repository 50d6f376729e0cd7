import { useMemo } from 'react';
import type { FailoverPhases } from '../../protocol/Summary.ts';
import type { TimedInput, WorldInput } from '../../protocol/WorldInput.ts';
import { topologyOf } from '../../formats/setup/countSetup.ts';
import { useNodeFacts } from '../../store/nodeFacts.ts';
import { migrationTopic } from '../../analysis/headline/moveHeadline.ts';
import { pickInputs } from '../../store/pickInputs.ts';
import { isClusterRun, runStore, useRun, type RunState } from '../../store/run.ts';
import { useSelection } from '../../store/selection.ts';
import { areClientsFailing } from '../../analysis/headline/service.ts';
import { NO_HEADLINE, chooseHeadline, type Headline } from '../../analysis/headline/headline.ts';
import type { HeadlineFacts } from '../../analysis/headline/HeadlineFacts.ts';
import { isBreaking, faultKindIn } from '../../analysis/headline/faultKindIn.ts';
import { firstWriteAtUs, outageDuringUs } from '../../analysis/outcome.ts';

export interface PageHeadline extends Headline {
  /** Whether the run has had no faults yet. */
  readonly isUntouched: boolean;
}

/** Returns the current headline data, and re-renders only when it changes. */
export function useHeadline(): PageHeadline {
  const nodes = useNodeFacts();
  const selected = useSelection((selection) => selection.node);
  const stage = useRun(stageOf);
  return useMemo(() => {
    const run = runStore.getState();
    if (stage === '' || run.summary === null) return EMPTY_HEADLINE;
    const { summary } = run;
    const { given, hasMore } = faultsApplied(run);
    const faultKind = faultKindIn(given, summary);
    const facts = { summary, nodes, selected, isCluster: isClusterRun(run) };
    const strangers = formingStateOf(run);
    const headline = chooseHeadline({
      ...facts,
      formation: strangers,
      isScripted: hasMore,
      ...faultKind,
    });
    return { ...headline, isUntouched: !faultKind.wasBroken };
  }, [nodes, selected, stage]);
}

const EMPTY_HEADLINE: PageHeadline = { ...NO_HEADLINE, isUntouched: false };

/**
 * Caches each setup's node counts, because counting a thousand nodes on every status update is too
 * slow.
 */
const topologies = new WeakMap<object, ReturnType<typeof topologyOf>>();

/**
 * Returns the progress of creating a cluster from separate nodes. It is null when the simulation
 * serves real clients, because those clients create the cluster themselves.
 */
function formingStateOf({
  setup,
  isLive,
  branches,
  transport,
}: RunState): HeadlineFacts['formation'] {
  if (isLive || setup === null) return null;
  const topology = topologies.get(setup) ?? topologyOf(setup);
  topologies.set(setup, topology);
  const { start, replicasPerMaster } = topology;
  if (start !== 'strangers') return null;
  const inputs = branches.find(({ id }) => id === transport.branch)?.inputs ?? [];
  const haveMet = inputs.some(
    ({ atUs, input }) =>
      atUs <= transport.nowUs &&
      input.type === 'console.command' &&
      input.argv[1]?.toLowerCase() === 'meet',
  );
  return { haveMet, wantReplicas: replicasPerMaster > 0 };
}

/** Returns a key that changes whenever any part of the run that the headline depends on changes. */
function stageOf(run: RunState): string {
  const { summary, generation } = run;
  if (summary === null) return '';
  const { given, hasMore } = faultsApplied(run);
  const failovers = summary.failovers.map((failover) => {
    const { id, outcome, waitingFor } = failover;
    const outageUs = outageDuringUs(summary, failover);
    return [id, outcome, firstWriteAtUs(failover), outageUs, waitStage(waitingFor)].join();
  });
  const causes = summary.causes.map((cause) => Object.values(cause).join());
  const move = migrationTopic(summary.operators, summary.openSlots);
  // Omit the number of the slot that is currently migrating from the change-detection key, because
  // it changes every few milliseconds.
  const moves =
    move &&
    [
      move.code,
      move.move.source,
      move.move.target,
      move.code === 'leftOpen' && move.move.slot,
    ].join();
  const haveMet = formingStateOf(run)?.haveMet;
  const mergers = summary.mergers.map(({ atUs, losers }) => [atUs, losers.length].join());
  const isRefused = areClientsFailing(summary.clients);
  const counts = [
    isRefused,
    summary.faults.length,
    summary.ledger.lost > 0,
    given.length,
    hasMore,
    haveMet,
  ];
  return [generation, ...counts, ...failovers, ...causes, ...mergers, moves].join('/');
}

/**
 * Returns a change-detection key for the reason why a failover is waiting, limited to the details
 * that the headline shows. Details that change constantly, namely the time and the Sentinels'
 * once-a-second replies, are left out.
 */
function waitStage(waitingFor: FailoverPhases['waitingFor']): string {
  if (waitingFor === null) return '';
  const { kind, candidate, have, need, block } = waitingFor;
  const own =
    'ineligible' in waitingFor
      ? [waitingFor.ineligible.length, waitingFor.sentinel, have, need]
      : [waitingFor.denial];
  return [kind, candidate, block, ...own].join();
}

const NO_INPUTS: readonly TimedInput[] = [];
const faultsAmong = pickInputs(isBreaking);

/**
 * Returns the faults that have been applied so far in the run's current history, and whether a
 * scenario script or shared link has more faults scheduled.
 */
export function faultsApplied({ branches, transport }: RunState): {
  readonly given: readonly WorldInput['type'][];
  readonly hasMore: boolean;
} {
  const inputs = branches.find(({ id }) => id === transport.branch)?.inputs ?? NO_INPUTS;
  const given = faultsAmong(inputs).filter(({ atUs }) => atUs <= transport.nowUs);
  // Inputs are in time order, so checking the last one shows whether any are still scheduled.
  const hasMore = (inputs.at(-1)?.atUs ?? 0) > transport.headUs;
  return { given: given.map(({ input }) => input.type), hasMore };
}
