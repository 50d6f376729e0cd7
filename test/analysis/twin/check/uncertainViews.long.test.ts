/** Node lists and logs that do not justify the repair which they seem to call for. */
import { describe, expect, test } from 'vitest';
import { twinOf } from '../../../../src/analysis/twin/plan/twinOf.ts';
import { clusterNodesText } from '../../../../tools/benchmarks/clusterNodesText.ts';
import { checkText } from '../../../support/checkGiven.ts';
import { gatherTexts } from '../../../support/gatherTexts.ts';

const LINES = clusterNodesText(3, (node) => `10.0.0.${node + 1}`)
  .trim()
  .replace('myself,', '')
  .split('\n');

function viewOf(own: number, suspected: readonly number[] = [], marks = ''): string {
  return LINES.map((line, node) => {
    if (node === own) return `${line.replace(/ (master|slave)/, ' myself,$1')} ${marks}`;
    return suspected.includes(node) ? line.replace(/ (master|slave)/, ' $1,fail?') : line;
  }).join('\n');
}

async function reportOn(text: string): Promise<string> {
  return JSON.stringify((await checkText(text)).findings);
}

const CUT_OFF = viewOf(4, [0, 1, 2, 3, 5]);

describe('a node that reaches no majority of the masters', () => {
  test.each([
    ['a replica alone', CUT_OFF],
    ['a master alone', viewOf(0, [1, 2, 3, 4, 5])],
    ['a master with its replica', viewOf(0, [1, 2, 4, 5])],
    ['a master with all replicas', viewOf(0, [1, 2])],
  ])('gets no takeover as its fix: %s', async (_, view) => {
    const report = await reportOn(view);

    expect(report).toMatch(/Run redis-cli -h 10\.0\.0\.\d -p \d+ PING/);
    expect(report).not.toMatch(/killed|TAKEOVER|already lost/);
  });

  test('is cut off in the twin if it suspects all others', async () => {
    const twin = twinOf(await gatherTexts({ nodes: CUT_OFF }));

    expect(twin?.inputs.map(({ input }) => input)).toMatchObject([{ type: 'link.cut', from: [4] }]);
  });

  test.each([
    { a: CUT_OFF, b: viewOf(0) },
    { a: viewOf(0), b: CUT_OFF },
    { a: `${CUT_OFF}\n${viewOf(0)}` },
    { a: `${viewOf(0)}\n${CUT_OFF}` },
  ])('is overruled by the list of the majority (%#)', async (texts) => {
    expect(twinOf(await gatherTexts(texts))?.inputs).toEqual([]);
  });
});

test('a node that knows only itself is not told to turn off full coverage', async () => {
  const report = await reportOn(viewOf(0).split('\n')[0] ?? '');

  expect(report).toContain('CLUSTER MEET');
  expect(report).not.toContain('full-coverage');
});

describe('--cluster fix', () => {
  const [A, B] = LINES.map((line) => line.slice(0, 40));
  const importing = viewOf(1, [], `[3300-<-${A}]`);

  test.each([
    ['a slot that is only imported', `${importing}\n${viewOf(0)}`],
    ['the list of the importing node alone', importing],
    [
      'the log of a node with old keys',
      '18:M 03 Apr 2026 04:10:00.201 # I have keys for slot 120, but the slot is assigned to another node. Setting it to importing state.',
    ],
  ])('gets a warning for %s', async (_, text) => {
    expect(await reportOn(text)).toMatch(/Do not run (?:redis-cli )?--cluster fix/);
  });

  test('gives way to MIGRATE and SETSLOT for a migration that both nodes report @costly', async () => {
    const report = await reportOn(`${importing}\n${viewOf(0, [], `[3300->-${B}]`)}`);

    expect(report).toMatch(
      /Do not run redis-cli --cluster fix.*MIGRATE <target-host>.*NODE <target-id>/,
    );
  });
});

test('the refusal of an unprotected cluster bus is explained', async () => {
  const report = await reportOn(
    '*** FATAL CONFIG FILE ERROR (Redis 8.12.0) ***\ncluster-bus-port-protected-mode is enabled but tls-cluster is disabled',
  );

  expect(report).toMatch(/tls-cluster yes.*only if a firewall/);
  expect(report).not.toContain('does not recognize');
});
