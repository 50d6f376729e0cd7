import { Counts, Tally } from '../simulation/Tally.ts';
import type { RemedyCheck } from './checkRemedy.ts';

/** Adds up the results of the checks of recommended remedies. */
export class RemediesTally extends Tally<RemedyCheck> {
  private readonly counts = new Counts();

  add({ seed, mode, advice, problems }: RemedyCheck): string[] {
    for (const key of [`mode ${mode}`, advice]) this.counts.add(key);
    return this.judge(seed, problems);
  }

  summary(): string[] {
    return [...[...this.counts].map((pair) => pair.join(': ')).toSorted(), this.totals];
  }
}
