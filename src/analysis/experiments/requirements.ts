/** Whether what must hold does, for each choice, by the runs that have been played. */
import { spreadOf, type Spread } from '../../formats/questions/metrics.ts';
import type { ManyRuns } from './ManyRuns.ts';
import type { Requirement } from '../../formats/questions/Question.ts';

/** A demand in one case. */
export interface Judged extends Requirement {
  readonly case: number;
  readonly spread: Spread;
  /** Runs that keep within its bound. */
  readonly within: number;
  readonly holds: boolean;
}

export interface Verdict {
  /** By choice. */
  readonly judged: readonly (readonly Judged[])[];
  /** The choices under which all of it holds. */
  readonly holding: readonly number[];
}

export function checkRequirements(many: ManyRuns): Verdict {
  const { choices, cases, must } = many.question;
  const demands = must.flatMap((demand) =>
    [...cases.keys()]
      .filter((index) => (demand.case ?? index) === index)
      .map((index) => ({ ...demand, case: index })),
  );
  const judged = choices.map((_, choice) =>
    demands.map((demand): Judged => {
      const values = many.values(choice, demand.case, demand.figure);
      const within = values.filter((value) => value <= demand.atMost).length;
      const holds = values.length > 0 && within * 100 >= demand.percent * values.length;
      return { ...demand, spread: spreadOf(values), within, holds };
    }),
  );
  const holding = [...choices.keys()].filter((choice) => judged[choice]?.every((one) => one.holds));
  return { judged, holding };
}
