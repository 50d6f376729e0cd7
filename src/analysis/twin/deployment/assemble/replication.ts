/** Decides which server replicates from which, and which master each Sentinel monitors. */
import { hasUnknown } from '../../shell/Unknowns.ts';
import type { Fact } from '../../texts/TextReading.ts';
import { areAlternatives } from '../compose/conflicts.ts';
import { nearest } from '../Project.ts';
import { problemAt } from '../problemAt.ts';
import { NO_RULES, type DirectiveLine } from '../Workload.ts';
import type { Roles, DeployedSentinel } from './TwinDeployment.ts';
import { addressIn } from './Directory.ts';
import { MasterFinder, unknownHost } from './MasterFinder.ts';
import {
  hasGap,
  isServer,
  mayLead,
  monitoredName,
  monitorsIn,
  NAMED_REPLICA,
  replicaofIn,
  type Member,
} from './Member.ts';

export function replicationsOf(members: readonly Member[]): readonly Roles[] {
  return new Replication(members).roles();
}

class Replication {
  readonly #servers: readonly Member[];
  readonly #sentinels: readonly Member[];
  readonly #finder: MasterFinder;
  readonly #roots: Member[] = [];
  readonly #upstream = new Map<Member, Member>();
  /** The servers whose role is decided at run time. */
  readonly #open = new Set<Member>();
  /** The masters that the files only refer to. */
  readonly #absent = new Set<Member>();
  readonly #facts = new Map<Member, Fact[]>();

  constructor(members: readonly Member[]) {
    this.#servers = members.filter(isServer);
    this.#sentinels = members.filter((member) => !isServer(member));
    this.#finder = new MasterFinder(members);
  }

  roles(): readonly Roles[] {
    const floating = this.#servers.filter((server) => !this.#placeStated(server));
    const monitored = this.#sentinels.flatMap((one) =>
      one.variants.flatMap(monitorsIn).flatMap((line) => this.#find(line, one).slice(0, 1)),
    );
    const targets = new Set([...monitored, ...this.#upstream.values()]);
    const isLeading = (server: Member): boolean =>
      mayLead(server) &&
      (targets.has(server) ||
        (server.workload.pods.length > 1 && !NAMED_REPLICA.test(server.label)));
    for (const server of floating.toSorted((a, b) => Number(isLeading(b)) - Number(isLeading(a))))
      this.#placeFloating(server, isLeading(server));
    const masters = new Map(this.#servers.map((server) => [server, this.#rootOf(server)]));
    const sentinels = this.#sentinels.map((member) => this.#sentinelOf(member, masters));
    return groupsOf(this.#roots, sentinels).map((roots): Roles => {
      const shards = roots.map((master) => ({
        master,
        isAbsent: this.#absent.has(master),
        replicas: this.#servers.filter((one) => one !== master && masters.get(one) === master),
      }));
      const own = sentinels.filter((one) =>
        one.masters.values().some((master) => roots.includes(master)),
      );
      const all = [
        ...shards.flatMap(({ master, replicas }) => [master, ...replicas]),
        ...own.map(({ member }) => member),
      ];
      const facts = all.flatMap((member) => this.#facts.get(member) ?? []);
      return {
        isCluster: false,
        shards,
        sentinels: own,
        spares: [],
        areRolesOpen: all.some((one) => this.#open.has(one)),
        facts,
      };
    });
  }

  #report(member: Member, found: Fact): void {
    this.#facts.set(member, [...(this.#facts.get(member) ?? []), found]);
  }

  #find(line: DirectiveLine, from: Member): readonly Member[] {
    return this.#finder.find(line, from).servers;
  }

  /** A server that may be the one at the address has the same open question as the member that uses it. */
  #reportGuess(from: Member, line: DirectiveLine | undefined): void {
    const { guess, rivals = [] } = line ? this.#finder.find(line, from) : {};
    if (guess !== undefined) for (const member of [from, ...rivals]) this.#report(member, guess);
  }

  /** Places a server whose configuration shows its role. A name for several pods means the first that may be a master. */
  #placeStated(server: Member): boolean {
    const lines = server.variants.flatMap((variant) => replicaofIn(variant) ?? []);
    const isAlone = server.workload.pods.length === 1 && !NAMED_REPLICA.test(server.label);
    if (lines.length === 0 && (!hasGap(server) || isAlone)) return this.#roots.push(server) > 0;
    const found =
      lines.map((line) => this.#find(line, server)).find(({ length }) => length > 0) ?? [];
    const target = found.find(mayLead) ?? found[0];
    if (mayLead(server)) this.#open.add(server);
    if (target === undefined || target === server) return false;
    this.#upstream.set(server, target);
    this.#reportGuess(server, lines[0]);
    return true;
  }

  /** Places a server whose master is chosen at run time, or is named by an address that no server has. */
  #placeFloating(server: Member, isLeading: boolean): void {
    const { name, at, pods } = server.workload;
    const lines = server.variants.flatMap((variant) => replicaofIn(variant) ?? []);
    const [line] = lines;
    const isDynamic =
      line !== undefined &&
      (mayLead(server) || lines.some((one) => hasUnknown(addressIn(one).host)));
    const isOwnReplica = line !== undefined && this.#find(line, server).includes(server);
    // A server that names only itself follows no other pod of its workload.
    const namesOnlyItself = isOwnReplica && !isDynamic && this.#find(line, server).length === 1;
    const sibling = this.#roots.find(
      (root) => !namesOnlyItself && root.workload === server.workload,
    );
    const master =
      sibling ??
      (isLeading || (isOwnReplica && pods.length > 1)
        ? undefined
        : this.#likelyMaster(server, line));
    if (master !== undefined) this.#upstream.set(server, master);
    else if (mayLead(server) || isOwnReplica || (isDynamic && pods.length > 1))
      this.#roots.push(server);
    else this.#upstream.set(server, this.#absentMaster(server, line));
    if (isDynamic) this.#open.add(server);
    else if (line === undefined && master !== undefined)
      this.#report(
        server,
        problemAt('warning', 'unknownRoles', name, at, { name, master: master.label }),
      );
    else if (line && isOwnReplica)
      this.#report(server, problemAt('error', 'ownReplica', name, line.at, { name: server.label }));
    else if (line && master && !this.#absent.has(master))
      this.#report(server, unknownHost(server, line, master));
  }

  #likelyMaster(from: Member, line: DirectiveLine | undefined): Member | undefined {
    const { at, scope, release } = from.workload;
    const preferences = [
      (root: Member) => root.pod === from.pod,
      (root: Member) => root.workload.scope === scope,
      (root: Member) => root.workload.release === release,
      (root: Member) => line !== undefined && root.port === addressIn(line).port,
      (root: Member) => [...this.#upstream.values()].includes(root),
      (root: Member) => /master|primary|leader/i.test(root.label),
    ];
    const possible = this.#roots.filter(
      ({ workload }) => !areAlternatives(from.workload, workload),
    );
    const near = nearest(at.file, possible, ({ workload }) => workload.at.file);
    return preferences.reduce(
      (roots, test) => (roots.some(test) ? roots.filter(test) : roots),
      near,
    )[0];
  }

  #absentMaster(from: Member, line: DirectiveLine | undefined): Member {
    const host = line && addressIn(line).host;
    const label = host === undefined || hasUnknown(host) ? 'master' : host;
    const at = line?.at ?? from.workload.at;
    // The master's settings are unknown, and probably those of its replica.
    const lines = isServer(from)
      ? (from.variants[0] ?? []).filter((one) => replicaofIn([one]) === undefined)
      : [];
    const process = { kind: 'server', image: from.process.image, at, variants: [lines] } as const;
    const pod = { name: label, hostnames: [], labels: new Map(), processes: [process] };
    const workload = {
      name: label,
      at,
      scope: from.workload.scope,
      pods: [pod],
      placement: NO_RULES,
      facts: [],
    };
    const master = { label, workload, pod, process, port: 6_379, variants: process.variants };
    this.#roots.push(master);
    this.#absent.add(master);
    this.#report(
      master,
      problemAt('warning', 'unknownMaster', from.workload.name, at, {
        name: from.workload.name,
        master: label,
      }),
    );
    return master;
  }

  #rootOf(server: Member): Member {
    const passed = new Set<Member>();
    let top = server;
    for (; this.#upstream.has(top) && !passed.has(top); top = this.#upstream.get(top) as Member)
      passed.add(top);
    // Servers that replicate from each other have no master, so one of them stands for it.
    if (this.#upstream.delete(top)) this.#roots.push(top);
    const direct = this.#upstream.get(server);
    const { name, at } = server.workload;
    if (
      direct !== undefined &&
      direct !== top &&
      !this.#open.has(direct) &&
      !this.#open.has(server)
    )
      this.#report(
        server,
        problemAt('warning', 'unknownChain', name, at, { name: server.label, master: top.label }),
      );
    return top;
  }

  #sentinelOf(member: Member, masters: ReadonlyMap<Member, Member>): DeployedSentinel {
    const lines = member.variants.flatMap(monitorsIn);
    const { workload, process } = member;
    if (lines.length === 0 && !hasGap(member))
      this.#report(
        member,
        problemAt('error', 'sentinelIdle', workload.name, process.at, { name: workload.name }),
      );
    const masterOf = (name: string): Member => {
      const own = lines.filter((line) => monitoredName(line) === name);
      const all = own.flatMap((line) => this.#find(line, member));
      const found = all.find(mayLead) ?? all[0];
      const beside = this.#servers.find(({ pod }) => pod === member.pod);
      const server =
        found ?? beside ?? this.#likelyMaster(member, own[0]) ?? this.#absentMaster(member, own[0]);
      const master = masters.get(server) ?? server;
      const stated = own.every((line) => !hasUnknown(addressIn(line).host)) ? own[0] : undefined;
      if (found !== undefined) this.#reportGuess(member, stated);
      if (found === undefined && stated !== undefined && !this.#absent.has(master))
        this.#report(member, unknownHost(member, stated, master));
      if (
        stated !== undefined &&
        found !== undefined &&
        found !== master &&
        !mayLead(found) &&
        !this.#open.has(found)
      )
        this.#report(
          member,
          problemAt('error', 'monitorsReplica', workload.name, stated.at, {
            name: workload.name,
            replica: found.label,
            master: master.label,
          }),
        );
      return master;
    };
    const names = lines.length === 0 ? [monitoredName(undefined)] : lines.map(monitoredName);
    return { member, masters: new Map([...new Set(names)].map((name) => [name, masterOf(name)])) };
  }
}

/** Masters belong to one deployment if they are pods of one workload or share a Sentinel. */
function groupsOf(
  roots: readonly Member[],
  sentinels: readonly DeployedSentinel[],
): readonly (readonly Member[])[] {
  const links = [
    ...sentinels.map(({ masters }) => [...masters.values()]),
    ...[...new Set(roots.map(({ workload }) => workload))].map((workload) =>
      roots.filter((root) => root.workload === workload),
    ),
  ];
  return links.reduce<readonly (readonly Member[])[]>((groups, link) => {
    const touched = groups.filter((group) => group.some((root) => link.includes(root)));
    const joined = new Set([...touched.flat(), ...link]);
    return [
      ...groups.filter((group) => !touched.includes(group)),
      roots.filter((root) => joined.has(root)),
    ];
  }, []);
}
