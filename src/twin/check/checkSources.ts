/** Checks each deployment that the sources describe, and decides which findings are accepted. */
import { membersIn } from '../deployment/assemble/Deployment.ts';
import { fact, type Fact } from '../texts/TextReading.ts';
import { checkDeployment, type Checked, type CheckSettings } from './checkDeployment.ts';
import type { CheckResult } from './CheckResult.ts';
import { acceptancesIn, accepts, findingOfFact, isUnknown, type Acceptance } from './findings.ts';
import { Sources, type Files } from './Sources.ts';
import type { TwinFinding } from './TwinFinding.ts';

/**
 * @param ignored the IDs that `--ignore` accepts
 * @throws a Refusal if a deployment cannot be simulated
 */
export async function checkSources(
  sources: Sources,
  files: Files,
  ignored: readonly string[],
  settings: CheckSettings,
): Promise<CheckResult> {
  // Plain texts and servers add to a single deployment. Beside several, they describe one of their own.
  const isJoined = files.deployments.length === 1;
  const results: Checked[] = [];
  for (const read of files.deployments)
    results.push(await checkDeployment(read, isJoined ? sources : new Sources(), files, settings));
  if (!isJoined && sources.texts.length > 0)
    results.push(await checkDeployment(null, sources, files, settings));
  const deployments = results.flatMap(({ deployment }) => deployment ?? []);
  const general = files.facts
    .filter(isProblem)
    .map((one) => findingOfFact(one, { deployment: null, file: '', line: 1 }));
  const found = [...results.flatMap(({ findings }) => findings), ...general];
  const all = (deployments.length + found.length === 0 ? [nothingTested(sources)] : found).toSorted(
    (a, b) => rankOf(a) - rankOf(b),
  );
  const acceptances = [...ignored.map((id) => ({ id })), ...commentsOf(files)];
  const isAccepting = ({ id, file }: Acceptance, finding: TwinFinding): boolean => {
    // In a file with several deployments, a kind alone would also accept the findings of the others.
    const isShared =
      files.deployments.filter(({ deployment }) => deployment.at.file === file).length > 1;
    return (
      (id.includes('/') || !isShared) &&
      accepts({ id, ...(file && { file }) }, finding, filesOf(finding, files))
    );
  };
  const accepted = all.filter((finding) => acceptances.some((one) => isAccepting(one, finding)));
  const unused = acceptances.filter((one) => !all.some((finding) => isAccepting(one, finding)));
  return {
    deployments,
    findings: all.filter((finding) => !accepted.includes(finding)),
    accepted,
    isComplete: !all.some(isUnknown),
    notes: [
      ...sources.notes,
      ...files.facts.filter((one) => !isProblem(one)),
      ...unused.map(({ id }) => fact(id.includes('/') ? 'noteUnusedId' : 'noteUnusedKind', { id })),
    ],
    observations: (deployments.length === 0 ? sources.gathered.feedback : []).map(
      ({ kind, facts }) => ({ kind, facts: facts.filter((one) => !isProblem(one)) }),
    ),
  };
}

function isProblem({ severity }: Fact): boolean {
  return severity !== undefined;
}

function rankOf({ severity }: TwinFinding): number {
  return severity === 'error' ? 0 : 1;
}

/** A text that shows no problem is no evidence that the deployment survives a failure. */
function nothingTested({ texts }: Sources): TwinFinding {
  const site = { deployment: null, file: texts[0]?.[0] ?? '', line: 1 };
  return findingOfFact(fact('unknownDeployment', {}, 'warning'), site);
}

function commentsOf({ all, deployments }: Files): readonly Acceptance[] {
  const texts = new Map([
    ...(deployments[0]?.texts ?? []),
    ...all.map(({ name, text }) => [name, text] as const),
  ]);
  return [...texts].flatMap(([file, text]) => acceptancesIn(file, text));
}

function filesOf(
  { deployment: name }: TwinFinding,
  { deployments, all }: Files,
): readonly string[] {
  const read = deployments.find(({ deployment }) => deployment.name === name);
  if (read === undefined || deployments.length === 1) return all.map((file) => file.name);
  return membersIn(read.deployment).flatMap(({ workload }) => [workload.at.file, workload.scope]);
}
