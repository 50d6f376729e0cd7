/** Reports the problems that a node list shows, or that only several replies together show. */
import { slotsIn } from '../../../model/protocol/slotRanges.ts';
import { findAccessProblems } from './accessProblems.ts';
import { replicationProblems } from './answers/replication/replicationProblems.ts';
import { DEFAULT_SERVER } from '../../../model/protocol/servers/serverNames.ts';
import { isUndecided } from './clusterNodes/listDifferences.ts';
import { isIsolatedView, isMinorityView, isSuspected } from './clusterNodes/minorityView.ts';
import { ID_CHARS, isDown, type NodeLine } from './clusterNodes/NodeLine.ts';
import { rankLists } from './clusterNodes/NodeList.ts';
import { reportDifferences } from './clusterNodes/reportDifferences.ts';
import { findNoSlots } from './clusterNodes/withoutSlots.ts';
import { differencesOfLists, hasDamagedList, type Gathered } from './gather.ts';
import { findLoopbackInGroups, findLoopbackInLists } from './loopbackProblems.ts';
import { cliCommand } from './reachability/cliCommand.ts';
import { addressOfLine } from './reachability/AddressFacts.ts';
import type { UnreachableNode } from './reachability/PingOutcome.ts';
import { findSettingProblems } from './settingProblems.ts';
import { about, fact, type Fact, type SourceFacts } from './TextReading.ts';
import { addressText } from './topology/ReportedAddress.ts';
import { membersOf } from './topology/ServerGroup.ts';
import type { TopologyPart } from './topology/TopologyPart.ts';
import { LayoutMembers } from '../plan/LayoutMembers.ts';
import type { TwinLayout } from '../plan/TwinLayout.ts';
import { planOf } from '../plan/planOf.ts';
import { versionProblems } from './versions/versionProblems.ts';

/** A master with this multiple of an even share of the slots, or this fraction of it, is reported. */
const UNEVEN_FACTOR = 1.5;

export function stateProblems(gathered: Gathered): readonly SourceFacts[] {
  const { deployed, parts } = gathered;
  const list = parts.findLast(({ kind }) => /^cluster(?:Nodes|Check|Slots)$/.test(kind));
  const info = parts.findLast(({ kind }) => kind === 'info');
  const source = (info ?? deployed ?? list ?? parts[0])?.source;
  const plan = source === undefined ? null : planOf(gathered, DEFAULT_SERVER);
  if (plan === null) return [];
  const { layout } = plan;
  const members = new LayoutMembers(layout, parts);
  const unlisted = members.all.flatMap(({ server, master, ...own }) => {
    if (server.linkFault !== 'unlisted') return [];
    const address = addressText(own) ?? '';
    const part = parts.findLast(
      (one) => one.kind === 'info' && members.queried(one)?.server === master,
    );
    const facts = [about(fact('infoUnlisted', { address }, 'error'), address)];
    return [{ source: part?.source ?? '', facts }];
  });
  const nodes = list === undefined ? [] : (layout.nodes ?? []);
  const differences = nodes.length === 0 ? [] : differencesOfLists(gathered);
  const isWhole = !hasDamagedList(gathered) && !differences.some(isUndecided);
  return [
    ...reportDifferences(differences, nodes),
    ...findLoopbackInLists(rankLists(gathered.lists, nodes)),
    ...(deployed === null && layout.mode !== 'cluster' ? findLoopbackInGroups(gathered) : []),
    { source: list?.source ?? '', facts: unreachableNodes(nodes) },
    { source: list?.source ?? '', facts: replicasWithoutMaster(nodes) },
    { source: list?.source ?? '', facts: isWhole ? findUnevenSlots(nodes) : [] },
    { source: list?.source ?? '', facts: isWhole ? findNoSlots(nodes) : [] },
    ...(deployed === null ? findAccessProblems(gathered, layout) : []),
    ...findSettingProblems(gathered, layout),
    ...openSlots(nodes, gathered),
    ...replicationProblems(gathered, members),
    ...unlisted,
    ...rivalMasters(layout, parts),
    ...versionProblems(plan, parts).map((one) => {
      const own = parts.find((part) => part.source === one.params['replica']);
      return { source: own?.source ?? source ?? '', facts: [one] };
    }),
  ];
}

/** Reports servers that all answer as masters, unless Sentinels monitor them under different names. */
function rivalMasters(
  { mode, groups }: TwinLayout,
  parts: readonly TopologyPart[],
): readonly SourceFacts[] {
  const masters = (mode === 'cluster' ? [] : groups).flatMap((group) =>
    membersOf(group).flatMap((server) => {
      const { masterId } = server;
      const { source } =
        parts.findLast((part) => part.groups.some(({ master }) => master.masterId === masterId)) ??
        {};
      return masterId === undefined || source === undefined
        ? []
        : [{ name: group.name, source, label: addressText(server) ?? source }];
    }),
  );
  return [...new Set(masters.map(({ name }) => name))].flatMap((name) => {
    const rivals = masters.filter((one) => one.name === name);
    const names = [...new Set(rivals.map(({ label }) => label))].join(', ');
    const found = about(
      fact('infoSeveralMasters', { count: rivals.length, names }, 'warning'),
      name,
    );
    return rivals.slice(1, 2).map(({ source }) => ({ source, facts: [found] }));
  });
}

/** A node that reaches no other node says nothing about any single one of them. */
function unreachableNodes(nodes: readonly NodeLine[]): readonly Fact[] {
  const failed = nodes.filter(isFailed);
  if (!isMinorityView(nodes)) return failed.map(failedNode);
  const isIsolated = isIsolatedView(nodes);
  const own = nodes.find(({ flags }) => flags.has('myself'));
  const params = isIsolated ? { variant: 'isolated' } : {};
  return [
    {
      ...about(fact('infoMinorityView', params, 'error'), own && nameOf(own), own?.line),
      suspects: failed.flatMap(asSuspect),
    },
    ...failed.filter((node) => !isIsolated || !isSuspected(node)).map(failedNode),
  ];
}

function isFailed(node: NodeLine): boolean {
  return isDown(node) && !node.flags.has('handshake');
}

function nameOf(node: NodeLine): string {
  return addressOfLine(node) ?? node.id.slice(0, ID_CHARS);
}

/** The twin may replace a failed master although the real cluster has not. */
function failedNode(node: NodeLine): Fact {
  const address = nameOf(node);
  const hasSlots = node.slots.length > 0;
  const failing = hasSlots ? 'infoMasterFailing' : 'infoNodeFailing';
  const code = node.flags.has('noaddr') ? 'infoNoAddress' : failing;
  const isUnconfirmed = code === failing && isSuspected(node);
  const params = { address, id: node.id, ...(isUnconfirmed && { variant: 'suspected' }) };
  const found = about(fact(code, params, hasSlots ? 'error' : 'warning'), address, node.line);
  return { ...found, suspects: asSuspect(node) };
}

function asSuspect(node: NodeLine): readonly UnreachableNode[] {
  const { flags, slots } = node;
  const address = flags.has('noaddr') ? null : addressOfLine(node);
  return address === null ? [] : [{ address, role: slots.length > 0 ? 'master' : 'replica' }];
}

function replicasWithoutMaster(nodes: readonly NodeLine[]): readonly Fact[] {
  const ids = new Set(nodes.map(({ id }) => id));
  return nodes
    .filter((node) => node.flags.has('slave') && !ids.has(node.master ?? '') && !isDown(node))
    .map((node) => {
      const address = nameOf(node);
      return about(fact('infoUnknownMaster', { address }, 'warning'), address, node.line);
    });
}

/** Reports the master whose number of slots is furthest from an even share. */
function findUnevenSlots(nodes: readonly NodeLine[]): readonly Fact[] {
  const masters = nodes
    .filter((node) => node.flags.has('master') && (node.slots.length > 0 || !isDown(node)))
    .map((node) => ({ node, slots: slotsIn(node.slots).length }));
  const even = masters.reduce((sum, { slots }) => sum + slots, 0) / masters.length;
  const sorted = masters.toSorted((a, b) => a.slots - b.slots);
  const found =
    sorted.find(({ slots }) => slots === 0) ??
    sorted.findLast(({ slots }) => slots >= even * UNEVEN_FACTOR) ??
    sorted.find(({ slots }) => slots * UNEVEN_FACTOR <= even);
  if (found === undefined || even === 0) return [];
  const address = nameOf(found.node);
  const params = { address, slots: String(found.slots), even: String(Math.round(even)) };
  const code = found.slots === 0 ? 'infoEmptyMaster' : 'infoUnevenSlots';
  return [about(fact(code, params, 'warning'), address, found.node.line)];
}

/** Returns one fact for each open slot, at the latest line that shows one of its marks. */
function openSlots(
  nodes: readonly NodeLine[],
  { parts, feedback }: Gathered,
): readonly SourceFacts[] {
  const hasOldKeys = feedback.some(({ facts }) => facts.some(({ code }) => code === 'logOldKeys'));
  const names = new Map(nodes.map((node) => [node.id, nameOf(node)]));
  const current = new Map(nodes.map(({ id, open }) => [id, open]));
  const reported = parts.flatMap(({ ownLines = [] }) => ownLines);
  const migrating = new Set(
    reported
      .flatMap(({ id }) => current.get(id)?.filter(({ way }) => way === 'migrating') ?? [])
      .map(({ slot }) => slot),
  );
  const found = new Map<number, SourceFacts>();
  for (const { source, ownLines = [] } of parts)
    for (const { id, line, open } of ownLines)
      for (const { slot, way } of open) {
        const mark = current.get(id)?.find((one) => one.slot === slot && one.way === way);
        if (mark === undefined) continue;
        const [address = '', peer = '?'] = [names.get(id), names.get(mark.peer)];
        const [from, to] = way === 'migrating' ? [address, peer] : [peer, address];
        // A node also imports a slot if it has loaded old keys of it, and then no node migrates it.
        const isPeerKnown = reported.some((one) => one.id === mark.peer);
        const importing = hasOldKeys ? 'oldKeys' : isPeerKnown ? 'importing' : 'unconfirmed';
        const variant = migrating.has(slot) ? {} : { variant: importing };
        const list = cliCommand(from, 'CLUSTER NODES');
        const params = { slot: String(slot), from, to, address, list, ...variant };
        const facts = [about(fact('infoOpenSlot', params, 'error'), String(slot), line)];
        found.set(slot, { source, facts });
      }
  return [...found].toSorted(([a], [b]) => a - b).map(([, one]) => one);
}
