/** The steps that stop a server, or change its data, its files or its safeguards. */
import { STEP_COMMANDS as COMMANDS } from '../../../src/model/protocol/DangerousStep.ts';
import { filesOf, pathOf, writeFile } from '../../../src/simulator/engine/disk/Disk.ts';
import { fileText } from '../../../src/simulator/engine/persistence/aof/aofText.ts';
import { english } from '../../../src/text/i18n/dangers/english.ts';
import type { Attempt, StepSearch } from '../Attempt.ts';
import { SLOT } from '../Dataset.ts';
import {
  hasRole,
  isConnected,
  isNamedBySentinels,
  isStopped,
  isUp,
  listOwners,
  listReplicas,
  listServers,
  listShard,
  masterOf,
  readInfo,
  textOf,
} from '../readState.ts';
import { HOST, type Testbed } from '../Testbed.ts';
import { listDemotions, setMaster } from './roleSearches.ts';

const ALL_MODES = ['standalone', 'sentinel', 'cluster'] as const;
const AOF_FIELDS = english.enableAofCheck.match(/\w+:\w+/g) ?? [];
/** Each safeguard with its value when it is off. */
const SAFEGUARDS = [
  ['min-replicas-to-write', '0'],
  ['stop-writes-on-bgsave-error', 'no'],
  ['maxmemory', '0'],
  ['cluster-replica-validity-factor', '0'],
] as const;

function hasAof(bed: Testbed, node: number, fields: readonly string[]): boolean {
  const lines = textOf(bed.ask(node, COMMANDS.enableAof.check)).split('\r\n');
  return fields.every((field) => lines.includes(field));
}

/** The simulation has no redis-check-aof. This cuts the file before a random command, as that program does at damage. */
function truncateAof(attempt: Attempt, node: number): void {
  const { world } = attempt.bed;
  const host = world.processes[node]?.host ?? 0;
  for (const { name } of filesOf(world, node).filter((file) => file.name.endsWith('incr.aof'))) {
    const path = pathOf(world, node, name);
    const whole = fileText(world, host, path) ?? '';
    const starts = [...whole.matchAll(/^\*\d+\r$/gm)].map(({ index }) => index);
    const text = whole.slice(0, attempt.pick(starts) ?? 0);
    writeFile(world, host, path, { bytes: text.length, shared: { text } });
    attempt.bed.note(`${name} is cut to ${text.length} of ${whole.length} bytes`);
  }
}

/** The one master of the first shard, if it is another node and has the data. */
function findOtherMaster(attempt: Attempt, node: number): number | undefined {
  const [master, rival] = listOwners(attempt.bed, SLOT);
  if (master === undefined || master === node || rival !== undefined) return undefined;
  return attempt.hasData(master) ? master : undefined;
}

/** Starts a node that lacks data, with the precautions of `RETURN_AS_REPLICA`. Null if it must not start yet. */
function planReturn(attempt: Attempt, node: number, master: number): (() => void) | null {
  const { bed } = attempt;
  const isAgreed = (): boolean =>
    isConnected(bed) &&
    isNamedBySentinels(bed, master) &&
    listServers(bed).every((one) => !isUp(bed, one) || masterOf(bed, one) !== node);
  if (attempt.violates('still names this node', isAgreed)) return null;
  return () => {
    attempt.allowLossOfRecent(attempt.data.listLacking(master));
    if (bed.setup.mode !== 'cluster' && attempt.says('replicaof'))
      attempt.edits.set(node, `--replicaof ${HOST} ${bed.portOf(master)}`);
  };
}

export const DATA_SEARCHES = {
  enableAof: {
    modes: ALL_MODES,
    plan(attempt) {
      const { bed } = attempt;
      const node = attempt.pick(listShard(bed).filter((one) => isUp(bed, one)));
      if (node === undefined || bed.setup.config['appendonly'] === 'yes') return null;
      const { enable, rewrite } = COMMANDS.enableAof;
      const hasConfig = attempt.chance(70);
      const fields = AOF_FIELDS.map((one) => (hasConfig ? one : one.replace('led:1', 'led:0')));
      return () => {
        bed.send(node, hasConfig ? enable : rewrite);
        if (!bed.until(() => hasAof(bed, node, fields), 20_000, 1)) return;
        attempt.pause();
        attempt.edits.set(node, '--appendonly yes');
      };
    },
  },

  repairAof: {
    modes: ALL_MODES,
    prepare(attempt) {
      const node = attempt.pick(listShard(attempt.bed));
      if (node !== undefined) attempt.bed.give({ type: 'node.kill', node });
    },
    plan(attempt) {
      const { bed, data } = attempt;
      const node = attempt.pick(listShard(bed).filter((one) => isStopped(bed, one)));
      if (node === undefined || bed.setup.config['appendonly'] !== 'yes') return null;
      const master = findOtherMaster(attempt, node);
      const hasCopy = listShard(bed).some((one) => isUp(bed, one) && attempt.hasData(one));
      const canBeReplaced = listReplicas(bed, node).some((one) => attempt.hasData(one));
      const prepareReturn = master === undefined ? () => {} : planReturn(attempt, node, master);
      if (
        canBeReplaced ||
        prepareReturn === null ||
        attempt.violates('no other server has the data', () => master !== undefined || !hasCopy)
      )
        return null;
      return () => {
        if (!hasCopy) attempt.allowLoss(data.keys);
        truncateAof(attempt, node);
        prepareReturn();
        attempt.start(node);
      };
    },
  },

  shutdownNoSave: {
    builtOn: 'promoteReplica',
    modes: ALL_MODES,
    plan(attempt) {
      const { bed, data } = attempt;
      const [node, rival] = listOwners(bed, SLOT);
      if (node === undefined || rival !== undefined) return null;
      const replicas = listReplicas(bed, node).filter((one) => attempt.hasData(one));
      const isReplaced = (): boolean => {
        const master = findOtherMaster(attempt, node);
        return master !== undefined && planReturn(attempt, node, master) !== null;
      };
      const areInSync = (): boolean =>
        isConnected(bed) &&
        listReplicas(bed, node).every((one) => data.listLacking(one).length === 0);
      if (attempt.violates('every running replica is in sync', areInSync)) return null;
      return () => {
        const held = listReplicas(bed, node).flatMap((one) => data.listHeld(one));
        attempt.allowLoss(data.keys.filter((key) => !held.includes(key)));
        bed.send(node, COMMANDS.shutdownNoSave.shutDown);
        bed.until(() => isStopped(bed, node));
        const successor = attempt.pick(replicas);
        if (successor === undefined) return;
        if (bed.setup.mode === 'standalone') {
          setMaster(attempt, successor, COMMANDS.promoteReplica.promote);
          attempt.inAnyOrder(listDemotions(attempt, successor));
        }
        // A node that no replica replaces stays down, and the keys stay on the replica.
        if (!bed.until(isReplaced, 30_000, 500)) return attempt.allowLoss(data.keys);
        planReturn(attempt, node, findOtherMaster(attempt, node) ?? successor)?.();
        attempt.start(node);
      };
    },
  },

  flush: {
    modes: ALL_MODES,
    plan(attempt) {
      const node = attempt.pick(listOwners(attempt.bed, SLOT));
      if (node === undefined) return null;
      return () => {
        attempt.allowLoss(attempt.data.keys);
        attempt.bed.send(node, COMMANDS.flush.flush);
      };
    },
  },

  restartWithoutData: {
    modes: ALL_MODES,
    prepare(attempt) {
      const { bed } = attempt;
      const replica = attempt.pickServer((node) => hasRole(bed, node, 'replica'));
      if (replica === undefined || bed.setup.mode !== 'standalone' || attempt.chance(50)) return;
      // After a switch that was not saved, the old master's file still makes it a master.
      bed.send(replica, COMMANDS.promoteReplica.promote, 'CONFIG REWRITE');
      for (const node of listServers(bed).filter((one) => one !== replica))
        bed.send(
          node,
          `REPLICAOF ${HOST} ${bed.portOf(replica)}`,
          ...(node ? ['CONFIG REWRITE'] : []),
        );
    },
    plan(attempt) {
      const { bed } = attempt;
      const node = attempt.pick(listShard(bed));
      const master = node === undefined ? undefined : findOtherMaster(attempt, node);
      if (node === undefined || master === undefined) return null;
      const prepareReturn = planReturn(attempt, node, master);
      if (prepareReturn === null) return null;
      return () => {
        prepareReturn();
        attempt.start(node, 'dataLost');
        // Only the first master can have a file that makes it a second master.
        attempt.isRepair = node === 0 && listShard(bed).every((one) => isUp(bed, one));
      };
    },
  },

  safeguardOff: {
    modes: ALL_MODES,
    plan(attempt) {
      const { bed, data } = attempt;
      const [directive, off] = attempt.pick(SAFEGUARDS) ?? SAFEGUARDS[0];
      const nodes = listShard(bed).filter((node) => 'role' in readInfo(bed, node, 'INFO'));
      const { read, set } = COMMANDS.safeguardOff;
      return () => {
        // The risk of this safeguard says that a replica with outdated data can be elected.
        if (directive.startsWith('cluster'))
          for (const node of nodes) attempt.allowLossOfRecent(data.listLacking(node));
        for (const node of nodes) bed.ask(node, attempt.fill(read, { directive }));
        const line = attempt.fill(set, { directive, value: off });
        attempt.inAnyOrder(nodes.map((node) => () => bed.send(node, line)));
      };
    },
  },
} satisfies Partial<Record<keyof typeof COMMANDS, StepSearch>>;
