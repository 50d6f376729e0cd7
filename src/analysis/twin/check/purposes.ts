/** Decides which findings a deployment's purpose accepts, and which it makes errors. */
import { conditionOf } from '../deployment/assemble/guesses.ts';
import { fact, type Fact } from '../texts/TextReading.ts';
import { losesData } from './byHarm.ts';
import type { DeploymentResult } from './CheckResult.ts';
import { findingOfFact } from './findings.ts';
import { isUntested } from './RestartCheck.ts';
import { PURPOSES, type Purpose } from './Purpose.ts';
import type { TwinFinding } from './TwinFinding.ts';

export function withPurpose(
  deployment: DeploymentResult,
  purpose: Purpose | null,
): DeploymentResult {
  if (purpose !== 'durable') return { ...deployment, purpose };
  const { eviction, site } = deployment;
  const all = [...deployment.findings, ...(eviction ? [findingOfFact(eviction, site)] : [])];
  const findings = all.map((one): TwinFinding => (losesData(one) ? asError(one) : one));
  // Only a restart shows whether the data survives, so a check without one must not pass as complete.
  const isOpen = (deployment.restarts?.results ?? []).every(isUntested) && !deployment.isBroken;
  const untested = findingOfFact(fact('unknownDurability', {}, 'warning'), site);
  return { ...deployment, purpose, findings: isOpen ? [...findings, untested] : findings };
}

function asError(finding: TwinFinding): TwinFinding {
  const { condition } = finding;
  if (condition === undefined) return { ...finding, severity: 'error' };
  return { ...finding, condition: conditionOf(condition.guess, 'error') };
}

/** Returns the reason why a purpose accepts a finding, or null if it does not. */
export function reasonToAccept(
  purpose: Purpose | null,
  finding: TwinFinding,
  deployment: DeploymentResult,
): Fact | null {
  if (purpose === 'cache') return isOnlyLoss(finding, deployment) ? fact('acceptedCache') : null;
  if (purpose !== 'development') return null;
  const { code, evidence } = finding;
  if (code === 'unknownVersionSeries') return fact('acceptedVersion');
  if (UNTESTED_RESTARTS.has(code)) return fact('acceptedRestart');
  if (evidence.kind === 'harmfulRestart')
    return evidence.cause === 'restartLoop' ? null : fact('acceptedRestart');
  // A missing replica is no longer a matter of size if the replica exists and cannot sync.
  const isWorking = deployment.open.present === null || deployment.open.isServing;
  // The code `singlePoint` means that enough nodes remain, and that the failover itself is broken.
  const isSmall = evidence.kind === 'singlePoint' && code !== 'singlePoint' && isWorking;
  return isSmall || evidence.kind === 'placement' || REDUNDANCY.has(code)
    ? fact('acceptedDevelopment')
    : null;
}

/** The further findings that only concern redundancy. */
const REDUNDANCY: ReadonlySet<string> = new Set([
  'quorumOfAll',
  'oneProxy',
  'unknownProxy',
  'serviceOfFirstMaster',
  'unknownTakeover',
  'unknownCount',
]);

/** These findings leave only the result of a restart open. A probe or a choice of roles can also prevent the first start. */
const UNTESTED_RESTARTS: ReadonlySet<string> = new Set([
  'unknownOperator',
  'unknownChartVersion',
  'unknownHook',
  'unknownStop',
  'unknownOwnReplica',
  'unknownRestartFiles',
  'unknownRestartDetached',
  'unknownDataVolume',
  'unknownVersionRestart',
]);

/** Whether the deployment recovers from every restart with this cause, apart from its data. */
function isOnlyLoss(finding: TwinFinding, { restarts }: DeploymentResult): boolean {
  const { code, evidence } = finding;
  if (code === 'infoEvicted') return true;
  // If a cluster node may also lose its nodes.conf, `noVolume` reports that.
  if (code === 'unknownOperator') return true;
  if (evidence.kind !== 'harmfulRestart' || !losesData(finding)) return false;
  // Only a simulation shows whether a node that has lost its nodes.conf rejoins its cluster.
  if (evidence.result === null) return evidence.cause !== 'noVolume';
  const results = restarts?.results.filter(({ cause }) => cause === evidence.cause) ?? [];
  return results.every(({ harms }) => harms.length === 0);
}

/**
 * Returns a note about `--purpose`, if a purpose would accept an error or change a finding about data.
 *
 * @param open the findings that have not been accepted
 */
export function purposeHint(
  deployments: readonly DeploymentResult[],
  open: readonly TwinFinding[],
): readonly Fact[] {
  const unstated = deployments.filter(({ purpose }) => purpose === null);
  const changes = (purpose: Purpose, finding: TwinFinding, one: DeploymentResult): boolean =>
    purpose === 'durable'
      ? losesData(finding) && finding.severity !== 'error'
      : reasonToAccept(purpose, finding, one) !== null &&
        (finding.severity === 'error' || losesData(finding));
  const purposes = PURPOSES.filter((purpose) =>
    unstated.some((one) =>
      open
        // A proxy belongs to no single deployment.
        .filter((finding) => finding.deployment === null || one.findings.includes(finding))
        .some((finding) => changes(purpose, finding, one)),
    ),
  );
  return purposes.length === 0
    ? []
    : [fact('notePurpose', { purposes: purposes.toReversed().join('|') })];
}
