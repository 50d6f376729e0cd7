/**
 * Reads a Sentinel's log to find which masters it monitors and why its last failover was aborted.
 *
 * Source: redis 7.0.15, sentinel.c, sentinelEvent, sentinelFailoverWaitStart,
 * sentinelFailoverSelectSlave, sentinelFailoverSendSlaveOfNoOne.
 */
import type { InputText } from '../InputText.ts';
import { readGeneratedConf } from '../sentinelConf/readGeneratedConf.ts';
import type { Fact, TextContent } from '../TextReading.ts';
import { byRecovery, causesInServerLog, endedAt } from './causesInLog.ts';
import type { LogEntry } from './logEntries.ts';
import { LoggedMaster } from './LoggedMaster.ts';
import type { ServerKnowledge } from '../ServerKnowledge.ts';

const EVENT = /^([+-][a-z-]+) (.*)$/;
/**
 * Matches the instance that a Sentinel event is about. For a replica or Sentinel, the instance is
 * followed by `@` and its master.
 */
const ABOUT =
  /^(master|slave|sentinel) (\S+) (\S+) (\d+)(?: @ (\S+) (\S+) (\d+))?(?: #?(?:quorum )?(.*))?$/;
const EVENT_AND_TYPE =
  /^\+switch-primary |^[+-](?!switch-)[a-z-]+ (?:primary|replica|master|slave) /;
const SWITCHED = /^(\S+) (\S+) (\d+) (\S+) (\d+)$/;

const ABORTS: Readonly<Record<string, string>> = {
  '-failover-abort-no-good-slave': 'abortNoGoodReplica',
  '-failover-abort-not-elected': 'abortNotElected',
  '-failover-abort-slave-timeout': 'abortReplicaTimeout',
};

export async function readSentinelLog(
  text: InputText,
  knowledge: ServerKnowledge,
): Promise<TextContent | null> {
  const logEntries = text.logEntries.map(inRedisWords);
  const masters = new Map<string, LoggedMaster>();
  const masterOf = (name: string): LoggedMaster => {
    const master = masters.get(name) ?? new LoggedMaster(name);
    masters.set(name, master);
    return master;
  };
  const lastAbort = logEntries.findLast(isAbort);
  let outcome: readonly Fact[] = [];
  for (const entry of logEntries) {
    const { at, message, line } = entry;
    const [, event = '', rest = ''] = EVENT.exec(message) ?? [];
    const switched = event === '+switch-master' ? SWITCHED.exec(rest.trim()) : null;
    if (switched) {
      const [, name = '', oldIp, oldPort, ip = '', port = ''] = switched;
      masterOf(name).moveTo(`${ip} ${port}`, `${oldIp} ${oldPort}`, entry);
      outcome = [{ code: 'logSwitched', params: { name, loggedAt: at, address: `${ip}:${port}` } }];
    }
    const [, role, own = '', ip = '', port = '', masterName, masterIp, masterPort, more = ''] =
      ABOUT.exec(rest.trim()) ?? [];
    if (role === undefined) continue;
    const master = masterOf(role === 'master' ? own : (masterName ?? ''));
    if (role !== 'master' && masterIp !== undefined)
      master.note('', `${masterIp} ${masterPort}`, '', line);
    if (role === 'master') master.note(event, `${ip} ${port}`, more, line);
    else master.noteOther(event, role, { id: own, address: `${ip} ${port}` }, entry);
    const code = ABORTS[event];
    if (code !== undefined && entry === lastAbort) outcome = master.whyAborted(code, event, entry);
  }
  masters.delete('');
  if (masters.size === 0) return null;
  const watched = [...masters.values()];
  return {
    confs: [
      await readGeneratedConf(
        watched.flatMap((one) => one.lines),
        knowledge,
      ),
    ],
    facts: [
      ...watched.flatMap((one) => one.facts),
      ...outcome.map((one) => withRecovery(one, masters)),
      ...watched.flatMap((one) => one.othersDown),
      ...causesInServerLog(logEntries),
    ].toSorted(byRecovery),
    assumptions: watched.flatMap((one) => one.assumptions),
  };
}

/** Replaces Valkey's terms in an event's name and in the type of its instance, but not in a master's name. */
function inRedisWords(entry: LogEntry): LogEntry {
  const message = entry.message.replace(EVENT_AND_TYPE, (words) =>
    words.replaceAll('primary', 'master').replaceAll('replica', 'slave'),
  );
  return { ...entry, message };
}

/** An aborted failover is over if the master has returned since. */
function withRecovery(found: Fact, masters: ReadonlyMap<string, LoggedMaster>): Fact {
  const line = masters.get(found.subject ?? '')?.recoveryLine ?? 0;
  return line > (found.line ?? 0) ? endedAt(found, line) : found;
}

function isAbort({ message }: LogEntry): boolean {
  const [, event = '', rest = ''] = EVENT.exec(message) ?? [];
  return event in ABORTS && ABOUT.test(rest.trim());
}
