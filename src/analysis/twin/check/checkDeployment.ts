/** Builds the twin of one deployment, tests it, and collects its findings and assumptions. */
import { findEviction } from './evictionFacts.ts';
import { DEFAULT_SITE_LATENCY_US } from '../../../model/formats/setup/sites.ts';
import { supervisionOf } from '../../../model/formats/setup/supervisionOf.ts';
import type { RestartResult } from '../../../model/protocol/RestartReport.ts';
import { underGuesses } from '../deployment/assemble/guesses.ts';
import { machineOf } from '../deployment/assemble/machines.ts';
import { needsUnreadImage } from '../deployment/assemble/unreadImages.ts';
import type { ReadDeployment } from '../deployment/readDeployments.ts';
import { gather, NOTHING, withPlan, type Gathered } from '../texts/gather.ts';
import { problemsOf, type TextProblem } from '../texts/problemsOf.ts';
import { surveyOf } from '../texts/reachability/surveyOf.ts';
import { fact, type Fact } from '../texts/TextReading.ts';
import type { DeploymentResult } from './CheckResult.ts';
import { checkUpgrade, type UpgradeCheckOptions } from './checkUpgrade.ts';
import { Deployed } from './Deployed.ts';
import { FileFixer } from './FileFixer.ts';
import { findingOf, findingOfFact, UNREAD_CONTAINER } from './findings.ts';
import { laterElections } from './laterElections.ts';
import { openTwin, type OpenTwin } from './OpenTwin.ts';
import { isUntested, RestartCheck } from './RestartCheck.ts';
import { listNames, type SourceFiles, type Sources } from './Sources.ts';
import {
  aboutNames,
  ASSUMED_COUNTS,
  stateAssumptions,
  substitutionsAmong,
  type Substitution,
} from './substitutions.ts';
import { beginRestarts, type RestartTester } from './testRestarts.ts';
import { testTwin } from './testTwin.ts';
import { TwinCheck, type Editing } from './TwinCheck.ts';
import type { DeploymentSite, FindingSite, TwinFinding } from './TwinFinding.ts';
import type { AcceptedFiles } from './withAcceptedImages.ts';
import { citeFailedNodes } from './citeFailedNodes.ts';
import { folderOf, baseName, pathInside } from '../../../model/base/paths.ts';

export interface CheckSettings extends UpgradeCheckOptions {
  readonly restartTester?: RestartTester | undefined;
  /** Builds each twin and reports what the sources themselves show, but simulates no failure and no fix. */
  readonly skipsSimulations?: boolean;
  /** Tests no deployment that has an unread image, because the user is asked about that image first. */
  readonly asksAboutImages?: boolean;
  /** Receives each twin before its failures are simulated. */
  readonly onOpen?: (twin: OpenedDeployment) => void;
}

export type OpenedDeployment = Pick<
  DeploymentResult,
  'name' | 'open' | 'isBroken' | 'unreadImages'
>;

export interface DeploymentCheck {
  /** Null if the texts describe no deployment. */
  readonly deployment: DeploymentResult | null;
  readonly findings: readonly TwinFinding[];
}

type Simulated = Pick<DeploymentResult, 'tested' | 'singlePoints' | 'restarts' | 'findings'>;

const UNTESTED: Simulated = { tested: null, singlePoints: [], restarts: null, findings: [] };

/** These findings hold even if the files have an error, because they concern missing nodes, placement or storage. */
const STRUCTURAL = /^(?:one|shared|no|old)[A-Z]/;

/**
 * @param read the deployment that files create, or null for the one that the plain texts describe
 * @param sources the plain texts and the servers that belong to the deployment
 */
export async function checkDeployment(
  read: ReadDeployment | null,
  sources: Sources,
  files: AcceptedFiles,
  settings: CheckSettings,
): Promise<DeploymentCheck> {
  const gathered = gatherAll(read, sources);
  settings.onProgress(fact('progressTwin'));
  const open = openTwin(gathered, settings);
  const source =
    (gathered.parts.find(({ kind }) => kind !== 'conf') ?? gathered.parts[0])?.source ?? '';
  const name = read?.deployment.name ?? baseName(source);
  const site = { deployment: name, ...(read?.deployment.at ?? placeOf(source, sources)) };
  if (open === null)
    return { deployment: null, findings: await statedFindings(gathered, null, sources, null) };
  const deployed = read !== null && open.twin.members.length > 0 ? new Deployed(read, open) : null;
  const unread = read?.unreadImages ?? unreadImagesAbove(source, sources, files);
  const { unreadImages, omittedImages } = sortImages(unread, read, settings);
  const assumed = sourceAssumptions(sources, files);
  const problems = problemsOf(gathered);
  const substitutions = substitutionsAmong([
    ...stateAssumptions(gathered, sources, read !== null),
    ...aboutNames('assumeOmitted', omittedImages),
    ...assumed,
    ...open.twin.assumptions,
    ...problems,
  ]);
  const isTestable = canTest(unreadImages, substitutions) && !settings.skipsSimulations;
  const opened = { name, open, isBroken: deployed?.isBroken === true, unreadImages };
  settings.onOpen?.(opened);
  const reopen = (again: ReadDeployment) => openTwin(gatherAll(again, sources), settings, open);
  const editing =
    deployed && isTestable ? { deployed, fixer: new FileFixer(deployed, files, reopen) } : null;
  const stated = await statedFindings(gathered, name, sources, editing);
  const simulated = isTestable ? await simulate(open, site, editing, settings) : UNTESTED;
  const { upgrade = null, findings: ofUpgrade = [] } =
    (isTestable ? checkUpgrade(open, site, deployed, settings) : null) ?? {};
  const locate = (one: TwinFinding) => (deployed ? one : citeFailedNodes(one, open.twin, sources));
  const known = [...open.twin.assumptions, ...problems];
  const results = asConditional(withoutStated(simulated.findings, stated), omittedImages);
  const findings = [
    ...underGuesses(stated, known, 'stated'),
    ...guessedCounts(open, site, sources.servers.size === 0 ? surveyOf(gathered) : null),
    ...findDropped(open, sources, site),
    ...underGuesses([...results.map(locate), ...ofUpgrade], known, 'simulated'),
  ];
  const deployment = {
    ...simulated,
    ...opened,
    site,
    purpose: null,
    substitutions,
    machines: deployed?.members.map(machineOf) ?? [],
    upgrade,
    eviction: isTestable ? findEviction(open, gathered, read) : null,
    assumptions: [...assumed, ...twinAssumptions(open, simulated, settings)],
    findings,
  };
  return { deployment, findings };
}

function canTest(unreadImages: readonly string[], substitutions: readonly Substitution[]): boolean {
  return unreadImages.length === 0 && substitutions.every(({ effect }) => effect !== 'untestable');
}

function gatherAll(read: ReadDeployment | null, { texts }: Sources): Gathered {
  return texts.reduce(
    (all, [source, reading]) => gather(all, source, reading),
    read ? withPlan(NOTHING, read.plan) : NOTHING,
  );
}

/** The twin always starts, so it must not report a passed restart for files that have an error. */
async function simulate(
  open: OpenTwin,
  site: DeploymentSite,
  editing: Editing | null,
  { onProgress, outageUsMax, restartTester }: CheckSettings,
): Promise<Simulated> {
  const isBroken = editing?.deployed.isBroken === true;
  // If those errors stop the twin too, every simulated finding would have the same cause.
  if (isBroken && !open.isServing) {
    const findings = await new RestartCheck([], editing).findings(null);
    return { ...UNTESTED, findings };
  }
  const finishRestarts = beginRestarts(open, restartTester);
  const tested = testTwin(open, onProgress);
  open.results.push(...tested.report.risks);
  const check = new TwinCheck(open, tested, site, editing);
  const ofFailures = await check.findings(outageUsMax);
  if (finishRestarts !== null) onProgress(fact('progressRestarts'));
  const report = await finishRestarts?.();
  const { results = [] } = report ?? {};
  const limitUs = ofFailures.some(({ code }) => code === 'maxOutage') ? null : outageUsMax;
  const ofRestarts = editing ? await new RestartCheck(results, editing).findings(limitUs) : [];
  const isOpen = limitUs !== null && ofRestarts.every(({ code }) => code !== 'maxOutage');
  const ofElections = isOpen ? laterElections(open, tested.report.risks, results, limitUs) : [];
  const reliable = results.filter(({ cause }) => !isBroken || STRUCTURAL.test(cause ?? ''));
  return {
    tested,
    singlePoints: check.singlePoints,
    restarts: report ? { ...report, results: reliable } : null,
    findings: [
      ...ofFailures,
      ...ofRestarts,
      ...ofElections.map((one) => findingOfFact(one, site)),
    ].filter(({ code }) => !isBroken || STRUCTURAL.test(code)),
  };
}

/** The twin shows a replica's other password too, but without its file and line. */
function withoutStated(
  simulated: readonly TwinFinding[],
  stated: readonly TwinFinding[],
): readonly TwinFinding[] {
  const isStated = stated.some(({ code }) => code === 'replicaPassword');
  return simulated.filter(({ code }) => !isStated || code !== 'rejectsPassword');
}

/**
 * Separates the images without which nothing can be tested from those that the twin omits. A runbook
 * must cover every node, so an upgrade needs them all.
 */
function sortImages(
  unread: readonly Fact[],
  read: ReadDeployment | null,
  { asksAboutImages, upgradeTo }: CheckSettings,
): Record<'unreadImages' | 'omittedImages', readonly string[]> {
  const names = [...new Set(unread.flatMap(({ subject }) => subject ?? []))];
  return asksAboutImages || upgradeTo || read === null || needsUnreadImage(read)
    ? { unreadImages: names, omittedImages: [] }
    : { unreadImages: [], omittedImages: names };
}

/** An omitted container may run the node whose absence the simulation has shown. */
function asConditional(
  findings: readonly TwinFinding[],
  omittedImages: readonly string[],
): readonly TwinFinding[] {
  if (omittedImages.length === 0) return findings;
  return findings.map((finding) => ({ ...finding, severity: 'warning', tested: null }));
}

/** A configuration file may belong to a container that was not read. Running servers describe themselves. */
function unreadImagesAbove(
  source: string,
  { servers }: Sources,
  { unreadImages }: AcceptedFiles,
): readonly Fact[] {
  if (servers.size > 0) return [];
  return unreadImages.filter(({ file = '' }) => pathInside(folderOf(file), source) !== null);
}

function sourceAssumptions(sources: Sources, files: SourceFiles): readonly Fact[] {
  const names = listNames(sources.files);
  return [
    ...unreadContainers(files),
    ...(sources.files.length > 1 ? [fact('assumeOneDeployment', { names })] : []),
    ...sources.assumptions,
  ];
}

function unreadContainers({ facts }: SourceFiles): readonly Fact[] {
  const names = new Set(
    facts.flatMap(({ code, subject }) => (UNREAD_CONTAINER.includes(code) && subject) || []),
  );
  return aboutNames('assumeNoOtherNodes', [...names]);
}

function placeOf(source: string, { servers }: Sources): Omit<FindingSite, 'deployment'> {
  return { file: source, line: servers.has(source) ? null : 1 };
}

/** The same problem in several sources, such as a cluster that is down, is reported once. */
async function statedFindings(
  gathered: Gathered,
  deployment: string | null,
  sources: Sources,
  editing: Editing | null,
): Promise<readonly TwinFinding[]> {
  const merged = new Map<string, [TextProblem, ...TextProblem[]]>();
  for (const problem of problemsOf(gathered)) {
    const { code, params, file, line } = problem;
    const key = JSON.stringify([code, params, file, file && line]);
    const known = merged.get(key);
    merged.set(key, known ? [...known, problem] : [problem]);
  }
  const findings: TwinFinding[] = [];
  for (const same of merged.values()) {
    const [problem] = same;
    const own = placeOf(problem.source, sources);
    const finding = findingOfFact(problem, { deployment, ...own });
    const all = problem.file === undefined ? new Set(same.map(({ source }) => source)) : [];
    findings.push({
      ...finding,
      line: own.line === null ? null : finding.line,
      evidence: { kind: 'fact', fact: problem, sources: [...all] },
      tested: await editing?.fixer.forFact(problem),
    });
  }
  return findings;
}

/** One text can describe two deployments, and two node lists can describe two clusters. A twin has only the last. */
function findDropped(
  { twin }: OpenTwin,
  { texts, gathered }: Sources,
  site: DeploymentSite,
): readonly TwinFinding[] {
  const ids = new Set(gathered.nodes?.map(({ id }) => id));
  const source =
    texts.find(([, { nodes }]) => nodes?.every(({ id }) => !ids.has(id)))?.[0] ??
    twin.assumptions.find(({ code }) => code === 'assumeLastDeployment')?.params['source'];
  if (source === undefined) return [];
  const found = fact('unknownOtherDeployment', { source }, 'warning');
  return [findingOfFact({ ...found, isUntested: true }, site)];
}

/** @param survey the commands that show a running deployment, which also give the counts */
function guessedCounts(
  { twin }: OpenTwin,
  site: DeploymentSite,
  survey: Fact['params'] | null,
): readonly TwinFinding[] {
  const facts = twin.assumptions.filter(({ code }) => ASSUMED_COUNTS.includes(code));
  const hasFiles = facts.some(({ code }) => code === 'assumeClusterFiles');
  const advice = survey
    ? fact(`${survey['fix']}_fix`, survey)
    : fact(hasFiles ? 'adviceNodeList' : 'adviceCounts');
  const evidence = { kind: 'guesses', facts, advice } as const;
  return facts.length === 0 ? [] : [findingOf('unknownCount', 'warning', site, evidence)];
}

function twinAssumptions(
  open: OpenTwin,
  { restarts }: Simulated,
  { siteOf }: CheckSettings,
): readonly Fact[] {
  return [
    ...open.twin.assumptions,
    ...(siteOf ? [fact('assumeSites', { rtt: DEFAULT_SITE_LATENCY_US / 500 })] : []),
    ...restartAssumptions(open, restarts?.results ?? []),
  ];
}

function restartAssumptions({ run }: OpenTwin, results: readonly RestartResult[]): readonly Fact[] {
  if (results.length === 0) return [fact('assumeStaysDown')];
  if (results.every(isUntested)) return [];
  const { podStartMs } = supervisionOf(run.setup, run.setup.processes[0]);
  return [
    fact('assumeSmallDataset', { seconds: podStartMs / 1_000 }),
    fact('assumeScriptLogins'),
    ...(results.some(({ kind }) => kind === 'rollout') ? [fact('assumeRollout')] : []),
  ];
}
