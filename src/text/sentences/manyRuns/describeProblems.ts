/**
 * Describes the problems that occurred in an experiment's runs, such as a line of the fault script
 * that was rejected, and the number of runs that each problem affects.
 */
import type { ExperimentProblem } from '../../../analysis/runs/experiments/requirements.ts';
import { shorten } from '../../../model/base/shorten.ts';
import type { Question } from '../../../model/formats/questions/Question.ts';
import { passwordsOf } from '../../../model/formats/questions/redactQuestion.ts';
import { redact } from '../../../model/formats/redact.ts';
import type { T } from '../../i18n/translate.ts';
import { describeCase, describeChoice } from './describeQuestion.ts';

const LINE_CHARS = 70;

/**
 * Returns one sentence per problem. A problem shared by all configurations is reported once, with
 * their run counts combined.
 */
export function describeProblems(
  t: T,
  question: Question,
  problems: readonly ExperimentProblem[],
): readonly string[] {
  const groups = Map.groupBy(problems, (one) => `${one.case} ${one.kind} ${one.line}`);
  const sentences = [...groups.values()].flatMap((group) => {
    const [first] = group;
    if (first !== undefined && group.length === question.choices.length) {
      const sum = (key: 'runs' | 'ofRuns'): number =>
        group.reduce((total, one) => total + one[key], 0);
      return describeProblem(t, question, { ...first, runs: sum('runs'), ofRuns: sum('ofRuns') });
    }
    return group.map((problem) =>
      t('runs.problemOfChoice', {
        choice: describeChoice(t, question.choices[problem.choice] ?? ''),
        problem: describeProblem(t, question, problem),
      }),
    );
  });
  // Remove duplicate sentences. A problem that occurs before the first fault is reported by every
  // fault scenario, because they all have the same workload until then.
  return [...new Set(sentences)];
}

function describeProblem(t: T, question: Question, problem: ExperimentProblem): string {
  const passwords = passwordsOf(question);
  const { kind, runs, ofRuns } = problem;
  const sentence = t(`runs.problem_${kind}`, {
    line: shorten(redact(redact(problem.line), passwords), LINE_CHARS),
    why: redact(problem.text, passwords).replace(/\.$/, ''),
    runs: t('runs.problemRuns', { runs, count: ofRuns }),
  });
  const one = question.cases[problem.case];
  // An unnamed fault scenario uses its fault script as its label. If that script has only one line,
  // omit the label, because it would repeat the line that the message already quotes.
  const isNamed = one !== undefined && (one.name !== '' || one.faults.length > 1);
  const isOfCase = problem.line === '' ? kind !== 'noCommand' && kind !== 'noWrite' : isNamed;
  if (question.cases.length === 1 || !isOfCase) return sentence;
  const name = describeCase(t, one, question);
  return t('runs.problemInCase', { problem: sentence, case: name });
}
