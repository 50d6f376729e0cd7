/** Finds the faults of access in plain configuration files that their twin does not show. */
import type { TwinLayout } from '../plan/TwinLayout.ts';
import { baseName } from '../../shell/paths.ts';
import { configOfAll, includesFile, type NamedConf } from './gather.ts';
import { findMissingLogin, requiresLogin, type DirectiveWords } from './returningMaster.ts';
import { about, fact, type SourceFacts } from './TextReading.ts';
import { isLoopback } from './topology/Address.ts';
import { membersOf } from './topology/ServerGroup.ts';
import { masterOf } from './topology/TopologyPart.ts';

interface ServerFile extends NamedConf {
  /** The directives of the file, and of those that it includes. */
  readonly words: DirectiveWords;
}

export function findAccessProblems(
  settings: readonly NamedConf[],
  { mode, groups }: TwinLayout,
): readonly SourceFacts[] {
  const servers = listServerFiles(settings);
  const hosts = new Set(groups.flatMap(membersOf).map(({ host }) => host));
  const isSpread = [...hosts].filter((host) => host !== null && !isLoopback(host)).length > 1;
  const masters = servers.filter(({ conf }) => masterOf(conf) === null);
  // With several masters under Sentinel, the other files may be those of another master's replicas.
  const peers = mode === 'cluster' || masters.length === 1 ? servers : [];
  const peerWords = peers.map(({ words }) => words);
  const lacking = masters.flatMap((master) => {
    const variant = findMissingLogin(master.words, peerWords);
    return variant === null
      ? []
      : [warn(master, 'masterWithoutMasterauth', /^(?:requirepass|user|aclfile)/, variant)];
  });
  // If no node of a cluster can log in, the twin shows that its replicas never sync.
  const isHidden = mode === 'sentinel' || (mode === 'cluster' && lacking.length < masters.length);
  const refusing = isSpread ? servers.filter(isProtected) : [];
  return [
    ...(isHidden ? lacking : []),
    ...refusing.map((one) => warn(one, 'unknownProtectedMode', /^protected-mode/)),
  ];
}

/** Leaves out a file that includes a missing one, which has a finding of its own. */
function listServerFiles(settings: readonly NamedConf[]): readonly ServerFile[] {
  const files = settings.filter(({ kind, conf }) => kind === 'conf' && !conf.isReply);
  return files.flatMap((file) => {
    const included = files.filter(({ source }) => includesFile(file.conf, source));
    const isWhole = included.length >= (file.conf.includes?.length ?? 0);
    if (!isWhole || files.some(({ conf }) => includesFile(conf, file.source))) return [];
    const all = [...included, file];
    const hasAclFile = all.some(({ conf }) =>
      conf.directives.some((one) => one.name === 'aclfile'),
    );
    const config = { ...configOfAll(all), ...(hasAclFile && { aclfile: 'unread' }) };
    return [{ ...file, words: Object.entries(config).map((pair) => pair.join(' ').split(' ')) }];
  });
}

function isProtected({ words }: ServerFile): boolean {
  const has = (start: string): boolean => words.some((one) => one.join(' ').startsWith(start));
  return has('protected-mode yes') && !has('aclfile') && !requiresLogin(words);
}

function warn({ source, conf }: NamedConf, code: string, at: RegExp, variant = ''): SourceFacts {
  const name = baseName(source);
  const line = conf.directives.find((one) => at.test(one.name))?.line;
  return { source, facts: [about(fact(code, { name, variant }, 'warning'), name, line)] };
}
