/** Totals and formats the results of comparing the availability observer with new clients. */
import { Counts, Tally } from '../simulation/Tally.ts';
import type { AvailabilityResult } from './checkAvailability.ts';

export class AvailabilityTally extends Tally<AvailabilityResult> {
  private readonly kinds = new Counts();
  private readonly confirmed = new Counts();
  private changing = 0;

  add({ seed, kind, moments }: AvailabilityResult): string[] {
    this.kinds.add(kind);
    for (const { confirmed, changing } of moments) {
      for (const answer of confirmed) this.confirmed.add(answer);
      this.changing += changing;
    }
    return this.judge(
      seed,
      moments.flatMap(({ findings }) => findings),
    );
  }

  summary(): string[] {
    return [
      `runs: ${this.kinds.list()}`,
      `confirmed by a client: ${this.confirmed.list()}`,
      `${this.confirmed.total} answers confirmed, ${this.changing} changed during the client's attempt`,
      this.totals,
    ];
  }
}
