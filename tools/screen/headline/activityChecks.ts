/** Checks for the statements about rollouts, restarts, slot migrations and lasting problems. */
import type { RecordedRun } from '../evidence/RecordedRun.ts';
import type { RestartNote } from '../../../src/analysis/runs/headline/restartNotes.ts';
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import type { Hazard } from '../../../src/model/protocol/Hazard.ts';
import { factsOfCause } from '../../../src/text/sentences/diagnosis/factsOfCause.ts';
import { wrongCause } from '../causeChecks.ts';
import { lastLogged } from '../evidence/elections.ts';
import { textOf } from '../evidence/replies.ts';
import { isStopping, startsAfterUs, STARTUP_SCRIPT_US, isReady } from '../evidence/supervisor.ts';
import {
  differs,
  firstOf,
  seconds,
  unless,
  verdictOf,
  type Checks,
  type Verdict,
} from '../Judgement.ts';
import { listKnown } from './formingChecks.ts';
import type { Evidence, StatementChecks, StatementOf } from './StatementClaim.ts';

type Kinds =
  | 'moving'
  | 'slotOpen'
  | 'leftOpen'
  | 'oldKeys'
  | 'rollout'
  | 'rolloutWait'
  | 'rolloutOutages'
  | 'restart'
  | 'fullSync'
  | 'resync'
  | 'forgotten'
  | 'relearned'
  | 'unfinishedJob'
  | 'cause'
  | 'hazard'
  | 'slotless';

/** A slot that is stuck in migration must still be open after this time. */
const STUCK_US = 10 * SECOND_US;

type NoteClaim = Evidence & RestartNote & { readonly node: number };

const restartsOf = ({ run, node }: NoteClaim): number =>
  run.logged('fault.restart').filter((one) => one.node === node).length;

const startsInTime = (claim: NoteClaim): Verdict => {
  const { run, now, node, nodes, inUs } = claim;
  if (inUs === null) return null;
  const afterUs = startsAfterUs(run, node, inUs + STARTUP_SCRIPT_US);
  const isOnTime = afterUs <= inUs + STARTUP_SCRIPT_US && (nodes.length > 1 || afterUs >= inUs);
  return (
    differs('dead', now.stateOf(node), now.nameOf(node)) ??
    unless(isOnTime, `it starts after ${seconds(afterUs)}`)
  );
};

const restartedEmpty = (claim: NoteClaim): Verdict => {
  const { run, now, node } = claim;
  const start = lastLogged(run, node, 'fault.restart', 'fault.powerOn');
  const keys = Number(now.info(node, 'persistence')['rdb_last_load_keys_loaded']);
  return (
    unless(start !== undefined && now.wasMaster(node), 'it is not a restarted master') ??
    unless(!(keys > 0), `it loaded ${keys} keys`)
  );
};

const NOTE_CHECKS: Readonly<Record<RestartNote['state'], (claim: NoteClaim) => Verdict>> = {
  gaveUp: ({ run, node }) =>
    differs(
      'supervisor.gaveUp',
      lastLogged(run, node, 'supervisor.gaveUp', 'fault.restart')?.kind,
      'its last event',
    ),
  looping: (claim) =>
    unless(restartsOf(claim) > 0, 'it has never been restarted') ?? startsInTime(claim),
  empty: restartedEmpty,
  stray: (claim) =>
    restartedEmpty(claim) ?? unless(!claim.now.owners().includes(claim.node), 'it owns slots'),
  ended: ({ now, node }) => differs('dead', now.stateOf(node), now.nameOf(node)),
  stopping: ({ run, node }) => unless(isStopping(run, node), 'its supervisor is not stopping it'),
  due: startsInTime,
  newPod: startsInTime,
  inPlace: startsInTime,
  starting: ({ now, node }) => differs('dead', now.stateOf(node), now.nameOf(node)),
  restarted: (claim) =>
    unless(restartsOf(claim) > 0 && !claim.now.isDead(claim.node), 'it has not been restarted'),
};

export const HAZARD_CHECKS: Checks<
  Pick<Evidence, 'run' | 'now'> & Pick<Hazard, 'master' | 'successor'> & { readonly node: number }
> = {
  wipedReplicas: ({ run, now, node, master }) => {
    const start = lastLogged(run, master, 'fault.restart', 'fault.powerOn')?.seq ?? Infinity;
    const isAfter = (lastLogged(run, node, 'repl.loaded')?.seq ?? -1) > start;
    const keys = Number(
      now.latest(master).info(master, 'persistence')['rdb_last_load_keys_loaded'],
    );
    return unless(
      isAfter && !(keys > 0),
      'it had no full sync after an empty restart of that master',
    );
  },
  followsOldMaster: ({ now, node, master, successor }) =>
    differs(master, now.masterOf(node), 'its master in ROLE') ??
    unless(
      !now.isRunning(master) && now.isRunning(successor) && now.isMaster(successor),
      'that master has no running successor',
    ) ??
    unless(
      now.sentinels.length === 0 ||
        now.currentMasters(now.homeOf(master)).some((one) => one !== master),
      'the newest configuration of the Sentinels names no other master',
    ),
  noSentinelReachable: ({ now, node }) =>
    unless(!now.answersClients(node), `${now.nameOf(node)} answers`),
  rejectedSentinels: ({ now, node }) =>
    unless(
      now.isRunning(node) &&
        !JSON.stringify(now.ask(node, 'ACL', 'GETUSER', 'default')).includes('nopass'),
      'it needs no password',
    ),
  fewerDatabases: ({ now, node }) =>
    unless(
      Number(now.config(node, 'databases')) < Number(now.config(now.masterOf(node), 'databases')) &&
        Number(now.info(node, 'stats')['unexpected_error_replies']) > 0,
      'it has enough databases, or has rejected no command',
    ),
  listedTwice: ({ now, node }) =>
    unless(
      now
        .sentinelReports(now.homeOf(node))
        .some(({ replicas }) => replicas.filter((one) => one.node === node).length > 1),
      'no Sentinel lists it twice',
    ),
  rejectedWrites: ({ now, node }) =>
    unless(
      Number(now.info(node, 'stats')['unexpected_error_replies']) > 0,
      'it has rejected no write',
    ),
};

function wrongProgress({ rollout }: StatementOf<'rollout'>, { run, now }: Evidence): Verdict {
  const { startedAtUs, state, done, total } = rollout;
  const since = (kind: string) => run.logged(kind).filter(({ atUs }) => atUs >= startedAtUs);
  // A node that the rollout has stopped also starts again when its machine boots.
  const starts = [...since('fault.restart'), ...since('fault.powerOn')];
  const restarted = new Set(starts.map(({ node }) => node));
  return (
    differs(state === 'done', since('rollout.done').length > 0, '"it has finished"') ??
    unless(
      done <= restarted.size && total <= new Set([...now.all, ...restarted]).size,
      `it has restarted ${restarted.size} nodes`,
    )
  );
}

function wrongOutages(
  { outages }: StatementOf<'rolloutOutages'>,
  { run, summary }: Evidence,
): Verdict {
  const sinceUs = run.logged('fault.rollout', 'fault.drain').at(-1)?.atUs ?? 0;
  const own = summary.availability.outages.filter(({ toUs, isOver }) => isOver && toUs > sinceUs);
  let totalUs = 0;
  let endUs = 0;
  for (const { fromUs, toUs } of own) {
    totalUs += Math.max(0, toUs - Math.max(fromUs, endUs));
    endUs = Math.max(endUs, toUs);
  }
  return (
    differs(seconds(outages.totalUs), seconds(totalUs), 'their total') ??
    unless(outages.count <= own.length, `there were ${own.length}`)
  );
}

function isOpen({ now }: Pick<Evidence, 'now'>, slot: number): boolean {
  return now.dataNodes.some((node) =>
    textOf(now.latest(node).ask(node, 'CLUSTER', 'NODES')).includes(`[${slot}-`),
  );
}

function wasOpenedByHand({ run }: Evidence, slot: number): boolean {
  return run.inputs.some(
    ({ input }) =>
      input.type === 'console.command' &&
      input.argv.join(' ').startsWith(`CLUSTER SETSLOT ${slot} `),
  );
}

/** Whether the run has had no fault and no operation, and the last line continued a migration. */
function isUndisturbed({ inputs }: Evidence['run']): boolean {
  const lines = inputs.map(({ input }) => ('argv' in input ? input.argv.join(' ') : null));
  const isOfMigration = (line: string | null): boolean => /SETSLOT|^MIGRATE/.test(line ?? '');
  const own = lines.slice(lines.findIndex(isOfMigration));
  return !lines.includes(null) && own.every(isOfMigration) && /IMPORTING/.test(own[0] ?? '');
}

function wasTyped(run: RecordedRun, option: string): boolean {
  return run.inputs.some(
    ({ input }) => input.type === 'console.command' && input.argv.includes(option),
  );
}

export const ACTIVITY_CHECKS: StatementChecks<Kinds> = {
  moving: ({ move, isAtomic }, { run, now }) =>
    unless(
      wasTyped(run, isAtomic ? '--atomic' : '--cluster') ||
        (isAtomic ? run.logged('migration.started').length > 0 : isOpen({ now }, move.slot)),
      'no migration has begun',
    ),
  slotOpen: ({ move }, evidence) =>
    unless(isOpen(evidence, move.slot), `slot ${move.slot} is not open`) ??
    unless(wasOpenedByHand(evidence, move.slot), 'no typed command has opened it'),
  oldKeys: ({ move }, evidence) =>
    unless(isOpen(evidence, move.slot), `slot ${move.slot} is not open`),
  leftOpen: ({ move }, { run }) =>
    unless(
      isOpen(run.later(STUCK_US), move.slot),
      `slot ${move.slot} is closed a few seconds later`,
    ) ?? unless(!isUndisturbed(run), 'an operator is migrating it by hand'),
  rollout: wrongProgress,
  rolloutWait: ({ rollout: { failedHandover, awaited } }, { run, now }) =>
    unless(
      failedHandover < 0 || lastLogged(run, failedHandover, 'rollout.halted') !== undefined,
      'no handover has failed',
    ) ??
    firstOf(awaited.map((node) => unless(!isReady(run, node), `${now.nameOf(node)} is ready`))),
  rolloutOutages: wrongOutages,
  restart: ({ note }, evidence) =>
    firstOf(note.nodes.map((node) => NOTE_CHECKS[note.state]({ ...evidence, ...note, node }))),
  fullSync: ({ sync }, { run, now }) =>
    differs(
      'repl.fullresync',
      lastLogged(run, sync.node, 'repl.fullresync', 'repl.loaded')?.kind,
      'its last event',
    ) ?? differs(sync.master, now.latest(sync.node).masterOf(sync.node), 'its master in ROLE'),
  // A replica that waits for its snapshot has not received the master's answer yet.
  resync: ({ form, node }, { run }) => {
    const last = lastLogged(run, node, 'repl.psyncSent', 'repl.continue', 'repl.fullresync')?.kind;
    if (last === 'repl.psyncSent') return unless(!form.startsWith('disk'), 'it has no snapshot');
    return differs(form === 'partial' ? 'repl.continue' : 'repl.fullresync', last, 'its resync');
  },
  forgotten: ({ node, nodes }, { now }) =>
    unless(
      nodes.every((one) => !listKnown(now, one).includes(node)),
      'one of them lists it',
    ),
  relearned: ({ node, nodes }, { now }) =>
    unless(
      nodes.every((one) => listKnown(now, one).includes(node)),
      'one of them does not list it',
    ),
  unfinishedJob: ({ done, demoted }, { run, now }) =>
    unless(
      done === 0 || run.logged('migration.started').length > 0 || wasTyped(run, '--cluster'),
      'no migration has begun',
    ) ?? unless(demoted < 0 || !now.isMaster(demoted), 'that node is a master'),
  cause: ({ cause }, { run, now }) =>
    wrongCause(run, cause.id, { ...factsOfCause(cause, (node) => now.nameOf(node)) }),
  hazard: ({ hazard }, evidence) =>
    firstOf(
      hazard.nodes.map((node) =>
        verdictOf(HAZARD_CHECKS, hazard.id, { ...evidence, ...hazard, node }),
      ),
    ),
  slotless: ({ node }, { now }) =>
    unless(now.isMaster(node) && !now.owners().includes(node), 'it is not a master without slots'),
};
