/** Totals the results of checking the page against the servers' answers. */
import { writeFileSync } from 'node:fs';
import { Counts, Tally } from '../simulation/Tally.ts';
import type { ScreenResult } from './checkScreen.ts';
import { seconds } from './Judgement.ts';

export class ScreenTally extends Tally<ScreenResult> {
  private readonly kinds = new Counts();
  private readonly checked = new Counts();
  private readonly wrong = new Counts();
  private readonly sentences = new Set<string>();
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
    for (const sentence of sentences) this.sentences.add(sentence.join('\t'));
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
        [...this.sentences]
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
