/** Builds the twin of one deployment, tests it, and collects its part of the report. */
import { deflateRawSync } from 'node:zlib';
import { engineApi } from '../../engine/engineApi.ts';
import type { ReadDeployment } from '../../twin/deployment/readDeployments.ts';
import { encodeLink, linkOnPage } from '../../formats/runs/link.ts';
import { DEFAULT_SITE_LATENCY_US } from '../../formats/setup/sites.ts';
import { supervisionOf } from '../../formats/setup/supervisionOf.ts';
import { baseName } from '../../twin/shell/paths.ts';
import { gather, NOTHING, type Gathered } from '../../twin/texts/gather.ts';
import { problemsOf, type Problem } from '../../twin/texts/problemsOf.ts';
import type { T } from '../../i18n/translate.ts';
import { describeRestartVerdict } from '../../sentences/safety/restartWords.ts';
import { describeFact } from '../../sentences/texts/textWords.ts';
import type { CheckedDeployment, CheckedUpgrade, CheckReport, Finding } from './CheckReport.ts';
import { checkUpgrade, type UpgradeOptions } from './checkUpgrade.ts';
import { Deployed } from './Deployed.ts';
import { deploymentFacts } from './deploymentFacts.ts';
import { FileFixer } from './FileFixer.ts';
import { findingOf, findingOfFact, ruleOf, type Site } from './findings.ts';
import { openTwin, type OpenTwin } from './OpenTwin.ts';
import type { Files } from './readSources.ts';
import { RestartCheck } from './RestartCheck.ts';
import { listNames, type Sources } from './Sources.ts';
import { beginRestarts, type RestartTester } from './testRestarts.ts';
import { testTwin } from './testTwin.ts';
import { TwinCheck, type Editing } from './TwinCheck.ts';

export interface CheckSettings extends UpgradeOptions {
  /** The URL of the page that the link opens. */
  readonly page: string;
  readonly restartTester?: RestartTester | undefined;
}

export interface Checked extends Pick<
  CheckReport,
  'findings' | 'remedies' | 'failures' | 'restarts'
> {
  readonly deployment: CheckedDeployment | null;
  readonly upgrade?: CheckedUpgrade | undefined;
  readonly notes?: readonly string[];
}

/** These assumptions decide the verdict, so they are reported as warnings. */
const GUESSES = /^assume(?:ClusterSize|Replicas|Sentinels|Quorum)$/;
const NOT_AS_WRITTEN = 'No failover can be relied on until the errors in the files are fixed.';

/**
 * @param read the deployment that files create, or null for the one that the plain texts describe
 * @param sources the plain texts and the servers that belong to the deployment
 */
export async function checkDeployment(
  read: ReadDeployment | null,
  sources: Sources,
  files: Files,
  settings: CheckSettings,
): Promise<Checked> {
  const { t, onProgress } = settings;
  const gatherWith = (own: ReadDeployment | null): Gathered =>
    sources.texts.reduce(
      (all, [source, reading]) => gather(all, source, reading),
      own ? gather(NOTHING, own.deployment.at.file, own.reading) : NOTHING,
    );
  const gathered = gatherWith(read);
  onProgress('Starting the twin');
  const open = openTwin(gathered, settings);
  const source =
    (gathered.parts.find(({ kind }) => kind !== 'conf') ?? gathered.parts[0])?.source ?? '';
  const name = read?.deployment.name ?? baseName(source);
  const site = { deployment: name, ...(read?.deployment.at ?? placeOf(source, sources)) };
  if (open === null)
    return {
      deployment: null,
      findings: await statedFindings(gathered, { ...site, deployment: null }, sources, null, t),
      remedies: [],
      failures: [],
      restarts: [],
    };
  const deployed = read !== null && open.twin.labels.length > 0 ? new Deployed(read, open) : null;
  const editing = deployed && {
    deployed,
    fixer: new FileFixer(deployed, files, (again) => openTwin(gatherWith(again), settings, open)),
  };
  const stated = await statedFindings(gathered, site, sources, editing, t);
  const { verdict, findings, ...results } = await simulate(open, site, editing, settings);
  const { upgrade, findings: ofUpgrade = [] } = checkUpgrade(open, site, deployed, settings) ?? {};
  const assumptions = assumptionsOf(open, sources, results.restarts, settings);
  const link = linkOf(open, settings.page);
  return {
    deployment: { name, ...deploymentFacts(open.twin), assumptions, verdict, link },
    findings: [...stated, ...guesses(open, site, t), ...findings, ...ofUpgrade],
    upgrade,
    notes: legendOf(open, findings),
    ...results,
  };
}

/** The twin always starts, so it must not report a failover for files that have an error. */
async function simulate(
  open: OpenTwin,
  site: Site & { readonly deployment: string },
  editing: Editing | null,
  { t, onProgress, outageUsMax, restartTester }: CheckSettings,
): Promise<Omit<Checked, 'deployment' | 'notes'> & Pick<CheckedDeployment, 'verdict'>> {
  const isBroken = editing?.deployed.isBroken === true;
  // If those errors stop the twin too, every simulated finding would have the same cause.
  if (isBroken && !open.isServing) {
    const findings = await new RestartCheck([], editing, t).findings(null);
    return { verdict: NOT_AS_WRITTEN, findings, remedies: [], failures: [], restarts: [] };
  }
  const finishRestarts = beginRestarts(open, restartTester);
  const tested = testTwin(open, t, onProgress);
  open.results.push(...tested.report.risks);
  const check = new TwinCheck(open, tested, site, editing, t);
  const failures = check.failures.filter(({ isSinglePoint }) => isSinglePoint || !isBroken);
  const verdict = isBroken && failures.length === 0 ? NOT_AS_WRITTEN : check.verdict;
  const ofFailures = await check.findings(outageUsMax);
  if (finishRestarts !== null) onProgress('Testing restarts');
  const report = await finishRestarts?.();
  const restartCheck = editing && new RestartCheck(report?.results ?? [], editing, t);
  const isSlow = ofFailures.some((finding) => ruleOf(finding) === 'max-outage');
  const ofRestarts = (await restartCheck?.findings(isSlow ? null : outageUsMax)) ?? [];
  const isConsequence = (finding: Finding): boolean =>
    isBroken && !/^(?:one|shared|no)-/.test(finding.id);
  return {
    verdict: report && !isBroken ? `${verdict} ${describeRestartVerdict(report, t)}` : verdict,
    findings: [...ofFailures, ...ofRestarts].filter((finding) => !isConsequence(finding)),
    remedies: tested.now.remedies,
    failures,
    restarts: (restartCheck?.restarts ?? []).filter((one) => !isBroken || one.verdict === 'failed'),
  };
}

/** Without deployment files, findings use the names of the twin, such as A/1. */
function legendOf({ twin }: OpenTwin, findings: readonly Finding[]): readonly string[] {
  const text = findings.map(({ title, detail, fix }) => `${title} ${detail} ${fix}`).join(' ');
  const words = new Set(text.split(/[^\w/]+/));
  const named = twin.labels.length > 0 ? [] : twin.places.filter(([, name]) => words.has(name));
  const list = named.map(([address, name]) => `${name} is ${address}`);
  return list.length === 0 ? [] : [`In the twin, ${listNames(list)}.`];
}

function placeOf(source: string, { servers }: Sources): Omit<Site, 'deployment'> {
  return { file: source, line: servers.has(source) ? null : 1 };
}

/** The same problem in several sources, such as a cluster that is down, is reported once. */
async function statedFindings(
  gathered: Gathered,
  site: Site,
  sources: Sources,
  editing: Editing | null,
  t: T,
): Promise<readonly Finding[]> {
  const byTitle = new Map<string, [Problem, ...Problem[]]>();
  for (const problem of problemsOf(gathered)) {
    const key = `${describeFact(t, problem)} ${problem.file} ${problem.file && problem.line}`;
    const known = byTitle.get(key);
    byTitle.set(key, known ? [...known, problem] : [problem]);
  }
  const findings: Finding[] = [];
  for (const same of byTitle.values()) {
    const [problem] = same;
    const own = placeOf(problem.source, sources);
    const finding = findingOfFact(problem, { ...site, ...own }, t);
    const origin =
      problem.file === undefined
        ? `Source: ${listNames([...new Set(same.map(({ source }) => source))])}.`
        : '';
    const line = own.line === null ? null : finding.line;
    findings.push({
      ...finding,
      line,
      detail: `${finding.detail} ${origin}`.trim(),
      ...(await editing?.fixer.forFact(problem)),
    });
  }
  return findings;
}

function guesses({ twin }: OpenTwin, site: Site, t: T): readonly Finding[] {
  const [title, ...others] = twin.assumptions
    .filter(({ code }) => GUESSES.test(code))
    .map((fact) => describeFact(t, fact));
  const fix =
    'Provide the address of a server or a Sentinel, the output of CLUSTER NODES, or the file of each node.';
  return title === undefined
    ? []
    : [
        findingOf('unknownCount', site.deployment, site, {
          severity: 'warning',
          title,
          detail: others.join(' '),
          fix,
        }),
      ];
}

function assumptionsOf(
  open: OpenTwin,
  sources: Sources,
  restarts: Checked['restarts'],
  { sites, t }: CheckSettings,
): readonly string[] {
  return [
    ...sources.assumptions,
    ...open.twin.assumptions.map((fact) => describeFact(t, fact)),
    ...(sites
      ? [`The round trip between sites is assumed to be ${DEFAULT_SITE_LATENCY_US / 500} ms.`]
      : []),
    ...restartAssumptions(open, restarts),
  ];
}

function restartAssumptions({ run }: OpenTwin, restarts: Checked['restarts']): readonly string[] {
  if (restarts.length === 0)
    return [
      'A process that fails stays down. An automatic restart, which may bring it back without its data, is not simulated.',
    ];
  const { podStartMs } = supervisionOf(run.setup, run.setup.processes[0]);
  return [
    `Restarts are simulated with a small dataset that loads and syncs at once, and a new pod or container starts after ${podStartMs / 1_000} s.`,
    'Probes, hooks and start-up scripts are assumed to have the passwords and certificates that they need.',
    ...(restarts.some(({ kind }) => kind === 'rollout')
      ? [
          'A rollout replaces one pod at a time and one workload after another, and waits until each pod is ready.',
        ]
      : []),
  ];
}

function linkOf(
  { twin: { setup, inputs, atUs }, opened: { world } }: OpenTwin,
  page: string,
): string | null {
  const state = { hash: engineApi.hashWorld(world), outcome: engineApi.observers.outcome(world) };
  let link: string | null = null;
  encodeLink(
    { engineVersion: engineApi.version, setup, inputs, atUs, ...state },
    { deflate: (bytes, done) => done(deflateRawSync(bytes)) },
    (made) => (link = made.ok ? linkOnPage(page, made.value) : null),
  );
  return link;
}
