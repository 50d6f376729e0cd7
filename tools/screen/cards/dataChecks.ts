/** Checks for what a card says about its node's keys, writes, files and replication link. */
import { copyWorld, createTraceSink, giveInput } from '../../../src/simulator/engine/index.ts';
import type { WriteStatus } from '../../../src/model/protocol/Writes.ts';
import { allDataSets } from '../../writes/findWrites.ts';
import { overlap, parseSlots } from '../evidence/replies.ts';
import { holds, type Acknowledgement, type Bounds } from '../evidence/StoredWrites.ts';
import {
  differs,
  firstOf,
  outside,
  parseDuration,
  seconds,
  unless,
  verdictOf,
  type Checks,
  type Verdict,
} from '../Judgement.ts';
import { replyUs } from '../evidence/replyUs.ts';
import { wrongExposure, wrongLackOfReplica } from '../faultChecks.ts';
import { HAZARD_CHECKS } from '../headline/activityChecks.ts';
import type { CardClaim } from './CardClaim.ts';
import { formatSlots } from '../../../src/model/base/slotIntervals.ts';
import { isUntraceable } from '../evidence/returnedAtUs.ts';

/** A replica with a smaller lag is called in sync. */
export const IN_SYNC_US = 10_000;

/** The acknowledged writes that a replica's master has, and that the replica lacks. */
function missingOn({ run, now, node }: CardClaim): readonly Acknowledgement[] {
  const source = run.lastServer(now.masterOf(node));
  return run.acknowledged.filter((write) => holds(source, write) && !run.writes.isOn(node, write));
}

const countsOwn =
  (status: WriteStatus) =>
  ({ run: { writes }, node, params }: CardClaim): Verdict => {
    const own = writes.all.filter((write) => write.node === node);
    const unknown = writes.all.filter((write) => write.node < 0);
    const bounds = {
      ...writes.count(status, own),
      most: writes.count(status, [...own, ...unknown]).most,
    };
    return outside(params['count'], bounds, `the number of its writes that are ${status}`);
  };

/** Counts the acknowledged writes that a dead node had, and those of them that its files have. */
function onDisk({ run, now, node }: CardClaim): { had: number; saved: number } {
  const before = run.lastServer(node);
  const had = run.acknowledged.filter((write) => holds(before, write));
  const world = copyWorld(run.world, createTraceSink(false));
  for (const other of now.all) giveInput(world, { type: 'node.kill', node: other });
  const loaded = allDataSets(world, [node]);
  const saved = had.filter((write) => loaded.some((server) => holds(server, write)));
  return { had: had.length, saved: saved.length };
}

const hasFiles =
  (isTrue: (had: number, saved: number) => boolean) =>
  (claim: CardClaim): Verdict => {
    const { had, saved } = onDisk(claim);
    return unless(isTrue(had, saved), `its files have ${saved} of the ${had} writes that it had`);
  };

function hasLag(claim: CardClaim, { least, most }: Bounds): Verdict {
  const { run, now, node } = claim;
  if (!now.isLinkUp(node)) return 'INFO says that its link is down';
  const master = now.masterOf(node);
  const oldest = missingOn(claim).find((write) => !isUntraceable(run, write));
  const ageUs = oldest === undefined ? 0 : now.nowUs - oldest.atUs;
  if (ageUs > most + replyUs(run))
    return `it lacks a write that was acknowledged ${seconds(ageUs)} ago`;
  if (least <= ageUs + replyUs(run)) return null;
  // The oldest command that the replica lacks may be a PING or a write without a reply.
  const then = run.at(now.nowUs - least + replyUs(run)).info(master)['master_repl_offset'];
  return unless(
    Number(then) > Number(now.info(node)['slave_repl_offset']),
    'it has all that its master had written by then',
  );
}

const isSyncing = ({ now, node }: CardClaim): Verdict =>
  differs(1, now.info(node)['master_sync_in_progress'], 'master_sync_in_progress');

function stillClaims({ now, node, params }: CardClaim): Verdict {
  const lost = now.claims().filter(({ claimants }) => claimants.indexOf(node) > 0);
  const shown = String(params['slots']).split(', ').map(parseSlots);
  return firstOf(
    shown.map((range) =>
      unless(
        now.claims().every((one) => !overlap(one, range) || lost.includes(one)),
        `it has a stale claim only to ${lost.map(formatSlots).join(', ') || 'no slots'}`,
      ),
    ),
  );
}

const isIrreplaceable = ({ run, node }: CardClaim): Verdict => wrongExposure(run, node);

export const DATA_CHECKS: Checks<CardClaim> = {
  'cards.keys': ({ now, node, params }) =>
    differs(params['count'], now.keyCount(node), 'its key count'),
  'cards.epoch': ({ now, node, params }) =>
    differs(params['epoch'], now.myself(node)?.epoch, 'its epoch in CLUSTER NODES'),
  'cards.lost': countsOwn('lost'),
  'cards.atRisk': countsOwn('atRisk'),
  'cards.files_complete': hasFiles((had, saved) => saved === had),
  'cards.files_older': hasFiles((had, saved) => saved < had),
  'cards.files_empty': hasFiles((_, saved) => saved === 0),
  'cards.files_none': hasFiles((_, saved) => saved === 0),
  'cards.clusterDown': ({ now, node }) =>
    differs('CLUSTERDOWN', now.writeOwn(node), 'its reply to a write'),
  'cards.refuses': ({ now, node, params }) =>
    differs(params['error'], now.writeOwn(node), 'its reply to a write'),
  'cards.discardedConfig': hasDiscardedConfig,
  'cards.stillClaims': stillClaims,
  'cards.noReplica': ({ run, node }) => wrongLackOfReplica(run, node),
  'cards.irreplaceable': isIrreplaceable,
  'cards.irreplaceableToo': isIrreplaceable,
  ...Object.fromEntries(
    Object.keys(HAZARD_CHECKS).map((id) => [
      `cards.warning_${id}`,
      ({ run, now, node, named: master }: CardClaim): Verdict => {
        const successor =
          now.dataNodes.findLast((one) => now.isRunning(one) && now.isMaster(one)) ?? -1;
        return verdictOf(HAZARD_CHECKS, id, { run, now, node, master, successor });
      },
    ]),
  ),
  'cards.lag': (claim) => hasLag(claim, parseDuration(claim.params['time'])),
  'cards.inSync': (claim) => hasLag(claim, { least: 0, most: IN_SYNC_US }),
  // A connection that a partition or an exit has broken stays `up` in INFO until a timeout.
  'cards.link_down': ({ now, node }) => {
    const master = now.masterOf(node);
    const isBroken = master < 0 || now.isDead(master) || !now.areConnected(master, node);
    return unless(isBroken || !now.isLinkUp(node), 'INFO says that its link is up');
  },
  'cards.link_connecting': ({ now, node }) => {
    const master = now.masterOf(node);
    const isReachable = master >= 0 && !now.isDead(master) && !now.drops(master, node);
    return (
      unless(isReachable, 'its master cannot be reached') ??
      unless(!now.isLinkUp(node), 'INFO says that its link is up')
    );
  },
  'cards.link_masterPaused': ({ now, node }) =>
    differs('paused', now.stateOf(now.masterOf(node)), 'its master'),
  'cards.link_fullSync': isSyncing,
  'cards.link_fullSyncAt': isSyncing,
};

function hasDiscardedConfig({ run, now, node, params }: CardClaim): Verdict {
  const commands = run.inputs.flatMap(({ input }) =>
    input.type === 'console.command' && input.node === node ? [input.argv] : [],
  );
  const isDiscarded = (name: string): boolean => {
    const typed = commands.filter((argv) => argv.join(' ').startsWith(`CONFIG SET ${name} `));
    // An operation also sends CONFIG SET, which is not among the inputs.
    if (typed.length === 0) return run.inputs.some(({ input }) => input.type === 'operation.start');
    return typed.some((argv) => argv[3] !== now.config(node, name));
  };
  return unless(String(params['name']).split(', ').every(isDiscarded), 'it has lost no such value');
}
