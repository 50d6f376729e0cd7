import type { RunMetrics } from '../../../../model/protocol/Measuring.ts';
import { areEqual } from '../../compare/both.ts';
import { listRequestedMetrics } from '../checkMetrics.ts';
import type { ManyRuns } from '../ManyRuns.ts';

/** Copies the finished runs that a changed question shares with its previous version. */
export function reuseRuns(previous: ManyRuns, next: ManyRuns): void {
  const measured = new Set<string>(listRequestedMetrics(previous.question));
  const wanted = new Set(listRequestedMetrics(next.question));
  if (!wanted.isSubsetOf(measured)) return;
  const unwanted = measured.difference(wanted);
  const { choices, firstSeed, seeds } = next.question;
  const places = previous.question.choices.map((text, at) => {
    const place = choices.indexOf(text);
    return areEqual([previous.choices[at], next.choices[place]]) ? place : -1;
  });
  for (const { choice: at, seed, runs } of previous.batches()) {
    const choice = places[at] ?? -1;
    if (choice >= 0 && seed >= firstSeed && seed < firstSeed + seeds)
      next.add({ choice, seed, runs: runs.map((run) => withoutMetrics(run, unwanted)) });
  }
}

/** A reused run must equal a new one, because a finding compares whole runs. */
function withoutMetrics(run: RunMetrics, names: ReadonlySet<string>): RunMetrics {
  if (names.size === 0) return run;
  const kept = Object.entries(run.probed ?? {}).filter(([name]) => !names.has(name));
  return { ...run, probed: Object.fromEntries(kept) };
}
