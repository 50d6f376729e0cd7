/** Checks each deployment that the sources describe, and decides which findings are accepted. */
import { splitSources } from './splitSources.ts';
import { surveyOf } from '../texts/reachability/surveyOf.ts';
import { fact, type Fact } from '../texts/TextReading.ts';
import { byHarm } from './byHarm.ts';
import { checkDeployment, type DeploymentCheck, type CheckSettings } from './checkDeployment.ts';
import type { CheckResult, DeploymentResult } from './CheckResult.ts';
import { Comments } from './Comments.ts';
import { findingOfFact, isAcceptedBy, isUnknown } from './findings.ts';
import type { Purpose } from './Purpose.ts';
import { purposeHint, reasonToAccept, withPurpose } from './purposes.ts';
import { listNames, Sources, type SourceFiles } from './Sources.ts';
import type { TwinFinding } from './TwinFinding.ts';
import { withAcceptedImages, type AcceptedFiles } from './withAcceptedImages.ts';

/** The ignored findings and the purpose that the user gives on the command line. */
export interface Intent {
  /** The IDs of `--ignore`. */
  readonly ignored: readonly string[];
  /** It applies to every deployment, in place of the purposes that comments state. */
  readonly purpose: Purpose | null;
}

/** @throws a Refusal if a deployment cannot be simulated */
export async function checkSources(
  sources: Sources,
  files: SourceFiles,
  { ignored, purpose }: Intent,
  settings: CheckSettings,
): Promise<CheckResult> {
  const comments = new Comments(files);
  const isAccepted = (one: Fact, deployment: string | null): boolean =>
    reasonOf(findingOfFact(one, { deployment, file: '', line: 1 }), ignored, comments, []) !== null;
  const results = await checkEach(sources, withAcceptedImages(files, isAccepted), settings);
  const deployments = results.flatMap(({ deployment }) =>
    deployment ? withPurpose(deployment, purpose ?? comments.purposeOf(deployment.name)) : [],
  );
  const names = deployments.map(({ name }) => name);
  const general = [
    ...files.facts.filter(isProblem),
    ...(purpose === null && names.length > 0 ? comments.unusedPurposes(names) : []),
  ];
  const found = [
    ...deployments.flatMap(({ findings }) => findings),
    ...results.flatMap(({ deployment, findings }) => (deployment ? [] : findings)),
    ...general.map((one) => findingOfFact(one, { deployment: null, file: '', line: 1 })),
  ];
  const all = names.length + found.length === 0 ? [nothingTested(sources)] : found.toSorted(byHarm);
  const accepted = all.flatMap((finding) => {
    const reason = reasonOf(finding, ignored, comments, deployments);
    return reason === null ? [] : [{ finding, reason }];
  });
  const findings = all.filter((one) => !accepted.some(({ finding }) => finding === one));
  return {
    deployments,
    findings,
    accepted,
    isComplete: !all.some(isUnknown),
    untested: untestedIn(deployments, findings),
    notes: [
      ...deployments.flatMap(noteUntested),
      ...purposeHint(deployments, findings),
      ...sources.notes,
      ...files.facts.filter((one) => !isProblem(one)),
      ...unusedIds(all, ignored, comments),
    ],
    observations: (deployments.length === 0 ? sources.gathered.feedback : []).map(
      ({ kind, facts }) => ({ kind, facts: facts.filter((one) => !isProblem(one)) }),
    ),
  };
}

async function checkEach(
  sources: Sources,
  files: AcceptedFiles,
  settings: CheckSettings,
): Promise<readonly DeploymentCheck[]> {
  // Plain texts and servers add to a single deployment. Beside several, they describe their own.
  const isJoined = files.deployments.length === 1;
  const groups = splitSources(sources, isJoined ? files.deployments[0]?.plan.mode : undefined);
  const [joined = sources, ...separate] = isJoined ? groups : [new Sources(), ...groups];
  const results: DeploymentCheck[] = [];
  for (const read of files.deployments)
    results.push(await checkDeployment(read, joined, files, settings));
  for (const own of separate.filter(({ texts }) => texts.length > 0))
    results.push(await checkDeployment(null, own, files, settings));
  if (groups.length > 1) results.push({ deployment: null, findings: [reportSplit(groups)] });
  return results;
}

/** A node whose file lacks `cluster-enabled` by mistake looks the same as a second deployment. */
function reportSplit([, second]: readonly Sources[]): TwinFinding {
  const names = [...new Set(second?.texts.map(([source]) => source))];
  const found = fact('mixedSources', { names: listNames(names) }, 'warning');
  return findingOfFact(found, { deployment: null, file: names[0] ?? '', line: 1 });
}

/** Returns the reason why a finding is accepted, or null if it is not. */
function reasonOf(
  finding: TwinFinding,
  ignored: readonly string[],
  comments: Comments,
  deployments: readonly DeploymentResult[],
): Fact | null {
  const id = ignored.find((one) => isAcceptedBy(one, finding));
  if (id !== undefined) return fact('acceptedByFlag', { id });
  const comment = comments.ignores.find((one) => comments.accepts(one, finding));
  if (comment !== undefined) return fact('acceptedByComment', { ...comment });
  // A finding that belongs to no single deployment, such as a proxy's, must be acceptable to all.
  const reasons = deployments
    .filter(({ findings }) => finding.deployment === null || findings.includes(finding))
    .map((own) => reasonToAccept(own.purpose, finding, own));
  return reasons.includes(null) ? null : (reasons[0] ?? null);
}

function unusedIds(
  all: readonly TwinFinding[],
  ignored: readonly string[],
  comments: Comments,
): readonly Fact[] {
  const ids = [
    ...ignored.filter((id) => !all.some((finding) => isAcceptedBy(id, finding))),
    ...comments.ignores
      .filter((one) => !all.some((finding) => comments.accepts(one, finding)))
      .map(({ value }) => value),
  ];
  return ids.map((id) => fact(id.includes('/') ? 'noteUnusedId' : 'noteUnusedKind', { id }));
}

/** @param open the findings that have not been accepted */
function untestedIn(
  deployments: readonly DeploymentResult[],
  open: readonly TwinFinding[],
): readonly string[] {
  const outside = open.flatMap(({ evidence, subject, file }) =>
    evidence.kind === 'fact' && evidence.fact.isUntested
      ? String(evidence.fact.params['source'] ?? subject ?? file)
      : [],
  );
  const own = deployments.filter(({ tested }) => tested === null).map(({ name }) => name);
  const doubtful = open.flatMap(
    ({ condition, deployment }) => (condition?.isLikelyError && deployment) || [],
  );
  return [...new Set([...own, ...doubtful, ...outside])];
}

function noteUntested({ unreadImages }: DeploymentResult): readonly Fact[] {
  return unreadImages.length === 0
    ? []
    : [fact('imageNotRead', { names: listNames(unreadImages) })];
}

function isProblem({ severity }: Fact): boolean {
  return severity !== undefined;
}

/** A text that shows no problem is no evidence that the deployment survives a failure. */
function nothingTested({ texts, gathered }: Sources): TwinFinding {
  const site = { deployment: null, file: texts[0]?.[0] ?? '', line: 1 };
  return findingOfFact(fact('unknownDeployment', surveyOf(gathered) ?? {}, 'warning'), site);
}
