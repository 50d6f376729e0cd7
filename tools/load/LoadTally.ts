import { Counts, Tally } from '../simulation/Tally.ts';
import type { LoadResult } from './checkLoad.ts';

export class LoadTally extends Tally<LoadResult> {
  private readonly planted = new Counts();
  private readonly findings = new Counts();

  add({ seed, planted, findings }: LoadResult): string[] {
    this.planted.add(planted);
    for (const kind of new Set(findings.map(([one]) => one))) this.findings.add(kind);
    return this.judge(
      seed,
      findings.map(([kind, text]) => `${planted}, ${kind}: ${text}`),
    );
  }

  summary(): string[] {
    return [
      `planted: ${this.planted.list()}`,
      `runs with findings: ${this.findings.list()}`,
      this.totals,
    ];
  }
}
