/** The sentences about the outcome of an incident, and about lost writes. */
import type {
  OutcomeStatement,
  PastOutage,
  WritesStatement,
} from '../../../analysis/runs/headline/Statement.ts';
import { formatInteger } from '../../../model/base/formatQuantity.ts';
import { formatDuration, formatShortTime } from '../../../model/base/formatTime.ts';
import type { T } from '../../i18n/translate.ts';
import type { LinkFault, NodeIndex } from '../../../model/protocol/WorldInput.ts';
import type { Cast } from './Cast.ts';
import { describeFailoverCause } from './failoverWords.ts';
import { formatNames, NAMES_MAX } from './formatNames.ts';
import { nodeFaultWords } from './nodeFaultWords.ts';
import { nameShards, withReason, withWritesAtRisk } from './withClause.ts';
import { nameClients, nameSide } from './nameSide.ts';

export function describeOutcome(statement: OutcomeStatement, cast: Cast, t: T): string {
  const { nameOf } = cast;
  const name = 'node' in statement ? nameOf(statement.node) : '';
  const length = 'outageUs' in statement ? describeLength(statement, t) : null;
  const after = length === null ? '' : 'After';
  switch (statement.kind) {
    case 'replaced': {
      const names = { master: nameOf(statement.master), winner: nameOf(statement.winner) };
      const key = statement.isManual ? 'handedOver' : 'replaced';
      return t(`headline.${key}${after}`, { ...names, length });
    }
    case 'needless': {
      const reason = describeFailoverCause(statement.failover, nameOf, t);
      return t('headline.needless', { master: nameOf(statement.failover.master), reason });
    }
    case 'oldMasterRejects':
      return withWritesAtRisk(t('headline.oldMasterRejects', { name }), statement, cast, t);
    case 'rejoined':
      return t('headline.rejoined', { name, master: nameOf(statement.master) });
    case 'returned':
      if (statement.abort === 'no-good-slave') return t('headline.abortedNoReplica', { name });
      if (statement.abort !== undefined) return t('headline.aborted', { name });
      return t(`headline.returned${after}`, { name, length });
    case 'recovered':
      return t(`headline.recovered_${statement.access}`, { length });
    case 'out': {
      const { nodes, role, isPaused } = statement;
      const about = { names: formatNames(nodes, nameOf, t), count: nodes.length };
      if (role === 'node' || nodes.length > 1)
        return t(`headline.reason_${isPaused ? 'frozen' : 'down'}`, about);
      return t(`headline.${isPaused ? 'paused' : 'out'}_${role}`, about);
    }
    case 'available':
      return t('headline.available', { count: statement.shards });
    case 'link':
      return describeLink(statement.fault, nameOf, t);
    case 'clientPaused':
      return t('headline.clientPaused', { number: statement.instance + 1 });
    case 'nodeFault': {
      const { id, amount } = nodeFaultWords(statement.fault);
      if (statement.isOfOnlyMachine && id !== 'slowed' && id !== 'nameLost')
        return t(`headline.lab_${id}`, { amount });
      return t(`headline.fault_${id}`, { name: nameOf(statement.fault.node), amount });
    }
    case 'merged': {
      const { losers, winners } = statement.merger;
      const [from, to] = [losers, winners].map((nodes) => formatNames(nodes, nameOf, t));
      return t('headline.merged', { from, to });
    }
    default:
      return t(`headline.${statement.kind}`, { name });
  }
}

function describeLength({ outageUs, instances, otherShardUs }: PastOutage, t: T): string | null {
  if (outageUs === null) return null;
  const own = formatDuration(outageUs);
  const length = instances
    ? t('headline.lengthForClients', { length: own, clients: nameClients(instances, t) })
    : own;
  if (otherShardUs === undefined) return length;
  return t('headline.lengthAndOtherShard', { length, other: formatDuration(otherShardUs) });
}

export function describeLink(fault: LinkFault, nameOf: Cast['nameOf'], t: T): string {
  const { kind, ways, plane, amount } = fault;
  // A fault in both directions names its smaller side first.
  const isSwapped = ways === 'both' && fault.to.length > 0 && fault.to.length < fault.from.length;
  const [near, far] = isSwapped ? [fault.to, fault.from] : [fault.from, fault.to];
  const otherSide = (nodes: readonly NodeIndex[]): string => {
    if (nodes.length === 0) return '';
    if (nodes.length > NAMES_MAX) return t('headline.otherNodes', { count: nodes.length });
    return formatNames(nodes, nameOf, t);
  };
  const sides = {
    from: nameSide(
      formatNames(near, nameOf, t),
      isSwapped ? fault.toInstances : fault.fromInstances,
      t,
    ),
    to: nameSide(otherSide(far), isSwapped ? fault.fromInstances : fault.toInstances, t),
  };
  if (kind === 'slow')
    return t('headline.link_slow', { ...sides, amount: formatShortTime(amount) });
  if (kind === 'lossy') return t('headline.link_lossy', { ...sides, amount: `${amount / 10} %` });
  if (plane !== undefined) return t('headline.link_partial', sides);
  return t(ways === 'one' ? 'headline.link_oneWay' : 'headline.link_cut', sides);
}

export function describeWrites(statement: WritesStatement, cast: Cast, t: T): string {
  const counted = (count: number) => ({ count, many: formatInteger(count) });
  if (statement.kind === 'noLoss' && statement.evictedKeys !== undefined)
    return t('headline.onlyEvicted', counted(statement.evictedKeys));
  if (statement.kind === 'noLoss')
    return t(statement.earlier === 0 ? 'headline.noLoss' : 'headline.noFurtherLoss');
  const shards = statement.shards && nameShards(statement.shards, cast, t);
  const about = { ...counted(statement.count), shards };
  const place = shards === undefined ? '' : 'In';
  if (statement.kind === 'atRisk') return t(`headline.writesAtRisk${place}`, about);
  const { earlier, reason, isOnlyReason, atRisk } = statement;
  const clause = t(`headline.${earlier === 0 ? 'lost' : 'lostMore'}${place}`, about);
  if (atRisk > 0) return t('headline.andMoreAtRisk', { clause, ...counted(atRisk) });
  if (reason === null || reason === 'unexplained') return withReason(clause, null, t);
  const why = t(`headline.loss_${reason}`);
  return isOnlyReason
    ? withReason(clause, why, t)
    : t('headline.mostlyBecause', { clause, reason: why });
}
