import type { CSSProperties } from 'react';
import type { CommonFailure } from '../../../../analysis/runs/experiments/commonFailures.ts';
import { costOf, type FailureCost } from '../../../../analysis/runs/experiments/failureCost.ts';
import { worstHarmOf } from '../../../../analysis/runs/experiments/failureHarm.ts';
import { countUnsafe } from '../../../../analysis/runs/trial/measureHarm.ts';
import { formatInteger } from '../../../../model/base/formatQuantity.ts';
import { useT, type T } from '../../shared/language/useT.ts';
import { opensAtUs } from '../../../store/manyRuns/manyRuns.ts';
import { notify } from '../../../store/notices.ts';
import { cellOf, tryChange, trySetting } from '../../../store/test/table.ts';
import type { TestColumn, Test } from '../../../store/test/test.ts';
import { openTestedRun } from '../../../store/test/testRun.ts';
import { DropItem, DropMenu } from '../../../ui/DropMenu.tsx';
import { describeInputError } from '../../shared/labels/describeInputError.ts';
import { describeChanges, nameVerdict } from '../describeVerdict.ts';
import { SettingItems } from '../SettingItems.tsx';
import { AlikeFailures } from './AlikeFailures.tsx';
import { describeFailure, formatOutage } from './describeFailure.ts';
import { NextStep } from './NextStep.tsx';
import { rankFailures, verdictAt } from './tableRows.ts';
import { useWorkspace } from '../../../store/session/context.ts';
import styles from './Test.module.css';

/**
 * Only the loss of all data fills a bar. These are the shares of a failure without recovery, and of
 * the longest other outage and the largest other loss.
 */
const NO_RECOVERY_SHARE = 0.75;
const LARGEST_SHARE = 0.5;

/** The longest outage that ended, and the largest loss that left the other data. */
interface Scale {
  readonly outageS: number;
  readonly writes: number;
}

function scaleOf(costs: readonly FailureCost[]): Scale {
  const partial = costs.filter((cost) => worstHarmOf(cost) !== 'lostData');
  return {
    outageS: Math.max(1, ...costs.map(({ outageS }) => outageS).filter(Number.isFinite)),
    // A few writes must not look as large as the longest outage.
    writes: Math.max(100, ...partial.map(({ worst }) => countUnsafe(worst))),
  };
}

/** The cost of each failure, as the deployment is configured and with one change. */
export function FailureTable({ test }: { readonly test: Test }) {
  const t = useT();
  const { columns, failures } = test;
  const cells = columns.flatMap((column) => failures.map((failure) => cellOf(column, failure)));
  const planned = cells.flatMap((cell) => (cell.ok ? cell.value : []));
  const scale = scaleOf(planned.flatMap((many) => costOf(many) ?? []));
  const done = planned.reduce((sum, many) => sum + many.done, 0);
  const runs = planned.reduce((sum, many) => sum + many.question.seeds, 0);
  return (
    <table className={styles.table} aria-busy={done < runs}>
      <thead>
        <tr>
          <th scope="col">
            {t('test.failure')}
            {done < runs && (
              <progress max={runs} value={done} aria-label={t('test.progress', { done, runs })} />
            )}
          </th>
          <th scope="col">
            {t(columns[0]?.run.isBroken ? 'test.withoutErrors' : 'test.configured')}
          </th>
          <th scope="col">
            <ChangeMenu test={test} />
          </th>
        </tr>
      </thead>
      <tbody>
        {rankFailures(test).map((failure) => (
          <tr key={failure.id}>
            <th scope="row">
              <div>{describeFailure(t, test, failure)}</div>
              <AlikeFailures {...{ test, failure }} />
              <NextStep {...{ test, failure }} />
            </th>
            {columns.map((column) => (
              <td key={column.label} data-unsure={column.run.isBroken || undefined}>
                {column !== columns[0] && <Verdict {...{ test, failure }} />}
                <Cell {...{ test, column, failure, scale }} />
              </td>
            ))}
            {columns.length === 1 && <td aria-hidden />}
          </tr>
        ))}
      </tbody>
    </table>
  );
}

function ChangeMenu({ test }: { readonly test: Test }) {
  const workspace = useWorkspace();
  const t = useT();
  const [base, changed] = test.columns;
  if (base === undefined) return null;
  const { setup } = base.run;
  const choose = async (setting: string): Promise<void> => {
    const error = await trySetting(workspace, test, setting);
    if (error !== null) notify('said', 'bad', { text: describeInputError(error) });
  };
  return (
    <DropMenu
      look="plain"
      align="start"
      className={styles.menu}
      trigger={<span className={styles.subject}>{changed?.label ?? t('test.trySetting')}</span>}
      hasChevron
    >
      {changed && (
        <DropItem onSelect={() => tryChange(test, '', null)}>{t('test.removeColumn')}</DropItem>
      )}
      <SettingItems setup={setup} onSelect={(setting) => void choose(setting)} />
    </DropMenu>
  );
}

interface CellProps {
  readonly test: Test;
  readonly column: TestColumn;
  readonly failure: CommonFailure;
  readonly scale: Scale;
}

function Verdict({ test, failure }: Pick<CellProps, 'test' | 'failure'>) {
  const t = useT();
  const verdict = verdictAt(test, failure);
  if (verdict === null || verdict.kind === 'noEffect') return null;
  return (
    <b data-verdict={verdict.kind} title={describeChanges(t, verdict)}>
      {nameVerdict(t, verdict)}
    </b>
  );
}

function Bar({ share }: { readonly share: number }) {
  return <i style={{ '--share': share } as CSSProperties} />;
}

function Cell({ test, column, failure, scale }: CellProps) {
  const workspace = useWorkspace();
  const t = useT();
  const cell = cellOf(column, failure);
  if (!cell.ok)
    return <small>{t('test.refusedCell', { why: describeInputError(cell.error) })}</small>;
  const cost = costOf(cell.value);
  if (cost === null) return <small>{t('test.waiting')}</small>;
  const open = (seed: number): void => {
    const run = cell.value.runOf(0, 0, seed);
    if (run !== null) void openTestedRun(workspace, test, { ...run, atUs: opensAtUs(run) });
  };
  const { outageS, medianSeed, runs, plannedRuns, problem } = cost;
  const hasBar = outageS > 0 || cost.isDown;
  const outageShare =
    Number.isFinite(outageS) && !cost.isDown
      ? (outageS / scale.outageS) * LARGEST_SHARE
      : NO_RECOVERY_SHARE;
  return (
    <>
      <button type="button" data-quiet={!hasBar || undefined} onClick={() => open(medianSeed)}>
        {hasBar && <Bar share={outageShare} />}
        {describeOutage(t, cost)}
      </button>
      {remarksOf(t, cost, failure, scale).map(({ text, seed, tone, share }) => (
        <button key={text} type="button" data-tone={tone} onClick={() => open(seed)}>
          {share !== undefined && <Bar share={share} />}
          {text}
        </button>
      ))}
      {failure.isUncertain && <small>{t('test.uncertain')}</small>}
      {problem !== null && <small>{t('test.partly', { why: problem })}</small>}
      {runs < plannedRuns && <small>{t('test.progress', { done: runs, runs: plannedRuns })}</small>}
    </>
  );
}

function describeOutage(t: T, cost: FailureCost): string {
  const { outageS, longestS, errorsMax, worst, failedOver, problem, runs, plannedRuns } = cost;
  if (cost.isDown) return t('test.alreadyDown');
  if (outageS > 0)
    return Number.isFinite(outageS) ? formatOutage(t, outageS) : t('test.noRecovery');
  if (longestS > 0) return t('test.mostlyNoOutage');
  if (runs < plannedRuns) return t('test.noOutageYet');
  const isHarmless = errorsMax + worst.lost + worst.atRisk + failedOver.length === 0 && !problem;
  return t(isHarmless ? 'test.noEffect' : 'test.noOutage', { count: runs });
}

interface Remark {
  readonly text: string;
  /** The run that shows it. */
  readonly seed: number;
  readonly tone: 'lost' | 'warning';
  /** The length of its bar, if it is a loss. */
  readonly share?: number;
}

function remarksOf(
  t: T,
  cost: FailureCost,
  { kind }: CommonFailure,
  scale: Scale,
): readonly Remark[] {
  const { worst, unrecovered, failedOver, runs, outageS } = cost;
  // Such a loss grows with the data that was written before, so the number is no upper limit.
  const lost = worst.reason === 'emptyRestart' ? 'lostData' : 'lost';
  const unsafe = (key: typeof lost | 'atRisk', count: number): Remark[] =>
    count === 0
      ? []
      : [
          {
            text: t(`test.${key}`, { count, writes: formatInteger(count) }),
            seed: worst.seed,
            tone: 'lost',
            share: key === 'lostData' ? 1 : Math.min(1, count / scale.writes) * LARGEST_SHARE,
          },
        ];
  const warn = (key: 'sometimesStuck' | 'unneeded', [seed, ...more]: readonly number[]): Remark[] =>
    seed === undefined
      ? []
      : [{ text: t(`test.${key}`, { some: more.length + 1, runs }), seed, tone: 'warning' }];
  return [
    ...unsafe(lost, worst.lost),
    ...unsafe('atRisk', worst.atRisk),
    ...(Number.isFinite(outageS) ? warn('sometimesStuck', unrecovered) : []),
    // A longer failure needs its failover, although the master is alive.
    ...(kind === 'hang' || kind === 'stall' ? warn('unneeded', failedOver) : []),
  ];
}
