/**
 * Finds the cause of a harm. Each thing that was done or set is left out in turn, the latest first, and stays out where
 * the same harm remains: what is left is all that it took. Of these the least expected one is named.
 */
import type { Cause, Symptom } from '../../protocol/Diagnosis.ts';
import type { Engine } from '../../engine/Engine.ts';
import { CAUSE_PRIORITY, type Candidate } from './Candidate.ts';
import { candidatesOf, isMost } from './candidates.ts';
import { amountOf, measureImpact, type Impact } from './measureImpact.ts';
import type { Steps } from '../Sandbox.ts';
import { playRun, resumeRun, type Played, type WhatIfRun } from './WhatIfRun.ts';

/** A symptom below this fraction of its original size counts as gone. */
const RESIDUAL_FRACTION = 0.15;

export interface CaseFile {
  readonly run: WhatIfRun;
  /** The run as it was, with copies on the way. */
  readonly played: Played;
  readonly measure: Impact;
  readonly harm: Symptom;
  /** Runs that may be spent on it. */
  readonly trials: number;
}

export function* findCause(engine: Engine, file: CaseFile): Steps<Cause | null> {
  const { run, played, measure, harm } = file;
  const answerMs = engine.look.longestAnswerMs(played.end.world);
  const all = candidatesOf(run, measure, answerMs, engine.look);
  const present = all
    .filter(({ surprise }) => surprise !== 'lack')
    .toSorted((a, b) => b.fromUs - a.fromUs)
    .slice(0, file.trials);
  const needless: Candidate[] = [];
  for (const one of present) {
    const without = yield* measureWithout(engine, file, [...needless, one]);
    if (without !== null && isSame(measure, without, harm)) needless.push(one);
  }
  const core = present.filter((one) => !needless.includes(one));
  const chain = core.toReversed().map(({ element }) => element);
  for (const surprise of CAUSE_PRIORITY.slice(0, CAUSE_PRIORITY.indexOf('loss'))) {
    const found = core.filter((one) => one.surprise === surprise);
    const named = surprise === 'relation' || surprise === 'manner' ? found.slice(0, 1) : found;
    if (named.length > 0) return { named: named.map(({ element }) => element), chain };
  }
  return (
    (yield* findLack(engine, file, all, core)) ??
    (chain.length === 0 ? null : { named: chain, chain })
  );
}

/** Only losses that a deployment must survive: were they too many at once, or did it lack something? */
function* findLack(
  engine: Engine,
  file: CaseFile,
  all: readonly Candidate[],
  core: readonly Candidate[],
): Steps<Cause | null> {
  const chain = core.toReversed().map(({ element }) => element);
  const lost = chain.flatMap((one) =>
    one.kind === 'deed' ? one.inputs.flatMap((input) => ('node' in input ? [input.node] : [])) : [],
  );
  if (lost.length > 1 && isMost(file.run.setup.processes, lost)) return { named: chain, chain };
  for (const one of all.filter(({ surprise }) => surprise === 'lack').slice(0, file.trials)) {
    const with_ = yield* measureWithout(engine, file, [one]);
    if (with_ !== null && isPrevented(file.measure, with_, file.harm))
      return { named: [one.element], chain };
  }
  return null;
}

/** @returns null when such a run cannot be */
function* measureWithout(
  engine: Engine,
  { run, played }: CaseFile,
  left: readonly Candidate[],
): Steps<Impact | null> {
  const changed = left.reduce((next, one) => one.change(next), run);
  const fromUs = Math.min(...left.map((one) => one.fromUs));
  const from = played.snapshots.findLast(({ nowUs }) => nowUs < fromUs);
  const { nowUs: endUs } = played.end;
  try {
    const end = from
      ? yield* resumeRun(from, changed, endUs)
      : (yield* playRun(engine, changed, endUs)).end;
    return yield* measureImpact(changed.setup, end);
  } catch {
    // Nothing follows from a run that the engine cannot compute.
    return null;
  }
}

function isSame(was: Impact, now: Impact, harm: Symptom): boolean {
  return amountOf(now, harm) > amountOf(was, harm) * RESIDUAL_FRACTION;
}

/** Lost writes may exceed the original ones by this many, plus this fraction of all writes, through chance alone. */
const CHANCE_LOSSES = 5;
const CHANCE_FRACTION = 0.1;

/** The symptom is gone, no other has taken its place, and clients still wrote at least half as much as before. */
function isPrevented(was: Impact, now: Impact, harm: Symptom): boolean {
  const unsafe = ({ writes }: Impact): number => writes.lost + writes.atRisk;
  const allowed = unsafe(was) + CHANCE_LOSSES + was.writes.acked * CHANCE_FRACTION;
  const isWorse = unsafe(now) > allowed || now.unserved > was.unserved;
  return now.writes.acked >= was.writes.acked / 2 && !isWorse && !isSame(was, now, harm);
}
