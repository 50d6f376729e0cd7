import { describe, expect, test } from 'vitest';
import { checkInput } from '../../src/formats/validation/checkInput.ts';
import { readDeeds } from '../../src/formats/faults/readDeeds.ts';
import { FAULT_ROWS, FAULT_TYPES } from '../../src/protocol/faults/faults.table.ts';

const NAMES = ['A', 'B', 'C', 'A/1'];
const BOTH = { ways: 'both', clients: false };

describe('what a lesson writes means', () => {
  test.each([
    ['kill A', [{ type: 'node.kill', node: 0 }]],
    [
      'kill A, B and A/1',
      [
        { type: 'node.kill', node: 0 },
        { type: 'node.kill', node: 1 },
        { type: 'node.kill', node: 3 },
      ],
    ],
    ['restart A', [{ type: 'node.restart', node: 0, files: 'kept' }]],
    ['restart A/1 without files', [{ type: 'node.restart', node: 3, files: 'lost' }]],
    ['pause B', [{ type: 'node.pause', node: 1 }]],
    ['resume B', [{ type: 'node.resume', node: 1 }]],
    ['power off C', [{ type: 'host.powerCut', node: 2 }]],
    ['power on C', [{ type: 'host.powerOn', node: 2 }]],
    ['cut A from all', [{ type: 'link.cut', from: [0], to: [1, 2, 3], ...BOTH }]],
    ['cut A, A/1 from B, C', [{ type: 'link.cut', from: [0, 3], to: [1, 2], ...BOTH }]],
    ['slow A to B by 20 ms', [{ type: 'link.slow', from: [0], to: [1], addedUs: 20_000 }]],
    [
      'lose 60 % from A to all',
      [{ type: 'link.lossy', from: [0], to: [1, 2, 3], lossPermille: 600 }],
    ],
    ['heal', [{ type: 'link.heal', fault: 'all' }]],
    ['stop redis-cli', [{ type: 'console.interrupt', console: 0 }]],
  ])('%s', (text, inputs) => {
    const read = readDeeds(text, NAMES);

    expect(read).toEqual(inputs);
    // A run's link writes the fields in their order.
    expect(JSON.stringify(read)).toBe(JSON.stringify(inputs));
  });

  test('a site stands for its nodes', () => {
    const sites = [
      [0, 1],
      [2, 3],
    ];

    expect(readDeeds('cut site 2 from all', NAMES, sites)).toEqual([
      { type: 'link.cut', from: [2, 3], to: [0, 1], ...BOTH },
    ]);
    expect(readDeeds('kill site 3', NAMES, sites)).toBe(
      'there is no node site 3; there are site 1, site 2, A, B, C, A/1',
    );
  });

  test('nothing where it names nobody, or is no deed', () => {
    expect(readDeeds('kill D', NAMES)).toBe('there is no node D; there are A, B, C, A/1');
    expect(readDeeds('heal A', NAMES)).toMatch(/^nobody understands "heal A"/);
  });
});

test('each way to write a fault gives an input that the host takes', () => {
  const said = { node: 'A', a: 'A', b: 'B, C', ms: '20', percent: '60' };
  const texts = FAULT_TYPES.flatMap((type) =>
    FAULT_ROWS[type].forms.flatMap(({ lesson }) => lesson ?? []),
  ).map((form) => form.replaceAll(/\{(\w+)\}/g, (_, part: keyof typeof said) => said[part]));

  const inputs = texts.flatMap((text): readonly unknown[] => [readDeeds(text, NAMES)].flat());

  expect(texts.length).toBeGreaterThan(8);
  expect(inputs.map((input) => checkInput(input, NAMES.length))).toEqual(
    inputs.map((value) => ({ ok: true, value })),
  );
});
