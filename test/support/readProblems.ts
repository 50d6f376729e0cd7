import { problemsOf } from '../../src/analysis/twin/texts/problemsOf.ts';
import { nodeEnglish } from '../../src/text/sentences/nodeEnglish.ts';
import { english as texts } from '../../src/text/sentences/texts/english.ts';
import {
  describeAdvice,
  describeDetail,
  describeFact,
} from '../../src/text/sentences/texts/textWords.ts';
import { gatherTexts } from './gatherTexts.ts';

const t = nodeEnglish({ texts });

/** Returns the problems that some texts state, as `severity code` and in English. */
export async function readProblems(given: Readonly<Record<string, string>>) {
  const gathered = await gatherTexts(given);
  const problems = problemsOf(gathered);
  const sentences = problems.flatMap((one) =>
    [describeFact, describeDetail, describeAdvice].map((describe) => describe(t, one)),
  );
  const text = sentences.join(' ');
  if (/\{\{|undefined/.test(text)) throw new Error(`a parameter is missing in: ${text}`);
  return { gathered, kinds: problems.map(({ severity, code }) => `${severity} ${code}`), text };
}
