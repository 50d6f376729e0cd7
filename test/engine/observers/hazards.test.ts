import { expect, test } from 'vitest';
import { at, plain, typed } from '../../analysis/diagnosis/incidents.ts';
import { IDLE, play, withLoad } from './availability/runs.ts';

test('a server that was added later is a second master once it has replicated and is promoted', () => {
  const setup = withLoad(plain(0), IDLE);
  const process = { kind: 'server', name: 'B', shard: 1, port: 7001 } as const;
  const add = at(1, { type: 'process.add', process, on: { ip: '10.0.0.2' } });
  const promote = [at(2, typed(1, 'REPLICAOF 10.0.0.1 7000')), at(9, typed(1, 'REPLICAOF NO ONE'))];

  expect(play(setup, 10, add).sandbox.summarize().hazards).toBeUndefined();
  expect(play(setup, 10, add, ...promote).sandbox.summarize().hazards).toMatchObject([
    { id: 'rivalMasters', nodes: [0, 1] },
  ]);
});
