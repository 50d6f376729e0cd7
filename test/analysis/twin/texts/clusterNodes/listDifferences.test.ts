/** Several node lists of one cluster. */
import { describe, expect, test } from 'vitest';
import { twinOf } from '../../../../../src/analysis/twin/plan/twinOf.ts';
import { clusterCheckText, nodesText, slotsText } from '../../../../support/nodeListText.ts';
import { readProblems } from '../../../../support/readProblems.ts';

const MOVED = { a: { slots: '0-4989' }, b: { slots: '4990-9999' } };
const FAILED_OVER = {
  a: { master: 'd', epoch: 7, slots: '' },
  d: { master: '', epoch: 7, slots: '0-4999' },
};

describe.each([
  ['in two files', (one: string, two: string) => ({ one, two })],
  ['in two files, reversed', (one: string, two: string) => ({ two, one })],
  ['in one text', (one: string, two: string) => ({ both: one + two })],
  ['in one text, reversed', (one: string, two: string) => ({ both: `${two}\n${one}` })],
])('two lists %s', (_, given) => {
  const read = (one: string, two: string) => readProblems(given(one, two));

  test('give no finding if they agree', async () => {
    expect((await read(nodesText('a'), nodesText('e'))).kinds).toEqual([]);
  });

  test('name the slots, their owners and the node that lists each', async () => {
    const { kinds, text, gathered } = await read(nodesText('a'), nodesText('c', MOVED));

    expect(kinds).toEqual(['warning unknownSlotOwner']);
    expect(text).toContain('slots 4990-4999');
    expect(text).toContain('10.3.0.1:7001 in CLUSTER NODES (10.3.0.1:7001)');
    expect(text).toContain('10.3.0.2:7002 in CLUSTER NODES (10.3.0.3:7003)');
    expect(twinOf(gathered)?.assumptions.map(({ code }) => code)).toContain('assumeOneList');
  });

  test('keep the slots that a node claims and the other list leaves unassigned', async () => {
    const { kinds, text, gathered } = await read(
      nodesText('a'),
      nodesText('b', { a: { slots: '' } }),
    );

    expect(kinds).toEqual(['warning unknownSlotOwner']);
    expect(text).toContain('unassigned in CLUSTER NODES (10.3.0.2:7002)');
    expect(gathered.nodes?.[0]?.slots).toEqual([[0, 4_999]]);
  });

  test('are in conflict if two masters claim a slot with one epoch', async () => {
    const b = { ...MOVED.b, epoch: 1 };
    const { kinds } = await read(
      nodesText('a', { b: { epoch: 1 } }),
      nodesText('b', { ...MOVED, b }),
    );

    expect(kinds).toEqual(['error infoSlotConflict']);
  });

  test.each([
    [{ master: 'b' }, 'about the master of 10.3.0.4:7004'],
    [{ master: '' }, 'about the role of 10.3.0.4:7004'],
  ])('name a node whose role differs: %j', async (d, sentence) => {
    const { kinds, text } = await read(nodesText('a'), nodesText('b', { d }));

    expect(kinds).toEqual(['warning unknownNodeRole']);
    expect(text).toContain(sentence);
  });

  test('name a node that only one of them has', async () => {
    const { kinds, text, gathered } = await read(nodesText('a'), nodesText('b', { f: null }));

    expect(kinds).toEqual(['warning unknownMembers']);
    expect(text).toContain('but not in CLUSTER NODES (10.3.0.2:7002): 10.3.0.6:7006');
    expect(gathered.nodes).toHaveLength(6);
  });

  test('do not take a list that lacks the highest epoch for an older one', async () => {
    const { kinds } = await read(nodesText('a'), nodesText('b', { c: null, f: null }));

    expect(kinds).toEqual(['warning unknownMembers']);
  });

  test('give no error if one is from before a failover', async () => {
    const before = nodesText('b', { a: { flag: 'fail' } });
    const { kinds, gathered } = await read(before, nodesText('c', FAILED_OVER));

    expect(kinds).toEqual(['warning infoOlderList']);
    expect(gathered.nodes?.[3]?.slots).toEqual([[0, 4_999]]);
  });

  test('give no error for a migration that has finished since', async () => {
    const during = nodesText('a', { a: { slots: `0-4999 [4990->-${'b'.repeat(40)}]` } });
    const after = nodesText('b', { ...MOVED, b: { ...MOVED.b, epoch: 4 } });

    expect((await read(during, after)).kinds).toEqual(['warning infoOlderList']);
  });

  test('give no finding if both are from one node', async () => {
    const { kinds, gathered } = await read(nodesText('b'), nodesText('b', FAILED_OVER));

    expect(kinds).toEqual([]);
    expect(gathered.nodes?.[0]?.slots).toEqual([]);
    expect(twinOf(gathered)?.assumptions.map(({ code }) => code)).toContain('assumeLatestList');
  });

  test('are not compared where one is only a node’s own line', async () => {
    const { kinds, gathered } = await read(nodesText('b'), `${nodesText('a').split('\n')[0]}\n`);

    expect(kinds).toEqual([]);
    expect(gathered.nodes).toHaveLength(6);
  });
});

test('of two replies of one node with equal epochs, the later one is used', async () => {
  const { kinds, gathered } = await readProblems({ both: nodesText('c') + nodesText('c', MOVED) });

  expect(kinds).toEqual([]);
  expect(gathered.nodes?.[0]?.slots).toEqual([[0, 4_989]]);
});

test('a list may begin with a node that the list before it lacks', async () => {
  const both = `${nodesText('b', { d: null })}\n${nodesText('c')
    .split('\n')
    .toSorted((x, y) => +y.startsWith('d') - +x.startsWith('d'))
    .join('\n')}`;

  expect((await readProblems({ both })).kinds).toEqual(['warning unknownMembers']);
});

describe.each([
  ['CLUSTER SLOTS', slotsText],
  ['--cluster check', clusterCheckText],
  ['nodes.conf', (changes = {}) => `${nodesText('c', changes)}vars currentEpoch 3 lastVoteEpoch 0`],
])('%s beside CLUSTER NODES', (format, write) => {
  test('gives no finding if it agrees', async () => {
    const { kinds, gathered } = await readProblems({ nodes: nodesText('a'), other: write() });

    expect(kinds).toEqual([]);
    expect(gathered.nodes).toHaveLength(6);
  });

  test('is named if it has another owner', async () => {
    const { kinds, text } = await readProblems({ other: write(MOVED), nodes: nodesText('a') });

    expect(kinds).toEqual(['warning unknownSlotOwner']);
    expect(text).toContain(`10.3.0.2:7002 in ${format} (`);
  });
});
