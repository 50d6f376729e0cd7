import { expect, test } from 'vitest';
import { FORM_STEPS, formCommands } from '../../../src/analysis/headline/formCommands.ts';
import { inspectNode } from '../../../src/engine/index.ts';
import { ObservedRun } from '../../support/observedRun.ts';

const TOPOLOGY = { masters: 3, replicasPerMaster: 1, emptyNodes: 1, start: 'strangers' } as const;

test('all slots are assigned evenly', () => {
  const cards = Array.from({ length: 3 }, () => ({ id: '', ip: '10.0.0.1', port: 7_000 }));

  expect(formCommands('slots', cards, TOPOLOGY).map(({ line }) => line)).toEqual([
    'CLUSTER ADDSLOTSRANGE 0 5460',
    'CLUSTER ADDSLOTSRANGE 5461 10922',
    'CLUSTER ADDSLOTSRANGE 10923 16383',
  ]);
});

test('the commands turn empty nodes into a working cluster with replicas', () => {
  const run = new ObservedRun({ topology: TOPOLOGY }).to(1_000);
  let ms = 1_000;
  for (const step of FORM_STEPS) {
    for (const { node, line } of formCommands(step, run.summary.nodes, TOPOLOGY))
      run.give({
        type: 'console.command',
        console: 0,
        node,
        argv: line.split(' '),
        follow: false,
      });
    run.to((ms += 5_000));
  }
  const text = inspectNode(run.world, 6, 'clusterNodes').text;

  expect(text.match(/ slave /g)).toHaveLength(3);
  expect(text.match(/ master /g)).toHaveLength(3);
  expect(run.summary.clients.okPerSecond).toBeGreaterThan(250);
});
