/** Recognizes the inputs that are not read, so that the refusal can name them and say what to provide. */
import type { Fact } from '../texts/TextReading.ts';
import type { SourceFile } from './Project.ts';
import { problemAt } from './problemAt.ts';
import { Refusal } from '../../../model/formats/yaml/Refusal.ts';
import type { Tree } from '../../../model/formats/yaml/Tree.ts';
import { joinPath, folderOf, baseName, pathInside } from '../../../model/base/paths.ts';

const SERVER = /redis|valkey|elasticache|memorydb/i;
/** Matches a file that deploys a server, unlike one that only gives an application its address. */
const DEPLOYS =
  /^(?:resource|module) +"[^"]*(?:redis|valkey|elasticache|memorydb)|AWS::(?:ElastiCache|MemoryDB)::|Microsoft\.Cache\/|(?:redis|valkey)-(?:server|sentinel)|\b(?:image|chart|role)\W+[\w./-]{0,200}(?:redis|valkey)|(?:^|\/)roles\/[^/\n]*(?:redis|valkey)/im;
/** Each row has the refusal, the names of the tool's files, and a line that only they have. */
const TOOLS: readonly (readonly [code: string, names: RegExp, line: RegExp])[] = [
  [
    'refuseTerraform',
    /\.(?:tf|tfvars|hcl)$/,
    /^(?:resource|module|provider|variable) +"[^"]+"(?: +"[^"]+")? *\{/m,
  ],
  ['refuseManaged', /\.bicep$/, /AWS::(?:ElastiCache|MemoryDB)::|Microsoft\.Cache\//],
  [
    'refuseAnsible',
    /\.j2$|(?:^|\/)(?:group_vars|host_vars|roles\/[^/]+\/\w+)\//,
    /^[- ] (?:hosts: \S|(?:tasks|roles|become|gather_facts|register|notify):|(?:ansible|community)\.\w+\.\w+:)|^(?:redis|valkey)_\w+: /m,
  ],
];
/** With only these keys, a kustomization changes no more than the namespace and the labels of its resources. */
const PLAIN_KEYS =
  /^(?:apiVersion|kind|metadata|namespace|resources|labels|commonLabels|commonAnnotations)$/;

/** Returns the refusal for a file of Terraform, Ansible or a managed service. */
export function toolOf({ name, text, isFound }: SourceFile): Refusal | null {
  if (/^(?:apiVersion|services):/m.test(text) || (isFound && !SERVER.test(name + text)))
    return null;
  const [code, , pattern] =
    TOOLS.find(([, names, line]) => names.test(name) || line.test(text)) ?? [];
  const line = text.slice(0, Math.max(0, pattern ? text.search(pattern) : 0)).split('\n').length;
  return code === undefined ? null : new Refusal(code, { file: name, line });
}

/**
 * Returns a warning for the files of other tools in a folder that also has a deployment.
 *
 * @throws a Refusal if the user has named such a file, or if there is nothing else to check
 */
export function otherTools(files: readonly SourceFile[], hasDeployment: boolean): readonly Fact[] {
  const found = files.flatMap((file) => {
    const refusal = toolOf(file);
    if (refusal === null) return [];
    if (!(hasDeployment && file.isFound)) throw refusal;
    return { at: refusal.at, isUntested: DEPLOYS.test(`${file.name}\n${file.text}`) };
  });
  const first = found.find(({ isUntested }) => isUntested) ?? found[0];
  if (first === undefined) return [];
  const { at, isUntested } = first;
  return [
    {
      ...problemAt('warning', 'unknownPart', baseName(at.file), at, { name: at.file }),
      isUntested,
    },
  ];
}

export function isKustomization(document: Tree): boolean {
  return (
    document.get('apiVersion').peek.startsWith('kustomize.config.') ||
    /^kustomization\.ya?ml$/i.test(baseName(document.at.file))
  );
}

/**
 * Returns the manifests beside a kustomization that it does not apply.
 *
 * @throws a Refusal if the kustomization changes its resources, or has some that were not provided
 */
export function unlistedFiles(document: Tree, files: readonly SourceFile[]): readonly string[] {
  const folder = folderOf(document.at.file);
  const isGiven = ({ peek }: Tree): boolean =>
    !/^\.\.|:\/\//.test(peek) &&
    files.some(({ name }) => pathInside(folder, name)?.startsWith(peek.replace(/^\.\//, '')));
  const [key, value] = document.entries.find(([name]) => !PLAIN_KEYS.test(name)) ?? [];
  const absent = document.get('resources').items.find((item) => !isGiven(item));
  const cause = value ?? absent;
  if (cause !== undefined)
    throw new Refusal('refuseKustomize', cause.at, {
      key: key ?? 'resources',
      folder: folder || '.',
    });
  const listed = [
    document.at.file,
    ...document.get('resources').items.map(({ peek }) => joinPath(folder, peek)),
  ];
  const beside = files.filter(
    ({ name, isFound, text }) => isFound && folderOf(name) === folder && /^kind:/m.test(text),
  );
  return beside
    .map(({ name }) => name)
    .filter((name) => !listed.some((one) => joinPath('', one) === joinPath('', name)));
}
