/** Rehearses the upgrade of one deployment, and turns the result into its runbook and its findings. */
import { analyzeUpgrade } from '../../analysis/resilience/upgrade/analyzeUpgrade.ts';
import { finish } from '../../analysis/Sandbox.ts';
import { SECOND_US } from '../../base/timeUnits.ts';
import { fullSyncBetween } from '../../twin/texts/versions/fullSyncBetween.ts';
import {
  isApproximated,
  releaseOfServer,
  releaseText,
} from '../../twin/texts/versions/NodeRelease.ts';
import type { T } from '../../i18n/translate.ts';
import { holdsData } from '../../protocol/deployment.ts';
import {
  DEFAULT_SERVER,
  SERVER_LABELS,
  type ServerName,
} from '../../protocol/servers/serverNames.ts';
import type { UpgradeReport, UpgradeStep } from '../../protocol/UpgradeReport.ts';
import { formatOutage } from '../../sentences/safety/resilienceWords.ts';
import { lastRollbackStep, UpgradeWords } from '../../sentences/safety/UpgradeWords.ts';
import type { CheckedUpgrade, Finding, RunbookStep } from './CheckReport.ts';
import type { Deployed } from './Deployed.ts';
import { deploymentFacts } from './deploymentFacts.ts';
import { findingOf, type Site, type Words } from './findings.ts';
import type { OpenTwin, TwinSettings } from './OpenTwin.ts';
import { listNames } from './Sources.ts';

export interface UpgradeOptions extends TwinSettings {
  /** The server of `--upgrade-to`. */
  readonly upgradeTo?: ServerName;
  /** The longest outage that passes, or null. */
  readonly outageUsMax: number | null;
  readonly onProgress: (text: string) => void;
  readonly t: T;
}

interface UpgradeSettings {
  readonly to: ServerName;
  /** False if the twin does not show the errors of the files. */
  readonly isTestable: boolean;
  /** Whether `--server` has replaced the releases in the sources. */
  readonly isOverridden: boolean;
  readonly outageUsMax: number | null;
}

type Found = readonly (readonly [code: string, Words])[];

/** Returns null without `--upgrade-to`. */
export function checkUpgrade(
  open: OpenTwin,
  site: Site & { readonly deployment: string },
  deployed: Deployed | null,
  { upgradeTo: to, server, outageUsMax, onProgress, t }: UpgradeOptions,
): { readonly upgrade: CheckedUpgrade; readonly findings: readonly Finding[] } | null {
  if (to === undefined) return null;
  onProgress('Rehearsing the upgrade');
  const settings = { to, outageUsMax, isTestable: !deployed?.isBroken, isOverridden: !!server };
  const report = rehearse(open, settings);
  const { runbook, rollout } = report;
  const words = new UpgradeWords(report, open.run.setup, operatorNames(open), t);
  const downgrade = downgradeOf(open, settings, report);
  const shown = downgrade === null ? runbook : null;
  const upgrade: CheckedUpgrade = {
    deployment: site.deployment,
    to,
    verdict: downgrade === null ? report.verdict : 'failed',
    summary: downgrade ?? words.verdict,
    obstacles: words.obstacles,
    method: shown?.method ?? null,
    steps: shown?.steps.map((step) => stepOf(open, step, words.step(step, shown), words)) ?? [],
    downtimeSeconds: shown && shown.outageUs / SECOND_US,
    lostWrites: shown && shown.lost + shown.atRisk,
    lastRollbackStep: shown && lastRollbackStep(shown),
    rollback: shown ? words.rollback(shown) : '',
    caveats: shown ? words.caveats(shown) : [],
    rollout: rollout && { verdict: rollout.result.verdict, summary: words.rollout(rollout) },
  };
  const found = [
    ...verdictFindings(upgrade, settings),
    ...rolloutFindings(open, report, upgrade),
    ...versionFindings(open, settings),
  ];
  return {
    upgrade,
    findings: found.map(([code, one]) => findingOf(code, site.deployment, site, one)),
  };
}

function rehearse({ run, present, twin }: OpenTwin, settings: UpgradeSettings): UpgradeReport {
  const { to, isTestable, isOverridden } = settings;
  if (present === null || !isTestable)
    return { to, verdict: 'untested', runbook: null, obstacles: [], rollout: null };
  // A node whose release is unknown is like the others, but is never assumed to be upgraded already.
  const isOpen =
    (run.setup.server ?? DEFAULT_SERVER) === to ||
    twin.releases.some((one) => one && isApproximated(one));
  const approximated = [...run.setup.processes.keys()].filter((node) => {
    const own = twin.releases[node];
    return !isOverridden && (own ? isApproximated(own) : isOpen);
  });
  return finish(analyzeUpgrade(run, present.at, to, approximated));
}

/** The twin cannot show a downgrade from a release that it simulates as the target itself. */
function downgradeOf(
  { twin }: OpenTwin,
  { to, isOverridden }: UpgradeSettings,
  { runbook }: UpgradeReport,
): string | null {
  const isRelaxed = runbook?.method === 'relaxed';
  const newer = twin.releases.find(
    (one, node) =>
      one !== undefined &&
      holdsData(twin.setup.processes[node]) &&
      fullSyncBetween(one, releaseOfServer(to), isRelaxed) === 'fails',
  );
  return newer === undefined || runbook === null || isOverridden
    ? null
    : `No order in place is safe, because ${SERVER_LABELS[to]} cannot load the snapshots of ${releaseText(newer)}.`;
}

/** An operator knows a node by its name in the files, or else by its address. */
function operatorNames({ twin, nameOf }: OpenTwin): (node: number) => string {
  const { nodes } = deploymentFacts(twin);
  const isPlaced = (node: number): boolean =>
    twin.places.some(([, name]) => name === nodes[node]?.name) ||
    twin.setup.processes[node]?.files?.nodesConf !== undefined;
  return (node) =>
    twin.labels[node] ?? (isPlaced(node) ? (nodes[node]?.address ?? '') : nameOf(node));
}

function stepOf(
  open: OpenTwin,
  step: UpgradeStep,
  title: string,
  words: UpgradeWords,
): RunbookStep {
  const nameOf = operatorNames(open);
  return {
    kind: step.kind,
    title,
    lines: words.actions(step),
    actions: step.actions.map(({ type, ...action }) => ({
      type,
      nodes: ('nodes' in action ? action.nodes : [action.node]).map(nameOf),
      ...('argv' in action && { argv: action.argv }),
      ...('until' in action && { until: action.until }),
    })),
    downtimeSeconds: step.outageUs / SECOND_US,
    crashes: step.crashes.map((crash) => ({
      moment: crash.moment,
      summary: words.crash(crash),
      downtimeSeconds: crash.isServed ? crash.outageUs / SECOND_US : null,
      lostWrites: crash.lost,
      writesAtRisk: crash.atRisk,
    })),
    canRollBack: step.canRollBack,
  };
}

function verdictFindings(upgrade: CheckedUpgrade, { outageUsMax }: UpgradeSettings): Found {
  const { verdict, summary: title, obstacles, method, caveats, downtimeSeconds } = upgrade;
  if (verdict === 'untested') return [['unknownUpgrade', { severity: 'error', title }]];
  if (verdict === 'failed')
    return [['upgradeUnsafe', { severity: 'error', title, detail: obstacles.join(' ') }]];
  const outageUs = (downtimeSeconds ?? 0) * SECOND_US;
  const found: [string, Words][] = [];
  if (method !== null && method !== 'keepFiles')
    found.push(['unknownUpgradeData', { severity: 'warning', title: caveats[0] ?? '' }]);
  if (outageUsMax !== null && outageUs > outageUsMax) {
    const slow = `The upgrade stops writes for ${formatOutage(outageUs)}, which is longer than --max-outage (${formatOutage(outageUsMax)}).`;
    found.push(['upgradeOutage', { severity: 'error', title: slow }]);
  }
  return found;
}

function rolloutFindings(
  open: OpenTwin,
  { rollout }: UpgradeReport,
  upgrade: CheckedUpgrade,
): Found {
  const hasRollout = rollout !== null || open.restarts.some(({ kind }) => kind === 'rollout');
  if (!hasRollout || upgrade.verdict !== 'passed') return [];
  const { result, risk, worstCrash } = rollout ?? {};
  const about = { detail: upgrade.rollout?.summary ?? '', fix: 'Follow the runbook instead.' };
  const of = (code: string, severity: Words['severity'], title: string): Found => [
    [code, { severity, title, ...about }],
  ];
  if (result?.verdict === 'failed')
    return of('upgradeRollout', 'error', 'An upgrade that only changes the image does harm.');
  if (result?.verdict !== 'passed')
    return of(
      'unknownUpgradeRollout',
      'warning',
      'The result of changing only the image is unknown.',
    );
  return risk !== null || worstCrash?.result.verdict === 'failed'
    ? of(
        'upgradeRollout',
        'warning',
        'An upgrade that only changes the image does harm if a master crashes.',
      )
    : [];
}

function versionFindings({ twin }: OpenTwin, { isOverridden }: UpgradeSettings): Found {
  const stated = twin.releases.filter((one) => one !== undefined);
  const others = [...new Set(stated.filter(isApproximated).map(releaseText))];
  const unknown = twin.setup.processes.length - stated.length;
  if (isOverridden || others.length + unknown === 0) return [];
  const title =
    others.length > 0
      ? `The upgrade was rehearsed from the nearest simulated server, and not from ${listNames(others)}.`
      : `The sources do not state the version of some nodes (${unknown}), so it was assumed for the upgrade.`;
  const fix =
    others.length > 0
      ? 'Confirm the runbook on a copy of the deployment.'
      : 'Use --discover, provide the INFO of every node, or name the version with --server.';
  return [['unknownUpgradeVersion', { severity: 'warning', title, fix }]];
}
