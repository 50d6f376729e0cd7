/** The steps that move, close or assign slots. */
import { STEP_COMMANDS as COMMANDS } from '../../../src/model/protocol/DangerousStep.ts';
import { MOVE_SLOTS } from '../../../src/model/protocol/isOperatorLine.ts';
import { isErrorReply } from '../../../src/playback/host/live/readReply.ts';
import type { Attempt, StepSearch } from '../Attempt.ts';
import { SLOT } from '../Dataset.ts';
import {
  hasRole,
  idOf,
  isUp,
  listDatabases,
  listOf,
  listOwners,
  listServers,
  readNodeLines,
  readOwnLine,
  textOf,
} from '../readState.ts';
import { HOST } from '../Testbed.ts';
import {
  finishMigration,
  findMigration,
  findTarget,
  interruptMigration,
  isClusterHealthy,
  writeMeanwhile,
} from './migration.ts';

/** These slots of the second master have no keys. Moving them is enough to unbalance the cluster. */
const SPARE_SLOTS = { first: 5_461, last: 5_660 };

function addressOf({ bed }: Attempt, node: number): string {
  return `${HOST}:${bed.portOf(node)}`;
}

function runCheck(attempt: Attempt, node: number): string {
  return attempt.bed.runTool(node, `redis-cli --cluster check ${addressOf(attempt, node)}`);
}

function countImported(attempt: Attempt, node: number): number {
  const { select, count } = COMMANDS.closeSlot;
  return listDatabases(attempt.bed, node)
    .map((db) => Number(attempt.bed.ask(node, attempt.fill(select, { db }), attempt.fill(count))))
    .reduce((sum, keys) => sum + keys, 0);
}

function dropOldKeys(attempt: Attempt, node: number): void {
  const { bed } = attempt;
  const { select, listKeys, asking, remove, close, save } = COMMANDS.dropOldKeys;
  for (const db of attempt.shuffle(listDatabases(bed, node))) {
    const selection = attempt.fill(select, { db });
    const keys = listOf(bed.ask(node, selection, attempt.fill(listKeys))).map(textOf);
    for (const key of keys)
      if (isErrorReply(bed.send(node, selection, asking, attempt.fill(remove, { key })))) return;
    attempt.pause();
  }
  bed.send(node, attempt.fill(close));
  attempt.pause();
  bed.send(node, save);
}

export const SLOT_SEARCHES = {
  finishMigration: {
    modes: ['cluster'],
    prepare: interruptMigration,
    plan(attempt) {
      const migration = findMigration(attempt);
      return migration && (() => finishMigration(attempt, migration, false));
    },
  },

  replaceKeys: {
    builtOn: 'finishMigration',
    modes: ['cluster'],
    prepare(attempt) {
      const { bed, data } = attempt;
      const migration = interruptMigration(attempt);
      const key = migration && attempt.pick(data.listHeld(migration.source));
      if (!migration || !key) return;
      // A MIGRATE that timed out has left a copy, and the source's value has changed since.
      bed.send(migration.target, `SELECT ${data.entryOf(key).db}`, 'ASKING', `SET ${key} outdated`);
    },
    plan(attempt) {
      const migration = findMigration(attempt);
      return migration && (() => finishMigration(attempt, migration, true));
    },
  },

  closeSlot: {
    modes: ['cluster'],
    prepare: interruptMigration,
    plan(attempt) {
      const { bed } = attempt;
      const target = findTarget(attempt);
      if (target === undefined || countImported(attempt, target) > 0) return null;
      const sources = listServers(bed).filter(
        (node) => hasRole(bed, node, 'master') && readOwnLine(bed, node).includes(`[${SLOT}->-`),
      );
      const isNotMigrating = (): boolean => sources.length === 0 && isClusterHealthy(attempt);
      if (attempt.violates('no node as migrating', isNotMigrating)) return null;
      const close = attempt.fill(COMMANDS.closeSlot.close);
      return () => {
        writeMeanwhile(attempt);
        attempt.inAnyOrder([target, ...sources].map((node) => () => bed.send(node, close)));
      };
    },
  },

  dropOldKeys: {
    modes: ['cluster'],
    prepare(attempt) {
      const { bed, data } = attempt;
      const [source] = listOwners(bed, SLOT);
      if (source === undefined || !isClusterHealthy(attempt)) return;
      bed.send(source, 'SAVE');
      const migration = interruptMigration(attempt);
      if (migration) finishMigration(attempt, migration, false);
      const key = attempt.pick(attempt.firstKeys);
      if (migration && key) data.set(migration.target, { ...data.entryOf(key), value: 'second' });
      attempt.mustKeep.clear();
      attempt.start(source);
    },
    plan(attempt) {
      const { bed } = attempt;
      const node = findTarget(attempt);
      const [owner] = listOwners(bed, SLOT);
      if (node === undefined || owner === undefined || !attempt.hasData(owner)) return null;
      const atOwner = attempt.data.listHeld(owner);
      const old = attempt.data.listHeld(node).filter((key) => attempt.data.keys.includes(key));
      if (old.length === 0 || !old.every((key) => atOwner.includes(key))) return null;
      return () => dropOldKeys(attempt, node);
    },
  },

  clusterFix: {
    modes: ['cluster'],
    prepare(attempt) {
      const { bed } = attempt;
      for (const node of listServers(bed)) bed.ask(node, `CLUSTER DELSLOTS ${SPARE_SLOTS.last}`);
      if (attempt.chance(25)) interruptMigration(attempt);
    },
    plan(attempt) {
      const { bed } = attempt;
      const node = attempt.pickServer((one) => isUp(bed, one));
      if (node === undefined) return null;
      const output = runCheck(attempt, node);
      const isAbsentOwner = (line: string): boolean =>
        line.split(' ').length > 8 && !isUp(bed, bed.nodeAt(/:(\d+)@/.exec(line)?.[1] ?? ''));
      if (
        !output.includes('Not all 16384 slots') ||
        output.includes('slots are open') ||
        readNodeLines(bed, node).some(isAbsentOwner) ||
        attempt.violates('is running and reachable', () => isClusterHealthy(attempt))
      )
        return null;
      const address = addressOf(attempt, node);
      return () => bed.runTool(node, attempt.fill(COMMANDS.clusterFix.fix, { address }));
    },
  },

  rebalance: {
    modes: ['cluster'],
    prepare(attempt) {
      const { bed } = attempt;
      const [owner] = listOwners(bed, SLOT);
      if (owner === undefined || !isClusterHealthy(attempt)) return;
      const range = `${SPARE_SLOTS.first}-${SPARE_SLOTS.last}`;
      bed.runTool(owner, `${MOVE_SLOTS} ${addressOf(attempt, owner)} ${idOf(bed, owner)} ${range}`);
    },
    plan(attempt) {
      const { bed } = attempt;
      const node = attempt.pickServer((one) => isUp(bed, one));
      if (node === undefined) return null;
      const output = runCheck(attempt, node);
      const hasProblem = /\[ERR|\[WARN|Could not/.test(output) || !output.includes('slots covered');
      if (hasProblem || attempt.violates('every node is running', () => isClusterHealthy(attempt)))
        return null;
      const address = addressOf(attempt, node);
      return () => bed.runTool(node, attempt.fill(COMMANDS.rebalance.rebalance, { address }));
    },
  },
} satisfies Partial<Record<keyof typeof COMMANDS, StepSearch>>;
