import { must } from '../../../model/base/assert.ts';
import type { T } from '../../i18n/translate.ts';
import type { FileFinding } from '../../../model/protocol/FileCheck.ts';
import type { CheckResult } from '../../../analysis/twin/check/CheckResult.ts';
import { idOf } from '../../../analysis/twin/check/findings.ts';
import type { TwinFinding } from '../../../analysis/twin/check/TwinFinding.ts';
import type { GuessCondition } from '../../../analysis/twin/texts/TextReading.ts';
import { describeFact, describeKind } from '../texts/textWords.ts';
import type { DeploymentWords } from './DeploymentWords.ts';
import { describeStated, paragraphOf } from './findingWords.ts';

/** @param words undefined if the finding belongs to no deployment */
export function describeFinding(
  finding: TwinFinding,
  words: DeploymentWords | undefined,
  t: T,
): Omit<FileFinding, 'fixed' | 'subjects' | 'otherLines' | 'isFixTested'> {
  const { severity, evidence, tested, deployment, file, line, condition } = finding;
  const { title, detail, fix } =
    evidence.kind === 'fact'
      ? describeStated(evidence, t)
      : must(words, 'a simulated finding belongs to a deployment').finding(evidence);
  return {
    id: idOf(finding),
    severity,
    title: condition ? t('check.ifGuessIsRight', { text: title }) : title,
    detail: paragraphOf([
      condition && t('check.guess', { guess: describeGuess(condition, t) }),
      detail,
    ]),
    fix: tested ? must(words, 'a tested fix belongs to a deployment').testedFix(tested) : fix,
    diff: tested?.diff ?? '',
    deployment,
    file,
    line,
  };
}

/** The members that use the same guess are named in the guess's own finding. */
function describeGuess({ guess }: GuessCondition, t: T): string {
  const { others: _others, ...params } = guess.params;
  return describeFact(t, { ...guess, params });
}

export function describeObservations({ observations }: CheckResult, t: T): readonly string[] {
  return observations.flatMap(({ kind, facts }) =>
    [describeKind(t, kind) ?? [], facts.map((one) => describeFact(t, one))].flat(),
  );
}
