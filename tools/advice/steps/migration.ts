/** Interrupts the migration of the first shard's slot, and finishes it by hand. */
import { STEP_COMMANDS as COMMANDS } from '../../../src/model/protocol/DangerousStep.ts';
import { isErrorReply, type NodeReply } from '../../../src/playback/host/live/readReply.ts';
import type { Attempt } from '../Attempt.ts';
import { SLOT } from '../Dataset.ts';
import {
  hasRole,
  idOf,
  isConnected,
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

const FINISH = COMMANDS.finishMigration;

export interface Migration {
  readonly source: number;
  readonly target: number;
}

/** Whether every node is running, reaches the others, and flags none of them as failing. */
export function isClusterHealthy({ bed }: Attempt): boolean {
  return (
    isConnected(bed) &&
    listServers(bed).every(
      (node) => isUp(bed, node) && !/fail/.test(readNodeLines(bed, node).join()),
    )
  );
}

/** A client keeps writing. Only a healthy cluster must keep such a write. */
export function writeMeanwhile(attempt: Attempt): void {
  const [owner] = listOwners(attempt.bed, SLOT);
  if (owner !== undefined && isClusterHealthy(attempt))
    attempt.requireKeys(attempt.data.write(owner, 'meanwhile'));
}

function senderFor(attempt: Attempt, { source, target }: Migration) {
  const { bed } = attempt;
  const password = bed.setup.config['requirepass'];
  const values = {
    'source-id': idOf(bed, source),
    'target-id': idOf(bed, target),
    'target-host': HOST,
    'target-port': bed.portOf(target),
  };
  return (node: number, command: string, db = '0', key = ''): NodeReply => {
    const login = password && command.startsWith('MIGRATE') ? ` AUTH ${password}` : '';
    const lines = [FINISH.select, command + login];
    return bed.send(node, ...lines.map((line) => attempt.fill(line, { ...values, db, key })));
  };
}

/** Stops after the first command, after some keys, or after the target has taken the slot. */
export function interruptMigration(attempt: Attempt): Migration | null {
  const { bed, data } = attempt;
  const [source] = listOwners(bed, SLOT);
  const target = attempt.pickServer((node) => node !== source && bed.statusOf(node).slots > 0);
  if (source === undefined || target === undefined) return null;
  const send = senderFor(attempt, { source, target });
  const stage = attempt.pick(['importing', 'open', 'some', 'some', 'assigned']);
  send(target, FINISH.importing);
  if (stage !== 'importing') send(source, FINISH.migrating);
  if (stage === 'importing' || stage === 'open') return { source, target };
  const keys = data.listHeld(source).filter(() => stage === 'assigned' || attempt.chance(50));
  const replies = keys.map((key) =>
    send(source, FINISH.migrate, String(data.entryOf(key).db), key),
  );
  if (stage === 'assigned' && !replies.some(isErrorReply)) send(target, FINISH.assign);
  return { source, target };
}

/** The running master that imports the slot. */
export function findTarget(attempt: Attempt): number | undefined {
  const { bed } = attempt;
  return attempt.pickServer(
    (node) => hasRole(bed, node, 'master') && readOwnLine(bed, node).includes(`[${SLOT}-<-`),
  );
}

/** Reads an open migration from the masters' own lines, if the conditions for finishing it hold. */
export function findMigration(attempt: Attempt): Migration | null {
  const { bed } = attempt;
  const [owner] = listOwners(bed, SLOT);
  const marked = attempt.pickServer(
    (node) => hasRole(bed, node, 'master') && readOwnLine(bed, node).includes(`[${SLOT}->-`),
  );
  const [, targetId] = (marked !== undefined && /->-(\w+)/.exec(readOwnLine(bed, marked))) || [];
  const named = attempt.pickServer((node) => idOf(bed, node) === targetId);
  const source = marked ?? owner;
  const target = findTarget(attempt) ?? named;
  if (source === undefined || target === undefined || source === target) return null;
  if (!hasRole(bed, target, 'master')) return null;
  if (attempt.violates('every node is running', () => isClusterHealthy(attempt))) return null;
  return { source, target };
}

/** @param isReplacing whether a BUSYKEY error leads to MIGRATE with REPLACE */
export function finishMigration(
  attempt: Attempt,
  migration: Migration,
  isReplacing: boolean,
): void {
  const { bed, data } = attempt;
  const { source, target } = migration;
  const send = senderFor(attempt, migration);
  const pause = (): void => {
    attempt.pause(5_000);
    writeMeanwhile(attempt);
  };
  const moveKey = (db: string, key: string): boolean => {
    const reply = send(source, FINISH.migrate, db, key);
    if (!isErrorReply(reply)) return true;
    const isCurrent = bed.ask(source, `SELECT ${db}`, `GET ${key}`) === data.entryOf(key).value;
    if (!isReplacing || !isCurrent || !reply.error.includes('BUSYKEY')) return false;
    return !isErrorReply(send(source, COMMANDS.replaceKeys.migrate, db, key));
  };
  if (!listOwners(bed, SLOT).includes(target)) {
    if (!readOwnLine(bed, target).includes(idOf(bed, source))) send(target, FINISH.inform);
    for (const [node, command] of [
      [target, FINISH.importing],
      [source, FINISH.migrating],
    ] as const) {
      if (isErrorReply(send(node, command))) return;
      pause();
    }
    for (const db of attempt.shuffle(listDatabases(bed, source))) {
      const keys = listOf(send(source, FINISH.listKeys, db)).map(textOf);
      // An operator who cannot move a key never gets to the last step.
      if (!attempt.shuffle(keys).every((key) => moveKey(db, key))) return;
      pause();
    }
  }
  send(target, FINISH.assign);
  pause();
  send(source, FINISH.assign);
}
