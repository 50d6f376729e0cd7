/** Plans the twin of a deployment, and reports the problems that its files have. */
import { findBlockedConnections } from './blockedConnections.ts';
import { toBytes } from '../../../../model/base/utf8.ts';
import type { DeploymentPlan } from '../../plan/DeploymentPlan.ts';
import { confProblems } from '../../texts/confProblems.ts';
import { readConfLines } from '../../texts/readConf.ts';
import type { ConfFile } from '../../texts/readRedisConf.ts';
import type { ServerKnowledge } from '../../texts/ServerKnowledge.ts';
import { fact, type Fact } from '../../texts/TextReading.ts';
import type {
  DeployedNode,
  KnownSentinel,
  KnownServer,
  ServerGroup,
} from '../../texts/topology/ServerGroup.ts';
import type { DirectiveLine } from '../Workload.ts';
import { announcedAddresses, missingAnnouncements } from './announcedAddresses.ts';
import { underGuesses } from './guesses.ts';
import { membersIn, serversIn, workloadsIn, type TwinDeployment } from './TwinDeployment.ts';
import { linkProblems } from './linkProblems.ts';
import { machineOf } from './machines.ts';
import { isSentinelId, valueOf, type Chosen, type Member } from './Member.ts';
import {
  assumedBuilds,
  floatingTags,
  originOfServers,
  readingRelease,
  statedRelease,
  withAssumedRelease,
} from './memberReleases.ts';
import { serviceProblems } from './serviceProblems.ts';
import { settingProblems } from './settingProblems.ts';
import type { Settings } from './Settings.ts';
import { sharedFiles } from './sharedFiles.ts';
import { startupProblems } from './startupProblems.ts';
import { lifecycleFacts, supervisedMembers } from './supervisedMembers.ts';

const NAMES_MAX = 3;

type Confs = ReadonlyMap<Member, ConfFile>;
type KnownOf = (member: Member) => KnownServer & Required<DeployedNode> & Pick<ConfFile, 'config'>;

export async function planDeployment(
  deployment: TwinDeployment,
  settings: Settings,
  knowledge: ServerKnowledge,
): Promise<DeploymentPlan> {
  const { isCluster, sentinels } = deployment;
  const { confs, rejected } = await readConfs(deployment, settings, knowledge);
  const servers = serversIn(deployment);
  const shared = sharedConf(servers.map((one) => confs.get(one) as ConfFile));
  const supervised = supervisedMembers(deployment, settings.chosen);
  const indices = new Map(membersIn(deployment).map((member, index) => [member, index]));
  const knownOf: KnownOf = (member) => {
    const own = Object.entries(confs.get(member)?.config ?? {}).filter(
      ([name]) => !(name in shared.config),
    );
    const { label, port, pod } = member;
    const release = statedRelease(member);
    return {
      host: pod.name.replace(/:\d+$/, ''),
      port,
      member: indices.get(member) as number,
      label,
      machine: machineOf(member),
      config: Object.fromEntries(own),
      confSource: label,
      supervised: supervised.get(member) ?? {},
      ...(release && { release }),
    };
  };
  const watching = sentinelConf(sentinels.flatMap(({ member }) => confs.get(member) ?? []));
  const origin = originOfServers(servers);
  const stated = distinct([
    ...workloadsIn(deployment).flatMap((workload) => workload.facts),
    ...addressFacts(deployment),
    ...settings.facts,
    ...rejected,
    ...startupProblems(deployment, settings.chosen),
    ...announcedAddresses(deployment, settings.chosen),
    ...missingAnnouncements(deployment, settings.chosen),
    ...linkProblems(deployment, settings.chosen),
    ...settingProblems(deployment, settings.chosen),
    ...findBlockedConnections(deployment, settings.chosen),
    ...sharedFiles(deployment, settings.chosen),
    ...lifecycleFacts(deployment, settings.chosen),
    ...placementFacts(deployment),
    ...assumedBuilds(membersIn(deployment)),
    ...floatingTags(membersIn(deployment)),
  ]);
  const facts = underGuesses(stated, stated, 'stated');
  return {
    source: deployment.at.file,
    mode: isCluster ? 'cluster' : sentinels.length > 0 ? 'sentinel' : 'replication',
    confs: [shared, ...watching],
    groups: groupsOf(deployment, knownOf),
    sentinels: sentinelsOf(deployment, confs, settings.chosen, knownOf),
    ...(origin && { origin }),
    problems: facts.filter(({ severity }) => severity !== undefined),
    assumptions: facts.filter(({ severity }) => severity === undefined),
  };
}

/** The problem of a Service replaces the finding that no server has its name. */
function addressFacts(deployment: TwinDeployment): readonly Fact[] {
  const ofServices = serviceProblems(deployment);
  const hosts = new Set(ofServices.flatMap(({ params }) => params['host'] ?? []));
  const isExplained = ({ params }: Fact): boolean => hosts.has(params['host'] ?? '');
  return [...ofServices, ...deployment.facts.filter((one) => !isExplained(one))];
}

/** One cause gives one finding, which names all the services that have it. */
function distinct(facts: readonly Fact[]): readonly Fact[] {
  const found = new Map<string, { readonly first: Fact; readonly names: Set<unknown> }>();
  for (const one of facts) {
    const { name, ...others } = one.params;
    const isOfLine = one.code === 'unknownKey' || one.code.startsWith('conf');
    const key = JSON.stringify([one.code, others, ...(isOfLine ? [one.file, one.line] : [])]);
    const known = found.get(key) ?? { first: one, names: new Set() };
    found.set(key, { ...known, names: known.names.add(name) });
  }
  return [...found.values()].map(({ first, names }) => {
    const others =
      [...names].slice(1, NAMES_MAX + 1).join(', ') + (names.size > NAMES_MAX + 1 ? ', …' : '');
    return others === '' ? first : { ...first, params: { ...first.params, others } };
  });
}

/** Members with the same release and lines are read once. Each line is numbered by its position, which leads back to its place. */
async function readConfs(
  deployment: TwinDeployment,
  settings: Settings,
  knowledge: ServerKnowledge,
): Promise<{ confs: Confs; rejected: readonly Fact[] }> {
  const byText = new Map<string, ConfFile>();
  const confs = new Map<Member, ConfFile>();
  const rejected: Fact[] = [];
  for (const member of membersIn(deployment)) {
    const lines = settings.known(member);
    const release = readingRelease(member);
    const key = JSON.stringify([release, lines.map(({ text }) => text)]);
    if (!byText.has(key)) {
      const conf = await readConfLines(
        lines.map(({ text }, at) => ({ text, line: at + 1 })),
        knowledge,
      );
      rejected.push(
        ...confProblems(conf, release).map((problem) =>
          withAssumedRelease(placed(problem, lines), member),
        ),
      );
      byText.set(key, {
        ...conf,
        directives: conf.directives.filter(({ kind }) => kind !== 'wrong' && kind !== 'unknown'),
      });
    }
    confs.set(member, byText.get(key) as ConfFile);
  }
  return { confs, rejected };
}

function placed(problem: Fact, lines: readonly DirectiveLine[]): Fact {
  const at = lines[(problem.line ?? 0) - 1]?.at;
  return at === undefined
    ? problem
    : { ...problem, ...at, params: { ...problem.params, line: at.line } };
}

function sharedConf(all: readonly ConfFile[]): ConfFile {
  const confs = [...new Set(all)];
  const common = Object.entries(confs[0]?.config ?? {}).filter(([name, value]) =>
    confs.every(({ config }) => config[name] === value),
  );
  return {
    config: Object.fromEntries(common),
    own: {},
    directives: confs.flatMap(({ directives }) => directives),
    sentinels: null,
  };
}

/** Returns the first Sentinel's file, with the masters that only the others monitor. */
function sentinelConf(confs: readonly ConfFile[]): readonly ConfFile[] {
  const [first] = confs;
  const all = confs.flatMap(({ sentinels }) => sentinels?.masters ?? []);
  const masters = all.filter((one, at) => all.findIndex(({ name }) => name === one.name) === at);
  return first?.sentinels ? [{ ...first, sentinels: { ...first.sentinels, masters } }] : [];
}

/** A master that Sentinels monitor under two names is in two groups. */
function groupsOf(
  { shards, spares, sentinels }: TwinDeployment,
  knownOf: KnownOf,
): readonly ServerGroup[] {
  const groups = shards.flatMap(({ master, replicas, isAbsent }) => {
    const isUnknown = isAbsent === true && replicas.length === 0;
    const group = { master: knownOf(master), replicas: isUnknown ? null : replicas.map(knownOf) };
    const names = new Set(
      sentinels.flatMap(({ masters }) =>
        [...masters].flatMap(([name, one]) => (one === master ? [toBytes(name)] : [])),
      ),
    );
    return names.size === 0 ? [group] : [...names].map((name) => ({ ...group, name }));
  });
  return [
    ...groups,
    ...spares.map((one) => ({ master: knownOf(one), replicas: [], isSpare: true })),
  ];
}

function sentinelsOf(
  { sentinels }: TwinDeployment,
  confs: Confs,
  chosen: Chosen,
  knownOf: KnownOf,
): readonly KnownSentinel[] {
  const first = sentinels[0] && confs.get(sentinels[0].member);
  return sentinels.map(({ member, masters }, index) => {
    const { config: _ofServers, confSource: _label, ...known } = knownOf(member);
    const conf = confs.get(member);
    const stated = valueOf(chosen.get(member) ?? [], 'sentinel myid');
    return {
      ...known,
      watches: [...masters.keys()].map(toBytes),
      ...(stated !== undefined && { id: sentinelIdOf(stated, index) }),
      ...(conf !== first && conf?.sentinels && { file: conf.sentinels }),
    };
  });
}

/** A Sentinel whose files state an ID keeps it in a new pod. An ID that a script computes is assumed to be unique. */
function sentinelIdOf(stated: string, index: number): string {
  return isSentinelId(stated) ? stated : (index + 1).toString(16).padStart(40, '0');
}

function placementFacts(deployment: TwinDeployment): readonly Fact[] {
  const machines = membersIn(deployment).map(machineOf);
  const hasZones = workloadsIn(deployment).some(({ placement }) => placement.hasZones);
  const checks = [
    ['assumeOneHost', machines.some((machine) => /^(?:docker|host):/.test(machine))],
    ['assumePods', machines.some((machine) => machine.startsWith('pod:'))],
    ['assumeNoZones', !hasZones && new Set(machines).size > 1],
  ] as const;
  return checks.flatMap(([code, applies]) => (applies && machines.length > 1 ? [fact(code)] : []));
}
