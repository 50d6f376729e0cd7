/** Steps through runs of the real engine. `timeTravel.test.ts` uses a toy engine. */
import { expect, test } from 'vitest';
import { engineApi } from '../../../src/simulator/engine/engineApi.ts';
import { NodeDirectory } from '../../../src/model/formats/faults/NodeDirectory.ts';
import { readScript } from '../../../src/model/formats/faults/readFaults.ts';
import { setupOf } from '../../../src/model/formats/lessons/setupOf.ts';
import { HostBench } from '../../support/hostBench.ts';

test.each([
  ['a failing handshake', ['1 A/1> CONFIG SET masterauth old', '2 A> CLIENT KILL TYPE replica']],
  ['a restarted master', ['1 kill A', '2 restart A']],
])('each step back by message goes further back, with %s', (_, lines) => {
  const setup = setupOf({ name: 'steps', world: { kind: 'replication', replicas: 1 } });
  const bench = new HostBench(engineApi);
  const inputs = readScript(lines, new NodeDirectory(setup));
  bench.get('run.open', { setup, inputs, atUs: 4_000_000 });

  const times = Array.from({ length: 10 }, () => {
    bench.get('transport.step', { by: 'message', back: true });
    return bench.host.session?.transport.nowUs ?? NaN;
  });

  expect(times[0]).toBeLessThan(4_000_000);
  expect(times).toEqual([...new Set(times)].toSorted((a, b) => b - a));
});

test('steps that arrive during a step back end where they would one after the other @costly', () => {
  const setup = setupOf({ name: 'steps', world: { kind: 'replication', replicas: 1 } });
  const [patient, hasty] = [new HostBench(engineApi), new HostBench(engineApi)];
  for (const bench of [patient, hasty]) bench.get('run.open', { setup, inputs: [], atUs: 9e6 });
  const steps = [true, true, false, true].map((back) => ({ by: 'message', back }) as const);
  hasty.lookMs = 10;

  for (const step of steps) patient.get('transport.step', step);
  const answers = steps.map((step) => hasty.send('transport.step', step));

  expect(hasty.get('run.hash', null)).toBe(patient.get('run.hash', null));
  expect(answers.map((answer) => answer()?.ok)).toEqual([true, true, true, true]);
});
