/** Compares the Lag tab with INFO, and its predictions with a copy in which the replica reconnects. */
import { SECOND_US } from '../../../src/model/base/timeUnits.ts';
import {
  catchUpView,
  copyWorld,
  createTraceSink,
  giveInput,
} from '../../../src/simulator/engine/index.ts';
import type {
  ReplicaProgress,
  ReplicationSource,
  StreamWrite,
} from '../../../src/model/protocol/replication/CatchUpView.ts';
import { NO_WORKLOAD } from '../../../src/model/protocol/RunSetup.ts';
import { pastOf } from '../../../src/model/protocol/TracePast.ts';
import {
  chooseAnswer,
  explainAnswer,
} from '../../../src/page/views/tabs/replication/catchUpWords.ts';
import {
  describeGap,
  describeStatus,
  describeTransfer,
  verdictOf,
} from '../../../src/page/views/picture/backlog/describeReplica.ts';
import { advance } from '../../simulation/advance.ts';
import { disableSupervisor } from '../../writes/findWrites.ts';
import type { RecordedRun } from '../evidence/RecordedRun.ts';
import { textOf } from '../evidence/replies.ts';
import { Servers } from '../evidence/Servers.ts';
import { differs, firstOf, unless, type Judgement, type Verdict } from '../Judgement.ts';
import { judgeWording } from './judgeWording.ts';

/** This covers TCP's retransmission after a partition, and `repl-diskless-sync-delay`. */
const AHEAD_SECONDS = 20;
/** The replication cron runs once a second, and its timer may be late. */
const CRON_US = 1.5 * SECOND_US;

export function judgeReplicationTab(run: RecordedRun): readonly Judgement[] {
  const { sources } = catchUpView(run.world, pastOf(run.events), -1);
  return sources.flatMap((source) => [
    {
      kind: 'replicationTab.source',
      claim: JSON.stringify(source),
      why: checkSource(source, run.now),
    },
    ...judgeExpiry(source, run),
    ...source.replicas.flatMap((replica) => [
      {
        kind: `replicationTab.${replica.state}`,
        claim: JSON.stringify(replica),
        why: checkReplica(replica, source.node, run.now),
      },
      ...judgePrediction(replica, source, run),
    ]),
    judgeWording('replicationTab', (t) =>
      source.replicas.flatMap((replica) => [
        ...explainAnswer(replica, source.stream, 'A', t),
        describeGap(replica, source.stream, 'A', t),
        describeStatus(replica, t),
        ...(replica.transfer ? [describeTransfer(replica.transfer, t)] : []),
      ]),
    ),
  ]);
}

function checkSource({ node, stream, isReplica }: ReplicationSource, now: Servers): Verdict {
  if (stream === null) return unless(now.isDead(node), 'the node has a process');
  const info = now.info(node);
  const shown = {
    role: isReplica ? 'slave' : 'master',
    master_replid: stream.replId,
    master_repl_offset: stream.offset,
    second_repl_offset: stream.previous === null ? -1 : stream.previous.offset + 1,
    repl_backlog_size: stream.backlogBytes,
    repl_backlog_histlen: stream.heldBytes ?? 0,
  };
  const firstByte = Number(info['repl_backlog_first_byte_offset']);
  const isInWindow = ({ offset, bytes }: StreamWrite): boolean =>
    offset + 1 >= firstByte && offset + bytes <= stream.offset;
  return firstOf([
    ...Object.entries(shown).map(([name, value]) => differs(value, info[name], name)),
    unless(stream.writes?.every(isInWindow) ?? true, 'a write is outside the backlog'),
  ]);
}

function checkReplica(replica: ReplicaProgress, master: number, now: Servers): Verdict {
  const { node, state, offset, position, obstacle, connection, transfer } = replica;
  if (state === 'down') return unless(now.isDead(node), 'the replica has a process');
  if (state === 'masterDown') return unless(now.isDead(master), 'the master has a process');
  const isFlowing = state === 'inSync' || state === 'behind';
  const clients = (): string => textOf(now.ask(master, 'CLIENT', 'LIST', 'TYPE', 'replica'));
  return firstOf([
    differs(master, now.masterOf(node), 'its master'),
    offset === null ? null : differs(offset, now.info(node)['slave_repl_offset'], 'its offset'),
    position === null ? null : differs(position, now.info(node)['slave_repl_offset'], 'its pin'),
    unless(
      verdictOf(replica) === null ||
        !now.isLinkUp(node) ||
        transfer?.isRecent === true ||
        state === 'disconnected',
      'it has a verdict although its link is open',
    ),
    differs(obstacle !== 'partition', now.areConnected(node, master), 'reachability'),
    unless(!(isFlowing || state === 'stalled') || now.isLinkUp(node), 'its link is down'),
    unless(!isFlowing || (now.isRunning(node) && now.isRunning(master)), 'one end is paused'),
    unless(
      !connection?.outputBytes || clients().includes(` omem=${connection.outputBytes} `),
      'CLIENT LIST has no such output buffer',
    ),
  ]);
}

/** The backlog must exist until the stated time, and be gone after the next run of the replication cron. */
function judgeExpiry({ node, stream }: ReplicationSource, run: RecordedRun): readonly Judgement[] {
  const { expiresInUs = Infinity } = stream ?? {};
  if (expiresInUs > AHEAD_SECONDS * SECOND_US || !run.now.isRunning(node)) return [];
  const copy = copyWorld(run.world, createTraceSink(false));
  disableSupervisor(copy);
  for (const other of copy.processes.keys())
    if (other !== node) giveInput(copy, { type: 'node.pause', node: other });
  const [before, after] = [Math.max(0, expiresInUs - 1_000), expiresInUs + CRON_US].map((us) => {
    advance(copy, run.nowUs + us);
    return new Servers(copyWorld(copy, createTraceSink(false))).info(node);
  });
  // A PSYNC or a REPLICAOF may have been on its way.
  const isUndisturbed = after?.['role'] === 'master' && after['connected_slaves'] === '0';
  const active = [before, after].map((info) => info?.['repl_backlog_active']);
  const why = isUndisturbed ? differs('1,0', active, 'repl_backlog_active around that time') : null;
  return [{ kind: 'replicationTab.expiry', claim: `it expires in ${expiresInUs} µs`, why }];
}

function judgePrediction(
  replica: ReplicaProgress,
  source: ReplicationSource,
  run: RecordedRun,
): readonly Judgement[] {
  const { state, psync } = replica;
  const answer = chooseAnswer(replica);
  if (psync === null || state === 'syncing') return [];
  if (!['stalled', 'behind', 'partial', 'full', 'down'].includes(answer)) return [];
  const isOpen = state === 'stalled' || state === 'behind';
  const predicted = isOpen ? 'none' : psync === 'partial' ? 'partial' : 'full';
  const actual = reconnect(run, replica.node, source, isOpen);
  const claim = JSON.stringify({ ...source, replicas: [replica] });
  return actual === null
    ? [{ kind: 'replicationTab.prediction.untested', claim, why: null }]
    : [
        {
          kind: `replicationTab.prediction.${predicted}`,
          claim,
          why: differs(predicted, actual, 'the sync'),
        },
      ];
}

/**
 * Lets the replica reach its master, without further writes and with all other nodes paused.
 *
 * @returns the kind of sync, or null if the prediction's condition was not met: the two nodes changed
 *   roles, the open connection closed first, the stated time ran out, or the replica got no answer
 */
function reconnect(
  run: RecordedRun,
  node: number,
  { node: master, stream }: ReplicationSource,
  isOpen: boolean,
): 'none' | 'partial' | 'full' | null {
  const sink = createTraceSink();
  const copy = copyWorld(run.world, sink);
  disableSupervisor(copy);
  giveInput(copy, { type: 'workload.set', workload: NO_WORKLOAD });
  giveInput(copy, { type: 'link.heal', fault: 'all' });
  giveInput(copy, { type: 'host.powerOn', node });
  if (run.now.isDead(node)) giveInput(copy, { type: 'node.restart', node, files: 'kept' });
  for (const one of copy.processes.keys())
    giveInput(copy, {
      type: one === node || one === master ? 'node.resume' : 'node.pause',
      node: one,
    });
  for (let second = 0; second < AHEAD_SECONDS; second++) {
    advance(copy, copy.nowUs + SECOND_US);
    const own = sink.events.filter((event) => event.node === node);
    const sync = own.find(({ kind }) => kind === 'repl.continue' || kind === 'repl.fullresync');
    const hasClosed = own.some(({ kind }) => kind === 'repl.lost');
    if ((isOpen && hasClosed) || sink.events.some(({ kind }) => kind === 'repl.promoted'))
      return null;
    if (sync && sync.facts['master'] !== master) return null;
    if (sync && sync.atUs - run.nowUs > (stream?.expiresInUs ?? Infinity)) return null;
    if (sync) return sync.kind === 'repl.continue' ? 'partial' : 'full';
    const info = isOpen ? new Servers(copyWorld(copy, createTraceSink(false))).info(node) : {};
    if (Number(info['slave_repl_offset']) >= Number(stream?.offset)) return 'none';
  }
  return null;
}
