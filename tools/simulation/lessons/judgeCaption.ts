/** Compares each sentence of an English caption with the servers' own answers, logs and inputs. */
import { commandText } from '../../../src/model/formats/lessons/readableText.ts';
import type { TraceEvent } from '../../../src/model/protocol/Trace.ts';
import type { Deployment } from '../../screen/evidence/Deployment.ts';
import {
  differs,
  firstOf,
  NO_CHECK,
  unless,
  type Judgement,
  type Verdict,
} from '../../screen/Judgement.ts';
import { hasLasted, hasRecovered, isPartitioned } from './subjectChecks.ts';
import { nodeNamed, type Evidence } from './Evidence.ts';

type Check = (evidence: Evidence, ...parts: string[]) => Verdict;

const RULES: readonly (readonly [kind: string, pattern: RegExp, check: Check])[] = [
  [
    'empty',
    /^This lab has no servers yet\./,
    ({ now }) => differs(0, now.all.length, 'the node count'),
  ],
  [
    'size',
    /^This (?:cluster|deployment) has (one|\d+) (?:node|server)s?\./,
    ({ now }, count) => differs(numberOf(count), now.dataNodes.length, 'the server count'),
  ],
  [
    'sentinels',
    /^It also has (one|\d+) Sentinels?\./,
    ({ now }, count) => differs(numberOf(count), now.sentinels.length, 'the Sentinel count'),
  ],
  [
    'owners',
    /^(?:(No|One) master owns[^.]*|Its hash slots are divided among (\d+) masters)\./,
    ({ now }, few, many) =>
      differs(numberOf(few ?? many), now.owners().length, 'the number of owners'),
  ],
  ['master', /^(\S+) is the master\./, (evidence, name) => isMaster(evidence, name)],
  [
    'command',
    /^(?:“(.*)” is sent to \S+|Several commands are sent, and the last one is “(.*)”)\./,
    (evidence, one, last) => wasSent(evidence, one ?? last),
  ],
  ['reply', /^The reply is (.*)\.$/, wasReplied],
  ['terminal', /^“(.*)” is run in the terminal\.$/, wasTyped],
  ['job', /^“(.*)” has ended\.$/, wasSent],
  [
    'partition',
    /^A (?:network|one-way) partition (?:separates|drops the traffic from) (.*?) (?:from|to) (.*?)\.(?= |$)/,
    (evidence, from, to) => wasGiven(evidence) ?? isPartitioned(evidence, from, to),
  ],
  [
    'explanation',
    /^(?:A (?:killed process|paused process|host without power|full sync)|It (?:needs|receives|affects)|(?:PFAIL|SDOWN) is)[^.]*\./,
    () => null,
  ],
  [
    'suspicion',
    /^(\S+) gets no reply from (\S+) in time, and marks it PFAIL\./,
    (evidence, observer, name) => hasFlagged(evidence, observer, name, 'suspected'),
  ],
  [
    'suspicion',
    /^(\S+) marks (\S+) as SDOWN[^.]*\./,
    (evidence, observer, name) => hasFlagged(evidence, observer, name, 'suspected'),
  ],
  [
    'fail',
    /^(\S+) marks (\S+) as (?:FAIL|ODOWN)[^,]*, because a (majority|quorum|node)[^.]*\./,
    hasFailed,
  ],
  ['election', /^(\S+) asks the masters for their votes to replace (\S+)\./, isCandidate],
  [
    'election',
    /^(\S+) is elected as the Sentinel that leads the failover of (\S+)\./,
    (evidence, leader, name) =>
      unless(
        logged(evidence, '+elected-leader').some(
          ({ node, facts }) =>
            node === nodeNamed(evidence.now, leader) &&
            facts['subject'] === nodeNamed(evidence.now, name),
        ),
        'its log has no +elected-leader',
      ),
  ],
  [
    'promotion',
    /^(\S+) (?:is promoted to master in place of (\S+)|becomes a master)\./,
    isPromoted,
  ],
  [
    'recovery',
    /^(?:The clients’ commands|The commands of (clients? [\d, ]+)) succeed again for the keys that (\S+) served(?:, but those of (clients? [\d, ]+) do not)?\./,
    hasRecovered,
  ],
  ['outage', /^The outage (?:of (clients? [\d, ]+) )?lasted (.*)\.$/, hasLasted],
  ['sync', /^(\S+) (?:starts a (full) sync with|gets a partial resync from) (\S+)\./, isSyncing],
  [
    'migration',
    /^(\S+) begins to hand over hash slots to (\S+)\./,
    ({ now }, _from, to) =>
      unless(now.slotsOwnedBy(nodeNamed(now, to)).length > 0, `${to} claims no slots`),
  ],
  [
    'loss',
    /^(One|[\d,\s]+) acknowledged writes? (?:is|are) lost(?: for the keys that \S+ served)?\./,
    ({ summary: { ledger } }, count) =>
      unless(
        numberOf(count) > 0 && numberOf(count) <= ledger.lost,
        `the ledger has ${ledger.lost} lost writes`,
      ),
  ],
  [
    'lostCommand',
    /^The write “(\S+) (\S+) ?(.*)” has not survived\.$/,
    ({ now }, name, key = '', value = '') =>
      unless(name !== 'SET' || !isStored(now, key, value), 'a current master has that value'),
  ],
  ['stopped', /^((?:(?!\. ).)*) (?:is|are) killed\.|^((?:(?!\. ).)*) loses? power\./, wasStopped],
  [
    'paused',
    /^(\S+) is paused\./,
    ({ now }, name) => unless(!now.isRunning(nodeNamed(now, name)), `${name} is running`),
  ],
];

export function judgeCaption(caption: string, evidence: Evidence): readonly Judgement[] {
  if (caption === '') return [];
  for (const [kind, pattern, check] of RULES) {
    const [claim, ...parts] = pattern.exec(caption) ?? [];
    if (claim === undefined) continue;
    const rest = judgeCaption(caption.slice(claim.length).trim(), evidence);
    return [{ kind: `caption.${kind}`, claim, why: check(evidence, ...parts) }, ...rest];
  }
  const [claim = caption] = /^.*?\.(?= |$)/.exec(caption) ?? [];
  const rest = judgeCaption(caption.slice(claim.length).trim(), evidence);
  return [{ kind: 'caption.action', claim, why: wasGiven(evidence) ?? isSpecific(claim) }, ...rest];
}

/** A sentence that would fit every action does not say what the author did. */
function isSpecific(caption: string): Verdict {
  return unless(
    !/^(?:The deployment changes|A fault (?:is injected|ends)|\w+\.\w+\.$)/.test(caption),
    'it does not say what the action was',
  );
}

/** Whether a current master returns this value. */
export function isStored(now: Deployment, key: string, value: string): boolean {
  return now.dataNodes.some(
    (node) => now.isCurrentMaster(node) && now.ask(node, 'GET', key) === value,
  );
}

function numberOf(text = ''): number {
  return { no: 0, one: 1 }[text.toLowerCase()] ?? Number(text.replaceAll(/\D/g, ''));
}

function logged({ run, moment }: Evidence, ...kinds: string[]): readonly TraceEvent[] {
  return run.logged(...kinds).filter(({ atUs }) => atUs === moment.atUs);
}

/** The name of any other action needs an input at that time, or a logged consequence of a command. */
function wasGiven({ run, moment }: Evidence): Verdict {
  if (moment.kind === 'command' && moment.parts !== undefined) return null;
  if (!['fault', 'change', 'heal'].includes(moment.kind)) return NO_CHECK;
  const records = moment.inputs === undefined ? run.events : run.inputs;
  return unless(
    records.some(({ atUs }) => atUs === moment.atUs),
    'nothing happened at that time',
  );
}

function wasStopped(evidence: Evidence, killed?: string, unpowered?: string): Verdict {
  const nodes = (killed ?? unpowered ?? '')
    .split(', ')
    .map((name) => nodeNamed(evidence.now, name));
  const kind = killed === undefined ? 'fault.powerCut' : 'fault.kill';
  const isStopped = (node: number): boolean =>
    node < 0 ||
    evidence.now.isDead(node) ||
    logged(evidence, kind).some((one) => one.node === node);
  return wasGiven(evidence) ?? unless(nodes.every(isStopped), 'the process is running');
}

/** Whether a quoted text is the actual one, apart from hidden passwords and a cut end. */
function quotes(shown: string, actual: string): boolean {
  const plain = (text: string): string => text.replaceAll(/["\\\s]|[^\u0020-\u007e]/g, '');
  const [start = ''] = shown.split(/\*\*\*|…|\.\.\.|\(redacted\)/);
  return plain(actual).startsWith(plain(start));
}

function wasSent({ run, moment }: Evidence, line = ''): Verdict {
  const isIt = run.inputs.some(
    ({ atUs, input }) =>
      atUs <= moment.atUs &&
      input.type === 'console.command' &&
      quotes(line, commandText(input.argv)),
  );
  return unless(isIt, 'no such command was sent');
}

function wasReplied({ run, moment }: Evidence, text = ''): Verdict {
  const isIt = run.replies.some(
    ({ atUs, reply }) => atUs === moment.atUs && quotes(text, reply.text),
  );
  return unless(isIt, 'no console got that reply at that time');
}

function wasTyped({ run, moment }: Evidence, line = ''): Verdict {
  const isIt = run.inputs.some(
    ({ atUs, input }) =>
      atUs <= moment.atUs && input.type === 'terminal.type' && quotes(line, input.text),
  );
  return unless(isIt && line !== '', 'no such line was typed');
}

function isMaster({ now }: Evidence, name = ''): Verdict {
  const node = nodeNamed(now, name);
  return unless(
    now.isMaster(node) || now.ask(node, 'ROLE') === undefined,
    `ROLE on ${name} is not master`,
  );
}

function hasFlagged(
  { now }: Evidence,
  observer: unknown,
  name: unknown,
  level: 'suspected' | 'failed',
): Verdict {
  const node = nodeNamed(now, observer);
  const isFlagged = now.nodesFlagging(nodeNamed(now, name), level).includes(node);
  return unless(
    isFlagged || now.ask(node, 'PING') === undefined,
    `${String(observer)} lists no such flag`,
  );
}

function hasFailed(evidence: Evidence, observer?: string, name?: string, cause?: string): Verdict {
  const isLogged = logged(evidence, 'node.fail', '+odown').some(({ facts }) =>
    cause === 'quorum'
      ? Number(facts['agreed']) >= Number(facts['quorum'])
      : facts['via'] === (cause === 'node' ? 'newId' : 'quorum'),
  );
  // The node whose address was taken has no ID by which CLUSTER NODES could be matched to it.
  const flag = cause === 'node' ? null : hasFlagged(evidence, observer, name, 'failed');
  return flag ?? unless(isLogged, 'the log gives another reason');
}

function isCandidate(evidence: Evidence, name?: string, master?: string): Verdict {
  const { now } = evidence;
  const node = nodeNamed(now, name);
  const followed = now.nodeWithId(now.myself(node)?.masterId ?? '');
  return firstOf([
    unless(
      logged(evidence, 'failover.started').some((one) => one.node === node),
      'it logged no election',
    ),
    unless(
      followed < 0 || followed === nodeNamed(now, master),
      `it follows ${now.nameOf(followed)}`,
    ),
  ]);
}

function isPromoted(evidence: Evidence, name?: string, replaced?: string): Verdict {
  const { run, now, moment } = evidence;
  const node = nodeNamed(now, name);
  // A Sentinel also promotes an old master that has restarted, and whose own log has no change of role.
  const promotion =
    run.logged('role.master').findLast((one) => one.node === node && one.atUs <= moment.atUs) ??
    logged(evidence, '+promoted-slave').find(({ facts }) => facts['subject'] === node);
  if (promotion === undefined) return 'its log has no promotion';
  return firstOf([
    isMaster(evidence, name),
    unless(replaced !== name, 'a node cannot replace itself'),
    unless(
      replaced === undefined ||
        run.at(promotion.atUs - 1).homeOf(node) ===
          run.at(promotion.atUs - 1).homeOf(nodeNamed(now, replaced)),
      'they were in different shards',
    ),
  ]);
}

function isSyncing(evidence: Evidence, name?: string, full?: string, master?: string): Verdict {
  const { now } = evidence;
  const isIt = logged(evidence, full === undefined ? 'repl.continue' : 'repl.fullresync').some(
    ({ node, facts }) =>
      node === nodeNamed(now, name) && facts['master'] === nodeNamed(now, master),
  );
  return unless(isIt, 'its log has no such sync');
}
