/** Puts a test into words. The headline is made from the same results as the table and the findings. */
import type { CommonFailure } from '../../../../analysis/runs/experiments/commonFailures.ts';
import type { FailureCost } from '../../../../analysis/runs/experiments/failureCost.ts';
import {
  compareWorstFirst,
  isFinished,
  worstHarmOf,
} from '../../../../analysis/runs/experiments/failureHarm.ts';
import { comparePoints, pointIndexOf } from '../../../../analysis/runs/experiments/failureRows.ts';
import { singlePointsOfFailure } from '../../../../analysis/runs/resilience/singlePointsOfFailure.ts';
import type { T } from '../../shared/language/useT.ts';
import { holdsData, isSentinel, nameAt } from '../../../../model/protocol/deployment.ts';
import type { RunSetup } from '../../../../model/protocol/RunSetup.ts';
import { DEFAULT_SERVER, SERVER_LABELS } from '../../../../model/protocol/servers/serverNames.ts';
import { joinSentences } from '../../../../text/sentences/joinSentences.ts';
import {
  describeVerdict,
  listNodes,
} from '../../../../text/sentences/resilience/resilienceWords.ts';
import { nameOf } from '../../../store/nodeNames.ts';
import { cellOf } from '../../../store/test/table.ts';
import { checkOf, deploymentOf, findingsOf, twinOf, type Test } from '../../../store/test/test.ts';
import { describeChangeVerdict } from './describeChangeVerdict.ts';
import { describeHarm, formatOutage } from './describeFailure.ts';
import { costAt, rankFailures } from './tableRows.ts';
import type { RunSession } from '../../../store/session/session.ts';

/** Names the nodes of the resilience check. The open run may have nodes that its setup lacks. */
export function checkedNames(
  session: RunSession,
  { checked, nodes }: Test,
): (node: number) => string {
  return (node) =>
    nameAt(checked?.setup.processes, node, nameAt(nodes, node, nameOf(session, node)));
}

export function describeSubject(t: T, test: Test, unnamed = t('test.openedRun')): string {
  const twin = twinOf(test);
  const isOneOfMany = (checkOf(test)?.twins.length ?? 0) > 1;
  const name = test.name || (test.checked?.historyKey ? unnamed : t('test.linkedRun'));
  const setup = deploymentOf(test)?.setup;
  const parts = [name, isOneOfMany && twin?.name, setup && describeNodes(t, setup, twin?.versions)];
  return parts.filter(Boolean).join(' · ');
}

function describeNodes(t: T, setup: RunSetup, versions: readonly string[] = []): string {
  const { shards, processes, server = DEFAULT_SERVER } = setup;
  const servers = processes.filter((one) => holdsData(one) && one.shard < shards).length;
  const sentinels = processes.filter(isSentinel).length;
  return [
    t('runs.setting_masters', { count: shards }),
    t('runs.replicas', { count: servers - shards }),
    ...(sentinels > 0 ? [t('runs.setting_sentinels', { count: sentinels })] : []),
    ...(versions.length > 0 ? versions : [SERVER_LABELS[server]]),
  ].join(', ');
}

export function describeTest(
  session: RunSession,
  t: T,
  test: Test,
): Record<'headline' | 'basis', string> {
  const [column] = test.columns;
  const [first] = test.failures;
  if (column === undefined || first === undefined) return describeWithoutTable(session, t, test);
  const { setup, isBroken } = column.run;
  const { ratePerSecond: rate, readPercent } = setup.workload;
  const cell = cellOf(column, first);
  const count = cell.ok ? cell.value.question.seeds : 0;
  const basis = [
    t('test.basis', { count, rate, writes: 100 - readPercent }),
    ...describeOmissions(t, setup),
    t(isBroken ? 'test.basisBroken' : 'test.basisSelect'),
  ].join(' ');
  const verdict = test.columns.length > 1 ? describeChangeVerdict(t, test) : '';
  if (isBroken) return { headline: joinSentences([t('check.notAsWritten'), verdict]), basis };
  const result = verdict || describeConfigured(t, test, first, cell.ok);
  const caveat = twinOf(test)?.dependsOnSubstitution ? t('test.substituted') : '';
  return { headline: joinSentences([result, caveat]), basis };
}

/** Leads with the worst harm in the table, and then gives the result of a master's failure. */
function describeConfigured(t: T, test: Test, first: CommonFailure, isPlanned: boolean): string {
  const cost = costAt(test, first);
  if (cost === null) return t(isPlanned ? 'test.running' : 'test.notTested');
  if (cost.isDown) return t('test.down');
  const worse = rankFailures(test).flatMap((failure) => {
    const own = costAt(test, failure);
    const isPoint = pointIndexOf(test, failure) >= 0 && own?.outageS === Infinity;
    const order =
      compareWorstFirst(own, cost) || (isPoint ? comparePoints(test, failure, first) : 0);
    return isFinished(own) && order < 0 ? [{ failure, own }] : [];
  });
  // Lost data and a failure without recovery are both named, and lesser harms only if they are the worst.
  const named = worse
    .filter(({ own }, at) => at === 0 || worstHarmOf(own) === 'noRecovery')
    .filter(
      ({ own }, at, all) =>
        at === all.findIndex((one) => worstHarmOf(one.own) === worstHarmOf(own)),
    )
    .map(({ failure, own }) => describeHarm(t, test, failure, own));
  const remark = describeRemark(t, test, cost);
  const isVital = remark === t('test.incomplete');
  const kill = named.length > 1 ? '' : describeKill(t, test, first, cost);
  return joinSentences([...named, kill, named.length === 0 || isVital ? remark : '']);
}

function describeKill(t: T, test: Test, { kind, nodes }: CommonFailure, cost: FailureCost): string {
  const node = nameAt(test.columns[0]?.run.setup.processes, nodes[0] ?? 0);
  const hasRecovered = Number.isFinite(cost.outageS);
  if (!hasRecovered && findingsOf(test)?.some(({ id }) => id.startsWith('unknown-takeover')))
    return t('test.needsOperator', { node });
  const result = hasRecovered ? 'resumes' : 'stops';
  const length = formatOutage(t, cost.outageS);
  const outcome = t(`test.${result}_${kind === 'kill' ? 'kill' : 'forGood'}`, { node, length });
  const some = hasRecovered ? cost.unrecovered.length : 0;
  return joinSentences([outcome, some > 0 ? t('test.someStop', { some, runs: cost.runs }) : '']);
}

/** Says why the table lacks failures that restart nodes. */
function describeOmissions(t: T, { processes }: RunSetup): readonly string[] {
  return (['operator', 'unsavedSettings', 'sharedFiles'] as const).flatMap((part) => {
    const all = [...processes.keys()].filter((node) => processes[node]?.guessed?.includes(part));
    const nodes = listNodes(all, (node) => nameAt(processes, node), t);
    return all.length === 0 ? [] : [t(`test.omitted_${part}`, { nodes })];
  });
}

/** Names the worst result of the check, which the table could hide. */
function describeRemark(t: T, test: Test, killed: FailureCost): string {
  const findings = findingsOf(test) ?? [];
  const hasRecovered = Number.isFinite(killed.outageS);
  const errors = findings.filter(({ severity }) => severity === 'error').length;
  if (errors > 0) return t('test.errors', { count: errors });
  if (checkOf(test)?.findings && !checkOf(test)?.isComplete) return t('test.incomplete');
  if (findings.length > 0) return t('test.warnings', { count: findings.length });
  const points = test.report?.ok ? singlePointsOfFailure(test.report.value).length : 0;
  return hasRecovered && points > 0 ? t('test.singlePoints', { count: points }) : '';
}

function describeWithoutTable(
  session: RunSession,
  t: T,
  test: Test,
): Record<'headline' | 'basis', string> {
  const { source, report, obstacle, columns } = test;
  const run = session.state;
  if (source?.files.check?.ok === false)
    return { headline: t('test.refused'), basis: source.files.check.error.text };
  const twin = twinOf(test);
  if (source && twin === undefined)
    return { headline: t('test.noDeployment'), basis: t('test.pasteIntro') };
  if (source && twin?.run === null) return { headline: t('test.unreadImage'), basis: '' };
  if (twin?.run && columns.length === 0) {
    const count = twin.run.setup.processes.length;
    return { headline: t('test.tooLarge', { count }), basis: t('test.tooLargeBasis') };
  }
  const why = run.isLive ? 'live' : columns[0] ? 'noMaster' : 'large';
  const basis = obstacle
    ? t(`test.noTable_${obstacle.kind}`, { ...obstacle })
    : t(`test.noTable_${why}`);
  if (obstacle?.kind === 'notInService') return { headline: t('safety.idleLab'), basis };
  if (!report?.ok)
    return { headline: t(source || report ? 'test.notTested' : 'safety.trying'), basis };
  return { headline: describeVerdict(report.value, checkedNames(session, test), t), basis };
}
