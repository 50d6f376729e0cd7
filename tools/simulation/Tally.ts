/** The parts that the tallies of all kinds of random run share. */

/** Number of findings printed for one failed seed. */
const FINDINGS_SHOWN = 4;

/** Adds up the results of one kind of random run. */
export abstract class Tally<Result> {
  passed = 0;
  failed = 0;
  protected readonly options: string;

  /** @param options the command-line options that reproduce a seed */
  constructor(options: string) {
    this.options = options;
  }

  /** Returns the lines to print immediately, which are none for a seed that passed. */
  abstract add(result: Result): string[];

  abstract summary(): string[];

  /** Counts a seed as passed if it has no findings, and otherwise describes its failure. */
  protected judge(seed: number, findings: readonly string[]): string[] {
    this[findings.length === 0 ? 'passed' : 'failed']++;
    if (findings.length === 0) return [];
    const more = findings.length - FINDINGS_SHOWN;
    const shown = [...findings.slice(0, FINDINGS_SHOWN), ...(more > 0 ? [`and ${more} more`] : [])];
    const command = `npm run sim -- --seed ${seed}${this.options}`;
    return [`seed ${seed} FAILED, repeat it with: ${command}`, ...shown.map((line) => `  ${line}`)];
  }

  protected get totals(): string {
    return `${this.passed} passed, ${this.failed} failed`;
  }
}

/** How often each name has occurred. */
export class Counts extends Map<string, number> {
  total = 0;

  add(name: string, times = 1): void {
    this.set(name, (this.get(name) ?? 0) + times);
    this.total += times;
  }

  /** Lists the names with their counts, the commonest first. */
  list(): string {
    const sorted = [...this].toSorted(([a, x], [b, y]) => y - x || (a < b ? -1 : 1));
    return sorted.map((pair) => pair.join(' ')).join(', ') || 'none';
  }
}
