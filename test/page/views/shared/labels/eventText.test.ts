import { beforeAll, describe, expect, test } from 'vitest';
import {
  SENTINEL_EVENTS,
  type SentinelEvent,
} from '../../../../../src/model/protocol/sentinel/events.table.ts';
import type { TraceEvent, TraceKind } from '../../../../../src/model/protocol/Trace.ts';
import { eventText, faultLabel } from '../../../../../src/page/views/shared/labels/eventText.ts';
import { shardNamer } from '../../../../../src/page/views/shared/labels/shardNamer.ts';
import { fakeRun, NODES, recordedFailover } from '../../../../support/traceFixtures.ts';
import { translatorFor } from '../../../../../src/text/i18n/translate.ts';
import { startWords } from '../../../../../tools/screen/startWords.ts';
import { limitError } from '../../../../../src/model/base/simulationLimit.ts';
import { workspace } from '../../../../support/workspace.ts';

const names = fakeRun(3, 1).nodes.map((node) => node.name);
const nameOf = (node: number): string => names[node] ?? '–';
const letterOf = (shard: number): string => 'ABC'[shard] ?? '–';

beforeAll(startWords);

function sentenceOf(event: TraceEvent, language = 'en'): string {
  return eventText(workspace.session, event, nameOf, letterOf, translatorFor(language));
}

function event(kind: TraceKind, node: number, facts: TraceEvent['facts'] = {}): TraceEvent {
  return { seq: 0, atUs: 0, node, kind, cause: -1, facts };
}

describe('events in words', () => {
  test('a change of server is named, and a rollout with one is an upgrade', () => {
    const server = 'valkey-9.1';
    const upgrade = event('fault.rollout', -1, { server, failsOver: 1 });
    const restart = event('fault.restart', 0, { server, files: 'dataLost', config: 'repaired' });

    expect([upgrade, restart].map((one) => sentenceOf(one))).toEqual([
      'a rolling upgrade to Valkey 9.1 begins',
      'A is restarted as Valkey 9.1 without its data files and with a repaired configuration',
    ]);
    expect(faultLabel(workspace.session, upgrade, nameOf, translatorFor('en'))).toBe(
      'upgrade to Valkey 9.1',
    );
  });

  test('a crash names the command, if there was one', () => {
    const facts = { error: 'too deep', command: 'KEYS *?' };

    expect(sentenceOf(event('node.crashed', NODES.B, facts))).toContain('B crashes on KEYS *?');
    expect(sentenceOf(event('node.crashed', NODES.B, { ...facts, command: '' }))).toContain(
      'B crashes because',
    );
    expect(sentenceOf(event('client.crashed', -1, facts), 'zh-CN')).toContain('KEYS *?');
  });

  test('a limit of the simulation is not called a failure', () => {
    const facts = { error: limitError('a script does not end'), command: 'EVAL' };

    expect(sentenceOf(event('node.crashed', NODES.B, facts))).toBe(
      'B stops because it hit a simulator limit that real Redis does not have (a script does not end)',
    );
  });

  test('name nodes and numbers, not indices', () => {
    const sentences = recordedFailover().map((one) => sentenceOf(one));

    expect(sentences).toContain('B is killed (kill -9)');
    expect(sentences).toContain('B/1 loses the link to its master B');
    expect(sentenceOf(event('repl.lost', NODES.B1, { master: -1, reason: 'closed' }))).toBe(
      'B/1 loses the link to its master',
    );
    expect(sentences).toContain('A suspects B (PFAIL)');
    expect(sentences).toContain('A reports to C that B may be failing (reports: 1, needed: 2)');
    expect(sentences).toContain('B/1 schedules an election in 935 ms (rank #0, offset 51233)');
    expect(sentences).toContain('C votes for B/1 in epoch 4');
    expect(sentences).toContain('B/1 wins the election in epoch 4 with 2 votes and replaces B');
    expect(sentences).toContain('B is restarted with its files');
    expect(sentences).toContain('B becomes a replica of B/1');
  });

  test('a fault is marked with its nodes; of a cut those on the smaller side', () => {
    const t = translatorFor('en');
    const cut = event('fault.cut', -1, { fault: 1, from: '2,3,4,5', to: '0,1' });
    const half = event('fault.cut', -1, { fault: 1, from: '0,1,2,3', to: '4,5,6,7' });

    expect(faultLabel(workspace.session, event('fault.kill', NODES.B), nameOf, t)).toBe('kill B');
    expect(faultLabel(workspace.session, cut, nameOf, t)).toBe('isolate A, A/1');
    expect(faultLabel(workspace.session, half, nameOf, t)).toBe('isolate');
  });

  test.each(['en', 'zh-CN'])(
    'explain a Sentinel event beside its Redis name, in %s',
    (language) => {
      const facts = {
        subject: NODES.A,
        to: NODES.A1,
        candidate: NODES.B,
        epoch: 2,
        master: 'mymaster',
      };
      const sentences = (Object.keys(SENTINEL_EVENTS) as SentinelEvent[]).map((one) => {
        const text = 'master mymaster 10.0.0.1 7000 quorum 3';
        const all = { ...facts, agreed: 2, quorum: 2, event: one, text };
        return [one, sentenceOf(event('sentinel.event', NODES.B, all), language)] as const;
      });

      expect(sentences.filter(([one, words]) => !words.includes(one))).toEqual([]);
      expect(sentences.filter(([, words]) => /\{\{|undefined|timeline\./.test(words))).toEqual([]);
      expect(new Set(sentences.map(([, words]) => words)).size).toBe(sentences.length);
    },
  );

  test('Sentinel settings and addresses are shown with their values', () => {
    const set = {
      event: '+set',
      text: 'master mymaster 10.0.0.1 7000 quorum 3',
      master: 'mymaster',
    };
    const moved = { event: '+switch-master', text: '', subject: NODES.A, to: NODES.A1 };

    expect(sentenceOf(event('sentinel.event', NODES.B, set))).toBe(
      'B has a new setting for mymaster: quorum 3 (+set)',
    );
    expect(sentenceOf(event('sentinel.event', NODES.B, moved))).toBe(
      'B now directs clients to A/1 instead of A (+switch-master)',
    );
  });

  test('name the command that keeps a node silent, and for how long', () => {
    const busy = event('node.busy', NODES.B, { command: 'KEYS *', lastsUs: 2_500_000 });

    expect(sentenceOf(busy)).toBe('B starts KEYS * and does not respond for 2.50 s');
  });

  test('turn codes into reasons', () => {
    const denied = event('failover.denied', 0, { candidate: 3, reason: 'votedRecently' });
    const blocked = event('failover.blocked', 3, { reason: 'dataTooOld' });
    const lost = event('write.lost', -1, { shard: 1, writes: 3, reason: 'asyncReplication' });

    expect(sentenceOf(denied)).toMatch(
      /^A does not vote for B\/1: it voted for a replica of this master/,
    );
    expect(sentenceOf(blocked)).toContain('cluster-replica-validity-factor');
    expect(sentenceOf(lost)).toMatch(
      /^3 acknowledged writes to shard B are lost: the master stopped or was replaced/,
    );
  });

  test('a clock fault shows its amount and direction', () => {
    const back = event('fault.clockJump', NODES.B, { byUs: -3_600_000_000 });

    expect(sentenceOf(event('fault.diskSlow', NODES.B, { addedUs: 250_000 }))).toBe(
      'the disk of B becomes slow (+0.250 s for each fsync)',
    );
    expect(sentenceOf(back)).toBe('the clock of B jumps by −1 h 0 min');
    expect(faultLabel(workspace.session, back, nameOf, translatorFor('en'))).toBe('clock B');
  });

  test('name every side of a cut', () => {
    const cut = event('fault.cut', -1, { fault: 1, from: '0,1', to: '2', ways: 'both' });

    expect(sentenceOf(cut)).toBe('the network is partitioned between A, A/1 and B');
    expect(faultLabel(workspace.session, cut, nameOf, translatorFor('en'))).toBe('isolate B');
  });

  test('distinguish slots taken from another node from slots first learned', () => {
    expect(sentenceOf(event('slots.taken', 0, { from: 2, to: 3, slots: 9 }))).toContain('from B');
    expect(sentenceOf(event('slots.taken', 0, { from: -1, to: 3, slots: 9 }))).toBe(
      'A learns which slots B/1 owns (9 in all)',
    );
  });

  test.each(['en', 'zh-CN'])('leave no placeholder or key unfilled in %s', (language) => {
    for (const one of recordedFailover()) {
      expect(sentenceOf(one, language)).not.toMatch(/\{\{|timeline\./);
    }
  });
});

test.each([
  ['client.failing', { error: 'OOM' }, 'clients get their first error: OOM'],
  ['client.failing', { error: '' }, 'clients stop getting replies'],
  ['client.recovered', {}, 'requests succeed again'],
  ['write.lost', { writes: 1, reason: 'emptyRestart' }, '1 acknowledged write is lost: '],
  ['write.lost', { writes: 2, reason: 'emptyRestart' }, '2 acknowledged writes are lost: '],
] as const)('%s %o names its shard only in a sharded deployment', (kind, facts, words) => {
  const textIn = (run: Parameters<typeof shardNamer>[0], language = 'en'): string =>
    eventText(
      workspace.session,
      event(kind, -1, { ...facts, shard: 0 }),
      nameOf,
      shardNamer(run),
      translatorFor(language),
    );
  const single = fakeRun(1, 1);

  expect(textIn(single)).toContain(words);
  expect(textIn(single, 'zh')).not.toMatch(/分片|timeline|\{\{/);
  expect(textIn(fakeRun(2, 1))).toContain('shard A');
  expect(textIn({ ...single, slots: { ranges: [], sides: [] } })).toContain('shard A');
});
