/** The factors of an experiment: one or two settings, whose combined values are its choices. */
import { InputError, shortened } from '../InputError.ts';
import { amountOf } from '../settings/amountOf.ts';
import { splitSettings } from '../settings/Setting.ts';
import type { Factor, Question } from './Question.ts';

export const FACTORS_MAX = 2;
export const FACTOR_VALUES_MAX = 12;

/** Sets the factors and their choices. An empty list removes the factors, and keeps the choices. */
export function withFactors(question: Question, factors: readonly Factor[]): Question {
  const { factors: _previous, ...rest } = question;
  return factors.length === 0 ? rest : { ...rest, choices: listCombinations(factors), factors };
}

/** Returns no factors if the choices were edited since, because the choices decide what runs. */
export function factorsOf({ factors = [], choices }: Question): readonly Factor[] {
  const combinations = listCombinations(factors);
  const isCurrent =
    combinations.length === choices.length && combinations.every((one, at) => one === choices[at]);
  return isCurrent ? factors : [];
}

/** Lists every combination of values as a choice. The first factor changes fastest. */
function listCombinations(factors: readonly Factor[]): readonly string[] {
  return factors.reduce<readonly string[]>(
    (choices, { setting, values }, index) =>
      values.flatMap((value) =>
        choices.map((choice) => `${index === 0 ? '' : `${choice}; `}${setting} ${value}`),
      ),
    [''],
  );
}

/**
 * Splits a typed list of values. A comma separates two values, unless the digits after it cannot be a
 * value of their own, as in `10,000`.
 *
 * @returns null if a comma could have either meaning, as the last one in `500, 1,500` could
 */
export function splitValues(typed: string): readonly string[] | null {
  const hasOtherSeparator = /[;；，]|,\s/.test(typed);
  if (hasOtherSeparator && /\d,[1-9]\d\d(?!\d)/.test(typed)) return null;
  return typed.split(/[;；，]|,(?!0\d\d(?!\d))/).map((value) => value.trim());
}

/** Returns the value that each factor has in one of the combinations. */
export function valuesInChoice(factors: readonly Factor[], choice: number): readonly string[] {
  let stride = 1;
  return factors.map(({ values }) => {
    const value = values[Math.floor(choice / stride) % values.length] ?? '';
    stride *= values.length;
    return value;
  });
}

/** Refuses factors whose plot would not show what was simulated. @throws InputError */
export function checkFactors(factors: readonly Factor[]): void {
  const [first, second] = factors.map(({ setting }) => splitSettings(`${setting} 1`)[0]);
  if (first !== undefined && first.name === second?.name && first.value === second.value) {
    const name = shortened(first.name);
    throw new InputError('sameFactor', `Both factors are ${name}. Choose two settings.`, { name });
  }
  for (const { setting, values } of factors) {
    const seen = new Set<string | number>();
    for (const value of values) {
      const line = shortened(`${setting} ${value}`);
      // The appended setting is lost if the value contains a comment or an open quote.
      if (value.trim() === '' || splitSettings(`${setting} ${value}; hz 10`).length !== 2) {
        const text = `"${line}" must be one setting with one value.`;
        throw new InputError('notOneSetting', text, { line });
      }
      const amount = amountOf(setting, value);
      const identity = Number.isNaN(amount) ? value.trim() : amount;
      if (seen.has(identity))
        throw new InputError('sameValue', `"${line}" repeats a value of its factor.`, { line });
      seen.add(identity);
    }
  }
}
