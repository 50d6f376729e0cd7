import { joinSentences } from '../../../../text/sentences/joinSentences.ts';
import { relocateFailure } from '../../../../analysis/runs/experiments/commonFailures.ts';
import { chooseVerdict } from '../../../../analysis/runs/trial/compareHarm.ts';
import type { Test } from '../../../store/test/test.ts';
import type { T } from '../../shared/language/useT.ts';
import { describeChanges, listMainGains } from '../describeVerdict.ts';
import { describeCondition, describeHarm } from './describeFailure.ts';
import { costAt, rankFailures, verdictAt } from './tableRows.ts';

/** The headline for a tested fix or setting: its verdict, and the worst harm that remains with it. */
export function describeChangeVerdict(t: T, test: Test): string {
  const verdicts = test.failures.map((failure) => verdictAt(test, failure));
  if (verdicts.includes(null)) return t('test.testingChange');
  const countOf = (...kinds: readonly string[]): number =>
    verdicts.filter((verdict) => kinds.includes(verdict?.kind ?? '')).length;
  const better = countOf('helps', 'tradesOff');
  const worse = countOf('worse', 'tradesOff');
  const unknown = countOf('incomparable');
  if (unknown === verdicts.length) return t('test.changeNotTested');
  const [worst] = rankFailures(test, 1);
  const cost = costAt(test, worst, 1);
  const changed = test.columns[1];
  // The sentence is about the changed deployment, so it names the nodes that the machine holds there.
  const harm =
    worst && cost && changed
      ? describeHarm(t, { ...test, columns: [changed] }, relocateFailure(changed.run, worst), cost)
      : '';
  const verdict = chooseVerdict(better > 0, worse > 0);
  return joinSentences([
    verdict === 'noEffect' && test.columns[1]?.isTestedFix
      ? t('test.fixBeyondTable')
      : t(`test.change_${verdict}`, { count: verdict === 'worse' ? worse : better, worse }),
    unknown > 0 ? t('test.changeUnknown', { count: unknown }) : '',
    harm && t('test.withChange', { harm: harm.charAt(0).toLowerCase() + harm.slice(1) }),
  ]);
}

/** Gives the figures of the worst failure that the change improves, and of the worst that it worsens. */
export function describeChangeAmounts(t: T, test: Test): string {
  const rows = rankFailures(test).map((failure) => ({
    failure,
    verdict: verdictAt(test, failure),
  }));
  if (rows.some(({ verdict }) => verdict === null)) return '';
  const gain = rows.find(({ verdict }) => verdict?.fell[0]);
  const cost = rows.find(({ verdict }) => verdict?.rose[0]);
  const sentences = [...new Set([gain, cost])].map((row) => {
    if (!row?.verdict) return '';
    const { fell, rose } = row.verdict;
    const changes = describeChanges(t, { fell: listMainGains(fell), rose: rose.slice(0, 1) });
    return t('helped.ifFailure', {
      failure: describeCondition(t, test, row.failure),
      changes: changes.charAt(0).toLowerCase() + changes.slice(1),
    });
  });
  return joinSentences(sentences);
}
