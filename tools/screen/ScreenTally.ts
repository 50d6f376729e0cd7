/** Totals the results of checking the page against the servers' answers. */
import { writeFileSync } from 'node:fs';
import { Counts, Tally } from '../simulation/Tally.ts';
import type { ScreenResult } from './checkScreen.ts';
import { seconds } from './Judgement.ts';

export class ScreenTally extends Tally<ScreenResult> {
  private readonly kinds = new Counts();
  private readonly checked = new Counts();
  private readonly wrong = new Counts();
  /** Sentences that differ only in their figures and node names are the same sentence. */
  private readonly sentences = new Map<string, string>();
  private readonly sentencesFile: string | undefined;

  /** @param sentencesFile receives the distinct sentences, one a line, with tabs between the languages */
  constructor(options: string, sentencesFile?: string) {
    super(options);
    this.sentencesFile = sentencesFile;
  }

  add({ seed, kind, checked, wrong, sentences }: ScreenResult): string[] {
    this.kinds.add(kind);
    for (const [name, count] of Object.entries(checked)) this.checked.add(name, count);
    for (const one of wrong) this.wrong.add(one.kind);
    for (const line of sentences.map((parts) => parts.join('\t'))) {
      const pattern = line.replaceAll(/\b[A-Z](\/?\d)?\b|\d[\d.,]*( (µs|ms|s)\b)?/g, '#');
      // The first in sort order is kept, so that the file does not depend on the threads' timing.
      if (line <= (this.sentences.get(pattern) ?? line)) this.sentences.set(pattern, line);
    }
    const firstOfKind = wrong.filter(
      (one) => wrong.find(({ kind: other }) => other === one.kind) === one,
    );
    return this.judge(
      seed,
      firstOfKind.map((one) => `${seconds(one.atUs)} ${one.kind}: ${one.claim}. But ${one.why}.`),
    );
  }

  summary(): string[] {
    if (this.sentencesFile !== undefined)
      writeFileSync(
        this.sentencesFile,
        [...this.sentences.values()]
          .toSorted()
          .map((line) => `${line}\n`)
          .join(''),
      );
    return [
      `runs: ${this.kinds.list()}`,
      `false: ${this.wrong.list()}`,
      `${this.checked.total} claims of ${this.checked.size} kinds checked, ${this.wrong.total} false`,
      this.totals,
    ];
  }
}
