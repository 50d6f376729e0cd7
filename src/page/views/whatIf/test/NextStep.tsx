import type { CommonFailure } from '../../../../analysis/runs/experiments/commonFailures.ts';
import {
  isFinished,
  worstHarmOf,
  worstSeedOf,
} from '../../../../analysis/runs/experiments/failureHarm.ts';
import { tooLargeToCompare } from '../../../../analysis/runs/compare/tooLargeToCompare.ts';
import { openWhatWouldHaveHelped } from '../../../store/helped/openWhatWouldHaveHelped.ts';
import { opensAtUs } from '../../../store/manyRuns/manyRuns.ts';
import { runOfCell } from '../../../store/test/table.ts';
import type { Test } from '../../../store/test/test.ts';
import { openTestedRun } from '../../../store/test/testRun.ts';
import { useT } from '../../shared/language/useT.ts';
import { LinkButton, showFinding } from './Finding.tsx';
import { findingOfRow, LOOKUP_NOTE } from './findingOfRow.ts';
import { costAt } from './tableRows.ts';
import { useWorkspace } from '../../../store/session/context.ts';

/** Leads from a harmful row to its finding or, if it has none, to the changes that would have helped. */
export function NextStep({
  test,
  failure,
}: {
  readonly test: Test;
  readonly failure: CommonFailure;
}) {
  const workspace = useWorkspace();
  const t = useT();
  const cost = costAt(test, failure);
  const harm = isFinished(cost) ? worstHarmOf(cost) : null;
  if (cost === null || harm === null) return null;
  const number = findingOfRow(test, failure, harm);
  if (number !== null)
    return (
      <LinkButton onClick={() => showFinding(number)}>
        {number === LOOKUP_NOTE ? t('test.toNote') : t('test.toFinding', { number })}
      </LinkButton>
    );
  const run = runOfCell(test.columns[0], failure, worstSeedOf(cost));
  if (run === null || tooLargeToCompare(run) !== null) return null;
  const open = async (): Promise<void> => {
    if (await openTestedRun(workspace, test, { ...run, atUs: opensAtUs(run) }))
      openWhatWouldHaveHelped();
  };
  return <LinkButton onClick={() => void open()}>{t('helped.tab')}</LinkButton>;
}
