/** Finds the servers and Sentinels that overwrite each other's files in a shared volume or directory. */
import { hasUnknown } from '../../shell/Unknowns.ts';
import { fact, type Fact } from '../../texts/TextReading.ts';
import { problemAt } from '../problemAt.ts';
import type { Place } from '../../../../model/formats/yaml/Place.ts';
import { crowdOf, machineOf } from './machines.ts';
import { serversIn, type TwinDeployment } from './TwinDeployment.ts';
import { hasAof, isGap, valueOf, type Chosen, type Member } from './Member.ts';

/** The files that a member writes in a place that others can use too. */
interface Writer {
  readonly member: Member;
  readonly files: readonly string[];
  /** Whether each machine has its own files with those paths. */
  readonly isLocal: boolean;
  readonly path: string;
  readonly at: Place;
}

/** Swarm's tasks are compared with only this many earlier ones, because each comparison tests the placement rules. */
const COMPARED_MAX = 4;

export function sharedFiles(deployment: TwinDeployment, chosen: Chosen): readonly Fact[] {
  const servers = serversIn(deployment).flatMap((one) => dataWriter(one, deployment, chosen) ?? []);
  // A Sentinel writes its ID into its file, where the next one that starts may find it.
  const sentinels = deployment.sentinels.flatMap(({ member }): readonly Writer[] => {
    const { sharedConf, at } = member.process;
    return sharedConf ? [{ member, files: [sharedConf.path], ...sharedConf, at }] : [];
  });
  return [
    ...overlaps(servers, 'sharedVolume', deployment),
    ...overlaps(sentinels, 'unknownSharedConf', deployment),
  ];
}

function overlaps(
  writers: readonly Writer[],
  code: string,
  deployment: TwinDeployment,
): readonly Fact[] {
  const earlier = new Map<string, readonly Member[]>();
  return writers.flatMap(({ member, files, isLocal, path, at }) => {
    const others = files.flatMap((file) => earlier.get(file) ?? []);
    for (const file of files) earlier.set(file, [...(earlier.get(file) ?? []), member]);
    const certain = others.find((other) => !isLocal || machineOf(other) === machineOf(member));
    const first =
      certain ??
      others.slice(0, COMPARED_MAX).find((other) => mayShareMachine(member, other, deployment));
    if (first !== undefined) {
      const params = {
        name: member.label,
        first: first.label,
        path,
        variant: certain ? '' : 'placed',
      };
      return problemAt('warning', code, first.workload.name, at, params);
    }
    const { pod, workload } = member;
    const isGuessed =
      pod.machine !== undefined &&
      others.some((one) => !workload.conflicts?.has(one.workload.scope));
    return isGuessed ? fact('assumeOwnDirectories', { path }) : [];
  });
}

function mayShareMachine(a: Member, b: Member, deployment: TwinDeployment): boolean {
  if (a.pod.machine !== undefined || b.pod.machine !== undefined) return false;
  const crowd = crowdOf(deployment, 'machine', [a, b]);
  return crowd.includes(a) && crowd.includes(b);
}

function dataWriter(
  member: Member,
  { isCluster }: TwinDeployment,
  chosen: Chosen,
): Writer | undefined {
  const { pod, process, workload } = member;
  const { folder, storage } = process;
  const lines = chosen.get(member) ?? [];
  const shared = folder === undefined ? storage?.shared : process.sharedFolder;
  if (lines.some(isGap) || (shared === undefined && folder === undefined)) return undefined;
  const owner = `${workload.scope} ${pod.machine?.startsWith('host:') ? '' : pod.name}`;
  const nameOf = (directive: string): string => valueOf(lines, directive) ?? '';
  const files = [
    `rdb ${nameOf('dbfilename') || 'dump.rdb'}`,
    ...(isCluster ? [`nodes ${nameOf('cluster-config-file') || 'nodes.conf'}`] : []),
    ...(hasAof(chosen, member)
      ? [`aof ${nameOf('appenddirname')} ${nameOf('appendfilename') || 'appendonly.aof'}`]
      : []),
  ].flatMap((name) =>
    hasUnknown(name + (folder ?? '')) ? [] : `${shared?.path ?? `${owner} ${folder}`} ${name}`,
  );
  const { path = nameOf('dir') || './', isLocal = false } = shared ?? {};
  return { member, files, isLocal, path, at: (storage ?? process).at };
}
