/**
 * Totals and formats the results of checking the page's status headlines against the simulation's
 * actual state.
 */
import { Counts, Tally } from '../simulation/Tally.ts';
import type { WordsResult } from './checkWords.ts';

export class WordsTally extends Tally<WordsResult> {
  private seeds = 0;
  private readonly checked = new Counts();
  private readonly unchecked = new Counts();
  private readonly wrong = new Counts();

  add({ seed, checked, unchecked, wrong }: WordsResult): string[] {
    this.seeds++;
    this.failed += wrong.length;
    for (const code of checked) this.checked.add(code);
    for (const code of unchecked) this.unchecked.add(code);
    for (const { code } of wrong) this.wrong.add(code);
    if (wrong.length === 0) return [];
    const lines = wrong.map(
      ({ atUs, code, sentence, why }) =>
        `  ${(atUs / 1e6).toFixed(3)} s ${code}: "${sentence}" But ${why}.`,
    );
    return [
      `seed ${seed} HAS A FALSE STATEMENT, repeat it with: npm run sim -- --seed ${seed}${this.options}`,
      ...lines,
    ];
  }

  summary(): string[] {
    return [
      `checked: ${this.checked.list()}`,
      `not checked: ${this.unchecked.list()}`,
      `false: ${this.wrong.list()}`,
      `${this.checked.total} sentences of ${this.seeds} runs checked, ${this.failed} false`,
    ];
  }
}
