import { applyChanges } from '../../../../analysis/runs/resilience/applyChanges.ts';
import { subjectOf } from '../../../../analysis/runs/resilience/restarts/subjectOf.ts';
import { singlePointsOfFailure } from '../../../../analysis/runs/resilience/singlePointsOfFailure.ts';
import { formatClock } from '../../../../model/base/formatTime.ts';
import { useT } from '../../shared/language/useT.ts';
import type {
  DomainFailure,
  ResilienceReport,
} from '../../../../model/protocol/ResilienceReport.ts';
import type { RestartResult } from '../../../../model/protocol/RestartReport.ts';
import type { WorldInput } from '../../../../model/protocol/WorldInput.ts';
import {
  describeFix,
  describeObstacles,
  describeRisk,
  describeRow,
  describeVerdict,
  describeWarning,
} from '../../../../text/sentences/resilience/resilienceWords.ts';
import {
  describeRemedies,
  describeRestart,
  describeRestartCause,
  describeRestartEffect,
  describeRestartVerdict,
} from '../../../../text/sentences/resilience/restartWords.ts';
import { withoutWriteCounts } from '../../../../text/sentences/resilience/withoutWriteCounts.ts';
import { giveTogether } from '../../../store/actions.ts';
import { behaviourOf, hasSharedMachineOnly } from '../../../store/behaviourOf.ts';
import { tryFix } from '../../../store/test/table.ts';
import { isChangedRun, type Test } from '../../../store/test/test.ts';
import { runFailure } from '../../../store/test/testRun.ts';
import { describeInputError } from '../../shared/labels/describeInputError.ts';
import { checkedNames } from './describeTest.ts';
import { Finding, LinkButton } from './Finding.tsx';
import { POINTS_MAX } from './findingOfRow.ts';
import { headingOfRun } from './findingsHeading.ts';
import { countHarmful } from './tableRows.ts';
import { useRun, useSession, useWorkspace } from '../../../store/session/context.ts';
import { namesOf } from '../../../store/nodeNames.ts';
import styles from './Test.module.css';

/** The findings of the resilience check, for a deployment without files. */
export function RunFindings({ test }: { readonly test: Test }) {
  const session = useSession();
  const workspace = useWorkspace();
  const t = useT();
  const isOneMachine = useRun(
    (run) => !behaviourOf(run.setup).canVarySetup && hasSharedMachineOnly(run),
  );
  const { report, checked, columns } = test;
  const base = columns[0]?.run;
  // The table starts without the run's faults, so a fix for their result does not apply to it.
  const isChanged = isChangedRun(test);
  const fixTrial = ({ fix, place }: DomainFailure, number: number): (() => void) | null => {
    const run = base && fix && !isChanged && applyChanges(base, fix.changes, base.atUs);
    if (!run) return null;
    return () =>
      tryFix(test, t('test.fixOf', { number }), {
        fixed: { ...base, ...run },
        subjects: [{ kind: 'down', nodes: place.nodes }],
        isFixTested: fix.outageUs !== null,
      });
  };
  return (
    <section className={styles.findings}>
      {report === undefined && <h3>{t('test.checking')}</h3>}
      {report?.ok === false && <p>{describeInputError(report.error)}</p>}
      {report?.ok && (
        <Report
          report={report.value}
          nameOf={checkedNames(session, test)}
          hasTable={test.failures.length > 0}
          harmfulRows={countHarmful(test)}
          isInHeadline={test.failures.length === 0}
          onRun={(inputs) => void runFailure(workspace, test, inputs)}
          tryFix={fixTrial}
        />
      )}
      {isChanged && checked && base && (
        <p>{t('test.changedRun', { at: formatClock(checked.atUs, 100_000) })}</p>
      )}
      {isOneMachine && <p>{t('safety.oneMachine')}</p>}
      {checked?.historyKey === undefined && test.name !== '' && <p>{t('test.linkedFiles')}</p>}
    </section>
  );
}

export function EmbeddedFindings() {
  const session = useSession();
  const report = useRun((run) => run.resilience);
  if (report === null || report === 'asked') return null;
  return (
    <section className={styles.findings}>
      <Report
        report={report}
        nameOf={namesOf(session)}
        onRun={(inputs) => void giveTogether(session, inputs)}
      />
    </section>
  );
}

interface ReportProps {
  readonly report: ResilienceReport;
  readonly nameOf: (node: number) => string;
  readonly hasTable?: boolean;
  readonly harmfulRows?: number;
  /** Whether the page's headline already gives the verdict. */
  readonly isInHeadline?: boolean;
  readonly onRun: (inputs: readonly WorldInput[]) => void;
  /** Returns the action that tests a failure's fix, or null if it cannot be tested. */
  readonly tryFix?: (failure: DomainFailure, number: number) => (() => void) | null;
}

function Report(props: ReportProps) {
  const t = useT();
  const { report, nameOf, onRun } = props;
  const points = singlePointsOfFailure(report);
  const harmful = report.restarts?.results.filter(({ cause }) => cause !== null) ?? [];
  // The table has the times, from more runs.
  const isSound = report.risks.length > 0 && report.risks.every((one) => one.servedAfterUs >= 0);
  const verdict =
    props.hasTable && isSound ? t('test.noSinglePoint') : describeVerdict(report, nameOf, t);
  return (
    <>
      <h3>{headingOfRun(t, report, props.harmfulRows)}</h3>
      {points.length === 0 && report.isComplete && !props.isInHeadline && <p>{verdict}</p>}
      <ul>
        {points.slice(0, POINTS_MAX).map((point, at) => {
          const { place, fix, inputs } = point;
          const onTry = props.tryFix?.(point, at + 1);
          const advice = fix ? t('safety.fix', { fix: describeFix(fix, nameOf, t) }) : '';
          return (
            <Finding
              key={`${place.kind} ${place.nodes[0]}`}
              number={at + 1}
              severity="error"
              title={describeWarning(point, report.masters, nameOf, t)}
              texts={[
                describeObstacles(point, nameOf, t),
                'outageUs' in point ? '' : t('safety.byCount'),
                advice,
              ]}
            >
              <LinkButton onClick={() => onRun(inputs)}>{t('test.runFailure')}</LinkButton>
              {onTry && <LinkButton onClick={onTry}>{t('test.tryFix')}</LinkButton>}
            </Finding>
          );
        })}
        {harmful.map((result, at) => (
          <HarmfulRestart
            key={`${result.kind} ${result.nodes[0]}`}
            {...props}
            result={result}
            number={Math.min(points.length, POINTS_MAX) + at + 1}
          />
        ))}
      </ul>
      {points.length > POINTS_MAX && (
        <p>{t('safety.moreLikeIt', { count: points.length - POINTS_MAX })}</p>
      )}
      {report.untried > 0 && <p>{t('diagnosis.untried', { count: report.untried })}</p>}
      {report.restarts && <p>{describeRestartVerdict(report.restarts, t)}</p>}
      <AllFailures {...props} />
    </>
  );
}

function HarmfulRestart({
  result,
  number,
  nameOf,
  onRun,
}: ReportProps & { readonly result: RestartResult; readonly number: number }) {
  const t = useT();
  const { cause, fix, inputs } = result;
  if (cause === null) return null;
  const tested = `${describeRemedies(fix, t)} ${t('safety.restartFixTested')} ${t('safety.restartsHow')}`;
  const effect = `${describeRestart(result, nameOf, t)}: ${describeRestartEffect(result, nameOf, withoutWriteCounts(t))}`;
  return (
    <Finding
      number={number}
      severity="warning"
      title={describeRestartCause(cause, nameOf(subjectOf(result)), t)}
      texts={[effect, fix.length === 0 ? '' : t('safety.fix', { fix: tested })]}
    >
      <LinkButton onClick={() => onRun(inputs)}>{t('test.runFailure')}</LinkButton>
    </Finding>
  );
}

function AllFailures({ report, nameOf, hasTable, onRun }: ReportProps) {
  const counting = useT();
  const t = hasTable ? withoutWriteCounts(counting) : counting;
  const rows = [
    ...report.risks.map(
      (risk) => [describeRow(risk.place, nameOf, t), describeRisk(risk, t), risk] as const,
    ),
    ...(report.restarts?.results ?? []).map(
      (one) =>
        [describeRestart(one, nameOf, t), describeRestartEffect(one, nameOf, t), one] as const,
    ),
  ];
  if (rows.length === 0) return null;
  return (
    <details open={!hasTable}>
      <summary>{t('test.checkedFailures', { count: rows.length })}</summary>
      <p>{t('safety.once')}</p>
      {rows.map(([name, effect, { inputs }]) => (
        <p key={name}>
          <b>{name}</b> {effect}{' '}
          <LinkButton onClick={() => onRun(inputs)}>{t('test.runFailure')}</LinkButton>
        </p>
      ))}
    </details>
  );
}
