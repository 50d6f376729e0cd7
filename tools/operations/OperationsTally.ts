import { Counts, Tally } from '../simulation/Tally.ts';
import type { OperationsResult } from './checkOperations.ts';

export class OperationsTally extends Tally<OperationsResult> {
  private readonly events = new Counts();

  add({ seed, problems, events }: OperationsResult): string[] {
    for (const event of events) this.events.add(event);
    return this.judge(seed, problems);
  }

  summary(): string[] {
    return [this.events.list(), this.totals];
  }
}
