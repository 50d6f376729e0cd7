/**
 * Several inputs in one moment: a site falls at once, and not node by node while the others already fail over.
 *
 * All are checked before any is given. What an earlier one of them has brought about is no refusal of a later one: of two
 * nodes on a machine the second has no power either once the first has none.
 */
import { fail, type Result } from '../base/Result.ts';
import type { Awaitable } from '../base/whenThere.ts';
import type { Answer, RequestError } from '../protocol/messages.ts';
import type { WorldInput } from '../protocol/WorldInput.ts';
import { checkInput } from '../formats/validation/checkInput.ts';

type Given = Answer<{ readonly branched: boolean; readonly branch: number }>;

/** More nodes than any run has. */
const INPUTS_MAX = 2_000;
const BAD_LIST: RequestError = {
  code: 'badList',
  text: `A deed is a list of 1 to ${INPUTS_MAX} inputs.`,
};

/** @param give gives one input at the moment where the world stands, which does not move meanwhile */
export function giveTogether(
  payload: unknown,
  nodeCount: number,
  give: (input: WorldInput) => Awaitable<Given>,
): Awaitable<Given> {
  if (!Array.isArray(payload) || payload.length === 0 || payload.length > INPUTS_MAX)
    return fail(BAD_LIST);
  const inputs: WorldInput[] = [];
  for (const each of payload) {
    const checked: Result<WorldInput, RequestError> = checkInput(each, nodeCount);
    if (!checked.ok) return checked;
    inputs.push(checked.value);
  }
  const answers = inputs.map(give);
  if (!answers.some((answer) => answer instanceof Promise))
    return sumUp(answers as readonly Given[]);
  return Promise.all(answers.map((answer) => Promise.resolve(answer))).then(sumUp);
}

/** Refused only if nothing came of it. */
function sumUp(answers: readonly Given[]): Given {
  const given = answers.flatMap((answer) => (answer.ok ? [answer.value] : []));
  const last = given.at(-1);
  if (last === undefined) return answers[0] ?? fail(BAD_LIST);
  return { ok: true, value: { ...last, branched: given.some(({ branched }) => branched) } };
}
