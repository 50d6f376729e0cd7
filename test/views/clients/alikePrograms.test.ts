import { expect, test } from 'vitest';
import type { ProgramGroup } from '../../../src/protocol/Programs.ts';
import { alikePrograms } from '../../../src/views/clients/alikePrograms.ts';

test('clients in the same state at many nodes share a row, and other states have their own', () => {
  const fates = ['replaced ', 'blocked BLPOP', 'replaced ', 'blocked WAIT', 'replaced '];
  const groups = fates.map((fate, node) => {
    const [state, about] = fate.split(' ');
    return { node, state, about } as ProgramGroup;
  });

  const rows = alikePrograms(groups).map(({ first, others }) => [first.node, ...others]);

  expect(rows).toEqual([[0, 2, 4], [1], [3]]);
});
