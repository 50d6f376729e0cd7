/**
 * Reads deployment files in stages: it cleans and parses them, combines their layers, resolves them
 * into workloads, and sorts the workloads into deployments. The page and `slotscope check` both
 * start here.
 */
import { notePublishedPorts } from './assemble/announcedAddresses.ts';
import { isStackOverflow } from '../../../model/base/isStackOverflow.ts';
import { markDocument } from '../secrets/markDocument.ts';
import { hasUnknown } from '../shell/Unknowns.ts';
import { isRedisConf } from '../texts/isRedisConf.ts';
import { readConfLines } from '../texts/readConf.ts';
import type { ServerKnowledge } from '../texts/ServerKnowledge.ts';
import type { Fact, TextReading } from '../texts/TextReading.ts';
import { createsCluster } from './assemble/clusters.ts';
import type { TwinDeployment } from './assemble/TwinDeployment.ts';
import { deploymentsOf } from './assemble/deploymentsOf.ts';
import { noteMountedFile, noteVanishingName } from './assemble/dockerRisks.ts';
import { enablesCluster, membersOf } from './assemble/Member.ts';
import { planDeployment } from './assemble/planDeployment.ts';
import { Settings } from './assemble/Settings.ts';
import { guardPlan, type GuardedPlan } from './assemble/unreadImages.ts';
import { isCompose } from './compose/ComposeFile.ts';
import { composeStacks } from './compose/composeStacks.ts';
import { withUnusedDockerfiles } from './compose/imageBeside.ts';
import { colocateProjects } from './compose/colocateProjects.ts';
import { readCompose } from './compose/readCompose.ts';
import { linesIn } from './container/serverLines.ts';
import { templateFacts, templatesIn } from './helmTemplates.ts';
import { withAutoscalers } from './kubernetes/autoscalers.ts';
import { kustomized } from './kubernetes/kustomized.ts';
import { readManifests } from './kubernetes/readManifests.ts';
import { kindOf, Resources } from './kubernetes/Resources.ts';
import { unlistedFiles, isKustomization, otherTools, toolOf } from './otherTools.ts';
import { isOperatorResource, readProducts } from './products/readProducts.ts';
import { releasesOfResource } from './products/gitOps.ts';
import { releasesOfValues } from './products/releases.ts';
import { Project, type ProjectOptions, type SourceFile } from './Project.ts';
import { clusterCommandsIn, readCommands } from './readCommands.ts';
import { Refusal } from '../../../model/formats/yaml/Refusal.ts';
import { findSkipped } from './skippedFiles.ts';
import type { Editable } from './repairs.ts';
import { joinResolved, type ResolvedFiles } from './Workload.ts';
import { cleanYaml } from './yaml/cleanYaml.ts';
import { parseYaml } from '../../../model/formats/yaml/parseYaml.ts';
import type { Tree } from '../../../model/formats/yaml/Tree.ts';
import { baseName } from '../../../model/base/paths.ts';

/** A file, with what the readers of plain texts have found in it. */
export interface ReadFile extends SourceFile {
  readonly readings: readonly TextReading[];
}

export interface ReadDeployment extends Editable, GuardedPlan {}

export interface DeploymentFiles {
  readonly deployments: readonly ReadDeployment[];
  /** The settings in files that deploy nothing, such as a lone ConfigMap, by the name of the file. */
  readonly settings: ReadonlyMap<string, TextReading>;
  /** Notes and problems that belong to no single deployment. */
  readonly facts: readonly Fact[];
  /** The files that are part of a deployment. */
  readonly used: ReadonlySet<string>;
}

const MAY_MATTER = /redis|valkey|sentinel|(?:^|\/)(?:values|(?:docker-)?compose)[^/]*\n/i;
/** The names and the lines that only a deployment file has. */
const DEPLOYMENT_NAME = /(?:^|\/)(?:values|(?:docker-)?compose)[^/]*\.(?:ya?ml|json)$/i;
const DEPLOYMENT_LINE = /^(?:apiVersion|services):|"apiVersion"\s*:/m;
/** A target and its recipe look like a key whose value is indented with a tab. */
const RECIPES = /(?:^|\/)(?:(?:GNU)?makefile|justfile)$|\.mk$/i;

/** @throws a Refusal if a file has a syntax error, exceeds the budget, or needs a tool that is not reimplemented here */
export async function readDeployments(
  files: readonly ReadFile[],
  knowledge: ServerKnowledge,
  options: ProjectOptions = {},
): Promise<DeploymentFiles> {
  const project = new Project(files, options);
  return readProject(files, project, knowledge).catch((thrown: unknown) => {
    throw isStackOverflow(thrown) ? new Refusal('refuseDepth', project.budget.at) : thrown;
  });
}

async function readProject(
  files: readonly ReadFile[],
  project: Project,
  knowledge: ServerKnowledge,
): Promise<DeploymentFiles> {
  const templates = templatesIn(files);
  const broken: Refusal[] = [];
  const parsed = files
    .filter((file) => toolOf(file) === null && !templates.skipped.has(file.name))
    .flatMap((file) => documentsOf(file, project, broken));
  // Several readers compare each document with every other.
  project.budget.spend(parsed.length ** 2 / 16);
  const unlisted = parsed.filter(isKustomization).flatMap((one) => unlistedFiles(one, files));
  const documents = parsed.filter(({ at }) => !unlisted.includes(at.file));
  for (const name of unlisted) project.used.delete(name);
  const resources = resourcesIn(documents);
  const deployed = resolve(documents, resources, project);
  // Beside a Compose file or a manifest, such a file belongs to the application. It may be a layer of Helm values.
  if (broken[0] && (deployed.workloads.length === 0 || project.layers.size > 0)) throw broken[0];
  const scripts = readScripts(files, deployed, project);
  // A single command may run on any number of machines, so it provides only settings.
  const isSingle = scripts.workloads.flatMap(membersOf).length === 1;
  const { workloads, calls } = joinResolved(isSingle ? [deployed] : [deployed, scripts]);
  // Sorting the workloads into deployments compares each with every other.
  project.budget.spend(10 * workloads.length ** 2, workloads.at(-1)?.at);
  for (const { variants } of workloads.flatMap(membersOf))
    for (const { text } of variants.flat()) project.secrets.read(text);
  project.facts.push(...templateFacts(templates, workloads.length > 0));
  project.facts.push(...otherTools(files, workloads.length > 0));
  project.facts.push(...findSkipped(workloads, project));
  if (workloads.length === 0) refuseUnlisted(files, unlisted);
  const creations = calls.some(createsCluster) ? [] : files.flatMap(clusterCommandsIn);
  const deployments: ReadDeployment[] = [];
  for (const deployment of deploymentsOf(
    { workloads, calls: [...calls, ...creations] },
    files.map(({ name }) => name),
  ))
    deployments.push(await readDeployment(deployment, project, knowledge));
  const isOnlySettings =
    deployments.length === 0 && project.facts.every(({ severity }) => !severity);
  const settings = await settingsOf(
    isOnlySettings ? resources : new Resources([]),
    isSingle ? scripts : joinResolved([]),
    knowledge,
  );
  const used =
    deployments.length === 0
      ? []
      : [...workloads.map(({ at }) => at.file), ...usedFiles(documents, project)];
  return {
    deployments,
    settings,
    facts: project.facts.map((one) => withUnusedDockerfiles(one, project)),
    used: new Set([...used, ...settings.keys()]),
  };
}

function resourcesIn(documents: readonly Tree[]): Resources {
  const kustomizations = documents.filter(isKustomization);
  const manifests = documents.filter(
    (one) => one.has('kind', 'releases') || one.items.some((item) => item.has('kind')),
  );
  return new Resources(manifests.map((one) => (one.isMap ? kustomized(one, kustomizations) : one)));
}

async function readDeployment(
  deployment: TwinDeployment,
  project: Project,
  knowledge: ServerKnowledge,
): Promise<ReadDeployment> {
  const { facts, unknowns, used } = project;
  const settings = new Settings(deployment, unknowns);
  const { chosen } = settings;
  const planned = await planDeployment(deployment, settings, knowledge);
  const problems = planned.problems.map((one) => withUnusedDockerfiles(one, project));
  const plan = { ...planned, problems };
  // The short report has room for only the first notes.
  facts.unshift(...noteVanishingName(deployment, chosen), ...noteMountedFile(deployment, chosen));
  facts.push(...notePublishedPorts(deployment, chosen));
  return { ...guardPlan(plan, deployment, chosen, facts), deployment, chosen, texts: used };
}

/** @throws a Refusal if a file that its kustomization does not list may describe a deployment */
function refuseUnlisted(files: readonly ReadFile[], unlisted: readonly string[]): void {
  const file = files.find(({ name, text }) => unlisted.includes(name) && MAY_MATTER.test(text));
  if (file !== undefined) throw new Refusal('refuseUnlisted', { file: file.name, line: 1 });
}

/** In a folder with a deployment file, a script that no container runs is not a deployment of its own. */
function readScripts(
  files: readonly ReadFile[],
  deployed: ResolvedFiles,
  project: Project,
): ResolvedFiles {
  const isScript = ({ name, readings, isFound }: ReadFile): boolean =>
    readings.some(({ kind }) => kind === 'commandLine') &&
    !project.used.has(name) &&
    !(isFound && deployed.workloads.length > 0);
  const scripts = files.filter(isScript).map((file) => readCommands(file, project));
  const all = joinResolved(scripts);
  return all.workloads.length > 1 && scripts.every(startsOnlyFile) ? joinResolved([]) : all;
}

/** A unit that only starts one cluster node from a given file says nothing about its cluster or its machine. */
function startsOnlyFile({ workloads }: ResolvedFiles): boolean {
  const [member, other] = workloads.flatMap(membersOf);
  if (member === undefined || other !== undefined) return member === undefined;
  const lines = member.variants.flat();
  const options = lines.filter(({ at }) => at.file === member.process.at.file);
  return (
    enablesCluster(lines) &&
    options.every(({ text }) => /^(?:supervised|daemonize|pidfile|logfile) /.test(text))
  );
}

/** YAML that is neither a manifest nor a Compose file counts only as the values of a release. */
function usedFiles(documents: readonly Tree[], { used, layers }: Project): readonly string[] {
  const values = documents.filter((one) => !one.has('kind') && !isCompose(one) && !one.isList);
  return [...used.keys()].filter(
    (name) => layers.has(name) || !values.some(({ at }) => at.file === name),
  );
}

/** @param broken receives the syntax error of a folder's file that may or may not describe a deployment */
function documentsOf(file: ReadFile, project: Project, broken: Refusal[]): readonly Tree[] {
  const { name, text, readings, isFound } = file;
  if (RECIPES.test(name)) return [];
  const isNamed = /\.ya?ml$/i.test(name);
  const isOther = readings.length > 0 && !readings.some(({ kind }) => kind === 'deployment');
  const cleaned =
    isOther && !isNamed ? null : (cleanYaml(text) ?? (isNamed && !isOther ? text : null));
  if (cleaned === null) return [];
  try {
    const documents = parseYaml(name, cleaned, project.budget);
    for (const document of documents) markDocument(document, project.secrets);
    project.used.set(name, cleaned);
    return documents;
  } catch (thrown) {
    if (!(thrown instanceof Refusal) || (isNamed && !isFound)) throw thrown;
    // A folder may contain any broken file, and a text that is not named as YAML may be prose.
    if (!MAY_MATTER.test(`${name}\n${text}`) && !/^\t/m.test(text)) return [];
    if (!isFound || DEPLOYMENT_NAME.test(name) || DEPLOYMENT_LINE.test(text)) throw thrown;
    if (isNamed) broken.push(thrown);
    return [];
  }
}

function resolve(
  documents: readonly Tree[],
  resources: Resources,
  project: Project,
): ResolvedFiles {
  const isOrdered = ({ at }: Tree): boolean =>
    project.files.some(({ name, isFound }) => name === at.file && !isFound) &&
    documents.filter((one) => one.at.file === at.file).length === 1;
  const others = documents.filter(
    (one) => one.isMap && !one.has('kind', 'releases') && !isKustomization(one),
  );
  const composed = others.filter(isCompose);
  const charts = others.filter(({ at }) =>
    /^(?:Chart|requirements)\.yaml$/.test(baseName(at.file)),
  );
  const installed = resources.all.flatMap((resource) =>
    releasesOfResource(resource, resources, project),
  );
  const values = others.filter(
    (one) => !composed.includes(one) && !charts.includes(one) && !project.layers.has(one.at.file),
  );
  const releases = [
    ...installed,
    ...releasesOfValues(
      values.map((tree) => ({ tree, isOrdered: isOrdered(tree) })),
      charts,
      project,
    ),
  ];
  const projects = composeStacks(composed, isOrdered).map((stack) =>
    readCompose(stack, project, stack.every(isOrdered)),
  );
  const inKubernetes = joinResolved([
    readManifests(resources, project, isOperatorResource),
    readProducts(releases, resources, project),
  ]);
  return joinResolved([
    colocateProjects(joinResolved(projects)),
    withAutoscalers(inKubernetes, resources),
  ]);
}

async function settingsOf(
  resources: Resources,
  { workloads }: ResolvedFiles,
  knowledge: ServerKnowledge,
): Promise<ReadonlyMap<string, TextReading>> {
  const holders = resources.all.filter((one) => /^(?:ConfigMap|Secret)$/.test(kindOf(one)));
  const embedded = holders
    .flatMap((one) => [...resources.filesOf(one).values()])
    .filter(({ text }) => isRedisConf(text.split('\n')) && !/[;{]\s*$/m.test(text));
  const files = [
    ...embedded.map(linesIn),
    ...workloads.flatMap(({ pods }) =>
      pods.flatMap(({ processes }) =>
        processes.map(({ variants: [lines = []] }) =>
          lines.filter(({ text }) => !hasUnknown(text)),
        ),
      ),
    ),
  ];
  const settings = new Map<string, TextReading>();
  for (const lines of files.filter(({ length }) => length > 0)) {
    const file = lines.at(-1)?.at.file ?? '';
    const conf = await readConfLines(
      lines.map(({ text, at }) => ({ text, line: at.line })),
      knowledge,
    );
    settings.set(file, { kind: 'conf', confs: [...(settings.get(file)?.confs ?? []), conf] });
  }
  return settings;
}
