/** Questions and their runs, played in this thread. */
import type { Result } from '../../src/base/Result.ts';
import { engineDoor } from '../../src/host/engineDoor.ts';
import { measureRuns } from '../../src/host/measure/measureRuns.ts';
import { expandSetup } from '../../src/protocol/expandSetup.ts';
import type { WallError } from '../../src/protocol/messages.ts';
import { inquire, playInquiry, type Inquiry } from '../../src/questions/Inquiry.ts';
import type { Case, Question } from '../../src/questions/Question.ts';
import type { Workers } from '../../src/questions/Workers.ts';
import { DEFAULT_SETUP } from '../../src/scenarios/defaultSetup.ts';

export const USUAL_CLUSTER = expandSetup(DEFAULT_SETUP);

export const HERE: Workers = {
  count: 1,
  measure: (plan) => Promise.resolve(measureRuns(engineDoor, structuredClone(plan))),
};

export function valueOf<T>(result: Result<T, WallError>): T {
  if (!result.ok) throw new Error(result.error.text);
  return result.value;
}

export function caseOf(...faults: readonly string[]): Case {
  return { name: '', faults, figures: ['outage'] };
}

/** A master of the usual cluster is killed, once, unless the test says otherwise. */
export function questionOf(own: Partial<Question> = {}): Question {
  const cases = [caseOf('0 kill A')];
  return {
    setup: USUAL_CLUSTER,
    given: '',
    choices: [''],
    cases,
    seeds: 1,
    firstSeed: 1,
    must: [],
    worst: 0,
    ...own,
  };
}

export async function answered(own: Partial<Question>): Promise<Inquiry> {
  const inquiry = valueOf(inquire(questionOf(own)));
  const failure = await playInquiry(inquiry, HERE, () => {});
  if (failure !== null) throw new Error(failure.text);
  return inquiry;
}
