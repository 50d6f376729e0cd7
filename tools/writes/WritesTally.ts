import { Counts, Tally } from '../simulation/Tally.ts';
import type { WritesResult } from './checkWrites.ts';

/** Adds up the results of the independent check of acknowledged writes. */
export class WritesTally extends Tally<WritesResult> {
  private acked = 0;
  private atRisk = 0;
  private readonly reasons = new Counts();

  add({ seed, disagreements, broken, repaired }: WritesResult): string[] {
    this.acked += repaired.acked;
    this.atRisk += broken.atRisk;
    for (const [reason, lost] of Object.entries(repaired.lostByReason))
      this.reasons.add(reason, lost);
    return this.judge(seed, disagreements);
  }

  summary(): string[] {
    return [
      `writes: ${this.acked} acknowledged, ${this.atRisk} at risk before the repair, ${this.reasons.total} lost after it`,
      `loss reasons: ${this.reasons.list()}`,
      this.totals,
    ];
  }
}
