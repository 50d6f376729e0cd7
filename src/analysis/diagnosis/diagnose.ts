/**
 * Diagnoses a run at a given time: what is wrong, why, and what helps. It first detects symptoms by
 * sending writes as a client would, without looking at which faults were injected. It then runs
 * what-if simulations that remove possible causes (`findCause`) and apply possible remedies
 * (`tryRemedy`).
 */
import type { ExternalClientCause } from '../../protocol/causes/causes.table.ts';
import type { Diagnosis, Symptom, RemedyResult } from '../../protocol/Diagnosis.ts';
import type { ActiveCause } from '../../protocol/Summary.ts';
import type { Engine, EngineWorld } from '../../engine/Engine.ts';
import { runBudget } from './runBudget.ts';
import { findCause } from './findCause.ts';
import { amountOf, symptomsIn, measureImpact, type Impact } from './measureImpact.ts';
import { remediesOf, repairsOf, WAIT, type Proposal } from './remediesOf.ts';
import type { Steps } from '../Sandbox.ts';
import { playRun, resumeRun, type WhatIfRun } from './WhatIfRun.ts';
import { tryClientFixes } from './tryClientFixes.ts';
import { rankTrials, tryRemedy, type Incident } from './tryRemedy.ts';

/**
 * An outage that ends within this time is treated as a normal failover and is not diagnosed
 * further.
 */
const AHEAD_US = 15_000_000;

const NOTHING_KNOWN: Omit<Diagnosis, 'atUs'> = {
  symptom: null,
  passesAfterUs: -1,
  cause: null,
  trials: [],
  repairs: [],
  asked: [],
  toTry: 0,
  untried: 0,
  isComplete: false,
};

/** @param report called with the partial result after each update */
export function* diagnose(
  engine: Engine,
  whole: WhatIfRun,
  atUs: number,
  report: (known: Diagnosis) => void,
): Steps<void> {
  const run = { ...whole, inputs: whole.inputs.filter((one) => one.atUs <= atUs) };
  const known: Diagnosis = { ...NOTHING_KNOWN, atUs };
  const { end: now, snapshots } = yield* playRun(engine, run, atUs);
  const measure = yield* measureImpact(run.setup, now);
  const refused = measure.unserved > 0 ? undefined : refusedProgram(engine, now.world);
  if (refused !== undefined)
    return report({
      ...known,
      ...(yield* diagnoseExternalClient(engine, run, now.world, refused)),
    });
  const later = yield* resumeRun(now, run, atUs + AHEAD_US);
  const measureLater = yield* measureImpact(run.setup, later);
  const symptom = lastingSymptom(measure, measureLater);
  const incident = { at: now, measure, symptom };
  if (symptom === null)
    return report({ ...known, ...(yield* diagnoseTransient(engine, run, incident)) });
  report({ ...known, symptom });
  const trials = runBudget(engine.look.nodeCount(now.world));
  const played = { end: later, snapshots };
  const cause = yield* findCause(engine, { run, played, measure: measureLater, symptom, trials });
  const proposals = remediesOf(now.world, run.setup, { symptom, cause }, engine.look);
  const toTry = Math.min(trials, proposals.length);
  const found = { ...known, symptom, cause, toTry, untried: proposals.length - toTry };
  report(found);
  yield* tryEach(engine, incident, proposals.slice(0, toTry), (done) =>
    report({ ...found, trials: done, isComplete: done.length === toTry }),
  );
}

/**
 * Returns the worst symptom that is present in both impact measurements, `now` and `later`. A
 * recurring symptom, such as repeated failovers, counts even if it is present only in `later`,
 * because too few repetitions may have occurred by `now`.
 */
function lastingSymptom(now: Impact, later: Impact): Symptom | null {
  const lasting = symptomsIn(now).find((one) => amountOf(later, one) > 0);
  const repeating = symptomsIn(later).find(
    ({ kind }) => kind === 'restless' || kind === 'flapping',
  );
  return (lasting?.kind === 'unserved' ? lasting : (repeating ?? lasting)) ?? null;
}

/**
 * Diagnoses a symptom that ends without intervention. Reports when it will end, and what would
 * happen if the active faults were undone now.
 */
function* diagnoseTransient(
  engine: Engine,
  { setup }: WhatIfRun,
  incident: Incident,
): Steps<Partial<Diagnosis>> {
  const { world } = incident.at;
  const [symptom = null] = symptomsIn(incident.measure);
  const passing = { ...incident, symptom };
  const waited = symptom === null ? null : yield* tryRemedy(engine, passing, WAIT);
  const budget = runBudget(engine.look.nodeCount(world));
  const proposals = repairsOf(world, setup, engine.look).slice(0, budget);
  const repairs = yield* tryEach(engine, passing, proposals, () => {});
  return { symptom, passesAfterUs: waited?.servedAfterUs ?? -1, repairs, isComplete: true };
}

/** @param report called after each remedy with all results so far, best first */
function* tryEach(
  engine: Engine,
  incident: Incident,
  proposals: readonly Proposal[],
  report: (done: readonly RemedyResult[]) => void,
): Steps<readonly RemedyResult[]> {
  const tried: RemedyResult[] = [];
  let ranked: readonly RemedyResult[] = [];
  for (const proposal of proposals) {
    tried.push(yield* tryRemedy(engine, incident, proposal));
    ranked = rankTrials(tried);
    report(ranked);
  }
  return ranked;
}

function refusedProgram({ look }: Engine, world: EngineWorld): ActiveCause | undefined {
  return look.summarize(world, []).causes.find(({ stops }) => stops === 'program');
}

/**
 * Errors that an external client can avoid by connecting differently: in cluster mode, or to
 * another node.
 */
const MISDIRECTED: ReadonlySet<string> = new Set<ExternalClientCause>([
  'notFollowing',
  'writingReplica',
]);

function* diagnoseExternalClient(
  engine: Engine,
  { setup }: WhatIfRun,
  world: EngineWorld,
  { id, nodes, error }: ActiveCause,
): Steps<Partial<Diagnosis>> {
  const [node = -1] = nodes;
  const named = [{ kind: 'program', id: id as ExternalClientCause, node, error } as const];
  return {
    symptom: { kind: 'refused', amount: nodes.length, answer: error, node },
    cause: { named, chain: named },
    asked: MISDIRECTED.has(id) ? yield* tryClientFixes(engine, world, setup, node) : [],
    isComplete: true,
  };
}
