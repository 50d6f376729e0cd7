/**
 * Refuses the files whose twin could let a test pass that would fail on the real deployment. A twin
 * always starts, and has a default for whatever was not understood.
 */
import type { CheckResult, DeploymentResult } from '../../../analysis/twin/check/CheckResult.ts';
import { idOf, isUnknown } from '../../../analysis/twin/check/findings.ts';
import type { SourceFiles, Sources } from '../../../analysis/twin/check/Sources.ts';
import type { TwinFinding } from '../../../analysis/twin/check/TwinFinding.ts';
import type { KindName } from '../../../analysis/twin/texts/TextReading.ts';
import { modeOf } from '../../../model/formats/settings/withTopology.ts';
import type { T } from '../../../text/i18n/translate.ts';
import { DeploymentWords } from '../../../text/sentences/check/DeploymentWords.ts';
import { describeFinding } from '../../../text/sentences/check/describeFinding.ts';
import { paragraphOf } from '../../../text/sentences/check/findingWords.ts';
import { SourceError } from '../check/SourceError.ts';
import { placeText, type StatedLine } from './listStatedLines.ts';

export interface ReadFiles {
  readonly result: CheckResult;
  readonly sources: Sources;
  readonly files: SourceFiles;
  readonly lines: readonly StatedLine[];
}

const LOGS: readonly KindName[] = ['serverLog', 'sentinelLog', 'messages', 'slowlog'];
/** These findings concern a comment, and a proxy or a server that the test's clients do not use. */
const HARMLESS: readonly string[] = [
  'unknownPurpose',
  'oneProxy',
  'unknownProxy',
  'unknownSkippedServer',
];
/** In nodes.conf and CLUSTER NODES, such a node has the plain port 0. */
const TLS_ONLY_NODE = /:0@\d+\S*,tls-port=[1-9]|,tcp-port=0\b/;
const FINDINGS_LISTED = 5;

/** @returns the only deployment @throws a SourceError */
export function requireServable(read: ReadFiles, t: T): DeploymentResult {
  const { result, sources, files } = read;
  const [log] = sources.texts.find(([, { kind }]) => LOGS.includes(kind)) ?? [];
  if (log !== undefined)
    throw new SourceError(
      `${log} is a log, which shows only a part of a deployment. Provide only the files that deploy or configure the servers.`,
    );
  const [deployment, second] = result.deployments;
  if (second !== undefined) throw severalDeployments(result);
  const tls = findTlsOnlyPlace(read);
  if (tls !== undefined)
    throw new SourceError(
      `${tls}: a node has no plain port, and neither TLS nor a Unix socket is simulated. Provide files with a plain port, such as those of a test environment.`,
    );
  const findings = result.findings.filter((one) => isObstacle(one, deployment));
  if (findings.length > 0) throw new SourceError(describeObstacles(findings, deployment, t));
  if (deployment === undefined)
    throw new SourceError(`${files.all[0]?.name ?? 'the input'} describes no Redis deployment.`);
  if (deployment.open.twin.inputs.some(({ input }) => input.type !== 'node.kill'))
    throw new SourceError(
      `${placeText(deployment.site)} shows a deployment that is not in a steady state, for example with an open slot, a node in a handshake or a replica that is not in sync. Provide its state at another time.`,
    );
  return deployment;
}

function severalDeployments({ deployments }: CheckResult): SourceError {
  const names = deployments.map(({ name, site }) => `${name} (${placeText(site)})`).join(', ');
  return new SourceError(
    `the files describe ${deployments.length} deployments, but only one can be started: ${names}. Provide the files of one of them.`,
  );
}

function findTlsOnlyPlace({ result, sources, files, lines }: ReadFiles): string | undefined {
  const closed = lines.filter(({ name, value }) => name === 'port' && value === '0');
  const assumed = result.deployments
    .flatMap(({ assumptions }) => assumptions)
    .filter(({ code }) => code === 'assumePlainPort')
    .map(({ file = '', line = 1 }) => ({ file, line }));
  const listed = files.all
    .filter(({ name }) => sources.texts.some(([source, { nodes }]) => source === name && nodes))
    .map(({ name, text }) => ({
      file: name,
      line: text.split('\n').findIndex((line) => TLS_ONLY_NODE.test(line)) + 1,
    }))
    .filter(({ line }) => line > 0);
  return [...closed, ...assumed, ...listed].map(placeText)[0];
}

function isObstacle(finding: TwinFinding, deployment: DeploymentResult | undefined): boolean {
  const { severity, code, evidence } = finding;
  // No redis.conf states its replicas, and without Sentinel or Cluster their number decides no failover.
  if (evidence.kind === 'guesses' && deployment)
    return modeOf(deployment.open.twin.setup) !== 'replication';
  if (code === 'unknownDeployment' || HARMLESS.includes(code)) return false;
  return severity === 'error' || isUnknown(finding);
}

function describeObstacles(
  findings: readonly TwinFinding[],
  deployment: DeploymentResult | undefined,
  t: T,
): string {
  const words = deployment && new DeploymentWords(deployment, t);
  const listed = findings.slice(0, FINDINGS_LISTED);
  const causes = listed.map((finding) => {
    const { title, detail, fix } = describeFinding(finding, words, t);
    return `${placeText(finding)}: ${paragraphOf([title, detail, fix])}`;
  });
  const left = findings.length - listed.length;
  const ids = [...new Set(listed.map(idOf))].join(',');
  return paragraphOf([
    ...causes,
    left > 0 ? `slotscope check lists the remaining findings (${left}).` : null,
    deployment &&
      `The simulated nodes might therefore not behave as the real ones do. To start them anyway, accept these findings with --ignore: ${ids}`,
  ]);
}
