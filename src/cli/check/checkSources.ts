/** Checks each deployment that the sources describe, and assembles the report. */
import { membersIn } from '../../twin/deployment/assemble/Deployment.ts';
import type { Gathered } from '../../twin/texts/gather.ts';
import type { T } from '../../i18n/translate.ts';
import { describeFact, describeKind } from '../../sentences/texts/textWords.ts';
import { checkDeployment, type Checked, type CheckSettings } from './checkDeployment.ts';
import type { CheckReport, Finding } from './CheckReport.ts';
import {
  acceptancesIn,
  accepts,
  findingOf,
  findingOfFact,
  isUnknown,
  type Acceptance,
} from './findings.ts';
import { InputError } from './InputError.ts';
import type { Files } from './readSources.ts';
import { Sources } from './Sources.ts';

/** @param ignored the IDs that `--ignore` accepts */
export async function checkSources(
  sources: Sources,
  files: Files,
  ignored: readonly string[],
  settings: CheckSettings,
): Promise<CheckReport> {
  const { t } = settings;
  // Plain texts and servers add to a single deployment. Beside several, they describe one of their own.
  const isJoined = files.deployments.length === 1;
  const results: Checked[] = [];
  for (const read of files.deployments)
    results.push(await checkDeployment(read, isJoined ? sources : new Sources(), files, settings));
  if (!isJoined && sources.texts.length > 0)
    results.push(await checkDeployment(null, sources, files, settings));
  const deployments = results.flatMap(({ deployment }) => deployment ?? []);
  const general = files.facts
    .filter(({ severity }) => severity !== undefined)
    .map((fact) => findingOfFact(fact, { deployment: null, file: '', line: 1 }, t));
  if (settings.upgradeTo !== undefined && deployments.length === 0)
    throw new InputError('--upgrade-to needs a deployment, and the sources describe none.');
  const found = [...results.flatMap(({ findings }) => findings), ...general];
  const all = (deployments.length + found.length === 0 ? [nothingTested(sources)] : found).toSorted(
    (a, b) => rankOf(a) - rankOf(b),
  );
  const acceptances = [...ignored.map((id) => ({ id })), ...commentsOf(files)];
  const isAccepting = ({ id, file }: Acceptance, finding: Finding): boolean => {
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
  const worst =
    results.find(({ findings }) => findings.some(({ severity }) => severity === 'error'))
      ?.deployment ?? deployments[0];
  return {
    deployment: deployments[0] ?? null,
    deployments,
    assumptions: [...new Set(deployments.flatMap(({ assumptions }) => assumptions))],
    findings: all.filter((finding) => !accepted.includes(finding)),
    accepted,
    isComplete: !all.some(isUnknown),
    remedies: results.flatMap(({ remedies }) => remedies),
    failures: results.flatMap(({ failures }) => failures),
    restarts: results.flatMap(({ restarts }) => restarts),
    upgrades: results.flatMap(({ upgrade }) => upgrade ?? []),
    verdict: worst?.verdict ?? null,
    notes: [...new Set([...notesOf(results, sources, files, t), ...unused.map(unusedNote)])],
    link: deployments[0]?.link ?? null,
  };
}

function notesOf(
  results: readonly Checked[],
  sources: Sources,
  files: Files,
  t: T,
): readonly string[] {
  const deployments = results.flatMap(({ deployment }) => deployment ?? []);
  return [
    ...results.flatMap(({ notes = [] }) => notes),
    ...sources.notes,
    ...files.facts
      .filter(({ severity }) => severity === undefined)
      .map((fact) => describeFact(t, fact)),
    ...(deployments.length === 0 ? observations(sources.gathered, t) : []),
    ...deployments.flatMap(({ name, link }) =>
      link === null ? [`The twin of ${name} is too large for a link.`] : [],
    ),
  ];
}

function unusedNote({ id }: Acceptance): string {
  return `The ID ${id} accepts no finding.${id.includes('/') ? '' : ' In a file with several deployments, a comment needs a whole ID.'}`;
}

function rankOf({ severity }: Finding): number {
  return severity === 'error' ? 0 : 1;
}

/** A text that shows no problem is no evidence that the deployment survives a failure. */
function nothingTested({ texts }: Sources): Finding {
  return findingOf(
    'unknownDeployment',
    null,
    { deployment: null, file: texts[0]?.[0] ?? '', line: 1 },
    {
      severity: 'warning',
      title: 'The sources describe no deployment, so no failure was tested.',
      fix: 'Also provide the address of a server, the output of CLUSTER NODES, or the deployment files.',
    },
  );
}

function commentsOf({ all, deployments }: Files): readonly Acceptance[] {
  const texts = new Map([
    ...(deployments[0]?.texts ?? []),
    ...all.map(({ name, text }) => [name, text] as const),
  ]);
  return [...texts].flatMap(([file, text]) => acceptancesIn(file, text));
}

function filesOf({ deployment: name }: Finding, { deployments, all }: Files): readonly string[] {
  const read = deployments.find(({ deployment }) => deployment.name === name);
  if (read === undefined || deployments.length === 1) return all.map((file) => file.name);
  return membersIn(read.deployment).flatMap(({ workload }) => [workload.at.file, workload.scope]);
}

/** Returns what was found in texts that describe no deployment, apart from their problems. */
function observations({ feedback }: Gathered, t: T): readonly string[] {
  const sentences = feedback.flatMap(({ kind, facts }) => [
    describeKind(t, kind),
    ...facts.filter(({ severity }) => !severity).map((fact) => describeFact(t, fact)),
  ]);
  return sentences.filter((sentence) => sentence !== null);
}
