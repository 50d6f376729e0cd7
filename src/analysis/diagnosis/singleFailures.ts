/**
 * Checks a deployment's resilience by failing each machine, site and node once in a what-if
 * simulation.
 */
import { OBSERVATION_US } from '../../protocol/Diagnosis.ts';
import { FEW_NODES_MAX } from '../../protocol/Frame.ts';
import type { DomainFailureResult, ResilienceReport } from '../../protocol/ResilienceReport.ts';
import type { Engine, EngineWorld } from '../../engine/Engine.ts';
import { runBudget } from './runBudget.ts';
import { measureImpact } from './measureImpact.ts';
import { failureDomains } from './failureDomains.ts';
import type { Steps } from '../Sandbox.ts';
import { playRun, resumeRun, type WhatIfRun } from './WhatIfRun.ts';
import { watchFuture, type Present } from './watchFuture.ts';
import { probeService } from './probeService.ts';

const SECOND_US = 1_000_000;
/**
 * If a run has only just started, the analysis first waits up to this long for it to serve clients
 * and sync its replicas. Readiness is checked every `SETTLING_STEP_US`.
 */
const SETTLING_US = 30 * SECOND_US;
const SETTLING_STEP_US = 5 * SECOND_US;
/**
 * Upper limit on how long the simulation is observed after each injected failure, however long the
 * configured timeouts are.
 */
const OBSERVATION_US_MAX = 180 * SECOND_US;

/**
 * How long a large cluster is observed after an injected failure, in multiples of the node timeout.
 * Marking a node FAIL takes up to two timeouts. When a whole site fails, many replicas request
 * votes at once and may split the vote, and they retry four timeouts later.
 */
const LARGE_CLUSTER_TIMEOUTS = 7;

/** @param report called with the partial result after each update */
export function* analyzeSingleFailures(
  engine: Engine,
  whole: WhatIfRun,
  askedUs: number,
  report: (known: ResilienceReport) => void,
): Steps<void> {
  const { look } = engine;
  const run = { ...whole, inputs: whole.inputs.filter(({ atUs }) => atUs <= askedUs) };
  const present = yield* settle(engine, run, askedUs);
  const { world } = present.at;
  const service = look.serviceStatusOf(world);
  const isServed = present.measure.unserved === 0;
  const losses = isServed
    ? failureDomains(run.setup, look.summarize(world, []).nodes, service)
    : [];
  const toTry = Math.min(losses.length, runBudget(look.nodeCount(world)));
  const watchedUs = longEnoughUs(engine, world);
  const masters = service.masters.length;
  const known = {
    atUs: world.nowUs,
    watchedUs,
    isServed,
    masters,
    toTry,
    untried: losses.length - toTry,
  };
  const risks: DomainFailureResult[] = [];
  const reportProgress = (): void =>
    report({ ...known, risks: risks.toSorted(worstFirst), isComplete: risks.length === toTry });
  reportProgress();
  for (const { place, inputs } of losses.slice(0, toTry)) {
    const watched = yield* watchFuture(engine, present, inputs, watchedUs);
    const { unserved } = yield* probeService(engine, watched.world);
    risks.push({ ...watched.future, place, unserved });
    reportProgress();
  }
}

function* settle(engine: Engine, run: WhatIfRun, askedUs: number): Steps<Present> {
  let { end: at } = yield* playRun(engine, run, askedUs);
  for (;;) {
    const measure = yield* measureImpact(run.setup, at);
    const isSettled = measure.unserved === 0 && measure.unlinkedReplicas.length === 0;
    if (isSettled || at.world.nowUs >= askedUs + SETTLING_US) return { at, measure };
    at = yield* resumeRun(at, run, at.nowUs + SETTLING_STEP_US);
  }
}

/**
 * Returns how long to observe the simulation after an injected failure: twice the longest failure
 * detection timeout (more in a large cluster), and at least 30 s.
 */
function longEnoughUs({ look }: Engine, world: EngineWorld): number {
  const { sentinels } = look.summarize(world, []);
  const [master = 0] = look.serviceStatusOf(world).masters;
  const config = new Map(
    look.inspectNode(world, master, 'config').rows.map(([name, value]) => [name, value]),
  );
  const waitsMs = [
    config.get('cluster-enabled') === 'yes' ? Number(config.get('cluster-node-timeout')) : 0,
    ...sentinels.map(({ downAfterMs }) => downAfterMs),
  ];
  const times = look.nodeCount(world) > FEW_NODES_MAX ? LARGE_CLUSTER_TIMEOUTS : 2;
  const seconds = Math.ceil((Math.max(...waitsMs) * times) / 1_000);
  return Math.min(OBSERVATION_US_MAX, Math.max(OBSERVATION_US, seconds * SECOND_US));
}

/**
 * Orders failure results by their impact on clients, worst first. If the impact is equal, the
 * smaller failure domain comes first.
 */
function worstFirst(a: DomainFailureResult, b: DomainFailureResult): number {
  return (
    b.unserved - a.unserved ||
    b.servedAfterUs - a.servedAfterUs ||
    b.costs - a.costs ||
    b.endangers - a.endangers ||
    a.place.nodes.length - b.place.nodes.length
  );
}
