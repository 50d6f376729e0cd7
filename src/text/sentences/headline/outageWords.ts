/** The sentences about an outage or a split brain, and about what the deployment is waiting for. */
import { describeLink } from './outcomeWords.ts';
import {
  isTimeoutStep,
  type Affected,
  type OutageExplanation,
  type OutageStatement,
  type SplitStatement,
  type WaitStatement,
} from '../../../analysis/runs/headline/Statement.ts';
import { formatDuration } from '../../../model/base/formatTime.ts';
import type { T } from '../../i18n/translate.ts';
import { isObstacle } from '../../../model/protocol/failover/Obstacle.ts';
import { causeTranslator, describeCause } from '../diagnosis/describeCause.ts';
import type { Cast } from './Cast.ts';
import { formatTimeout, findFailoverCause } from './failoverWords.ts';
import { formatNames, NAMES_MAX } from './formatNames.ts';
import { describeObstacle, nameObstacle } from './obstacleWords.ts';
import { withWritesAtRisk } from './withClause.ts';
import { nameClients } from './nameSide.ts';

export function describeOutage(statement: OutageStatement, cast: Cast, t: T): string {
  if (statement.kind === 'starting') return t(`headline.starting_${statement.access}`);
  const { affected, effect, lengthUs, otherShards, masterless, isClusterDown } = statement;
  if (isClusterDown && masterless.length > 1) {
    const key =
      masterless.length > NAMES_MAX ? 'headline.clusterDownMany' : 'headline.clusterDownFew';
    return t(key, { count: masterless.length, shards: formatNames(masterless, cast.letterOf, t) });
  }
  // If the cluster is down, so are all the slots of the shard.
  const scope = isClusterDown && affected.scope === 'slots' ? 'shard' : affected.scope;
  const commands = describeAffected({ ...affected, scope }, cast, t);
  const clients = affected.instances && nameClients(affected.instances, t);
  const what = clients ? t('headline.ofSomeClients', { what: commands, clients }) : commands;
  // "Other shards" must follow the name of a shard.
  const needsShard = scope === 'slots' && otherShards.length > 0;
  const clause = t(`headline.effect_${lengthUs === null ? 'unmeasured' : effect}`, {
    what: needsShard
      ? t('headline.slotsOfShard', { what, shard: cast.letterOf(affected.shard) })
      : what,
    length: formatDuration(lengthUs ?? 0),
  });
  if (isClusterDown) return t('headline.clusterDown', { clause });
  const count = otherShards.length;
  const ofShards = count === 1 ? 'headline.outageOfTwo' : 'headline.outageOfMany';
  const key = scope === 'group' ? 'headline.outageOfGroups' : ofShards;
  return t(count === 0 ? 'headline.sentence' : key, {
    clause: clause.charAt(0).toUpperCase() + clause.slice(1),
    count,
    shard: cast.letterOf(affected.shard),
    other: cast.letterOf(otherShards[0] ?? -1),
  });
}

function describeAffected({ access, scope, shard, slots }: Affected, cast: Cast, t: T): string {
  if (scope === 'newConnections') return t('headline.newConnections');
  return t(`headline.${access}_${scope}`, { shard: cast.letterOf(shard), count: slots });
}

export function describeWait(statement: WaitStatement, cast: Cast, t: T): string {
  const { step, failover, masters, isOutageOlder } = statement;
  const { nameOf } = cast;
  if (isObstacle(step)) return describeObstacle(failover, nameOf, t, masters);
  const { candidate = -1, need = 0 } = failover.waitingFor ?? {};
  const cause = findFailoverCause(failover, nameOf);
  const params = {
    master: nameOf(failover.master),
    names: formatNames(masters, nameOf, t),
    count: masters.length,
    candidate: nameOf(candidate),
    command: failover.command,
    need,
    reason: cause && describeCause(causeTranslator(t), cause.id, cause.facts),
  };
  if (isTimeoutStep(step) && isOutageOlder === true)
    return t(`headline.${failover.by === 'cluster' ? 'wait' : 'sentinels'}Late_${step}`, params);
  if (failover.by === 'cluster') {
    const denier = nameOf(failover.waitingFor?.denier ?? -1);
    const timeout = formatTimeout(failover.nodeTimeoutMs);
    return t(`headline.wait_${step}`, { ...params, denier, timeout });
  }
  if (isTimeoutStep(step)) {
    const timeout = formatTimeout(failover.downAfterMs);
    return t(`headline.sentinels_${step}`, { ...params, timeout });
  }
  const sentinel = nameOf(failover.waitingFor?.sentinel ?? -1);
  return t(`headline.wait_${step}`, { ...params, sentinel });
}

export function describeExplanation(statement: OutageExplanation, { nameOf }: Cast, t: T): string {
  switch (statement.kind) {
    case 'reason': {
      const { reason, nodes, error } = statement;
      const key = reason === 'clientErrors' && error === '' ? 'noReply' : reason;
      const names = formatNames(
        nodes.toSorted((a, b) => a - b),
        nameOf,
        t,
      );
      if (statement.isPartial) return t('headline.reason_partlyUnreachable', { names });
      return t(`headline.reason_${key}`, { names, count: nodes.length, error });
    }
    case 'needsOperator': {
      const { master, isPaused, replica } = statement;
      return t(`headline.${isPaused ? 'paused' : 'down'}_${replica}`, { master: nameOf(master) });
    }
    case 'spreading': {
      const { to, master, winner } = statement;
      return t(`headline.spreading_${to}`, { master: nameOf(master), winner: nameOf(winner) });
    }
    case 'slotsLost':
      return t(statement.hasReplica ? 'headline.slotsNotTaken' : 'headline.slotsLost', {
        name: nameOf(statement.node),
      });
    default:
      return t(`headline.${statement.kind}`);
  }
}

export function describeSplit(statement: SplitStatement, cast: Cast, t: T): string {
  const { nameOf } = cast;
  if (statement.kind === 'partitionedMaster')
    return statement.cut
      ? describeLink(statement.cut, nameOf, t)
      : t('headline.partitionedMaster', { master: nameOf(statement.master) });
  const { rivals } = statement;
  const about = { names: formatNames(rivals, nameOf, t), count: rivals.length };
  if (statement.kind === 'splitUntil')
    return withWritesAtRisk(t(`headline.until_${statement.until}`, about), statement, cast, t);
  if (statement.blocked !== undefined) {
    const { failover, step } = statement.blocked;
    const masters = [statement.master, ...rivals].filter((node) => node >= 0);
    return t('headline.blockedAndSplit', {
      master: nameOf(failover.master),
      brief: nameObstacle(step, t),
      names: formatNames(masters, nameOf, t),
    });
  }
  if (statement.master < 0) return t('headline.splitBrain', about);
  const key = statement.isAfterFailover ? 'headline.splitAfterFailover' : 'headline.splitBeside';
  return t(key, { ...about, master: nameOf(statement.master) });
}
