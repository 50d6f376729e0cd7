/** Incidents in which the obvious remedy loses data, is rejected, or needs a second step. */
import { expect, test } from 'vitest';
import {
  drawbackOf,
  recommendedRemedy,
} from '../../../../src/analysis/runs/headline/predictions.ts';
import { finish, Sandbox } from '../../../../src/analysis/runs/Sandbox.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import { withServer } from '../../../../src/model/formats/setup/withServer.ts';
import type { RemedyResult } from '../../../../src/model/protocol/Diagnosis.ts';
import { NO_WORKLOAD, type RunSetup } from '../../../../src/model/protocol/RunSetup.ts';
import type { ServerName } from '../../../../src/model/protocol/servers/serverNames.ts';
import type { WorldInput } from '../../../../src/model/protocol/WorldInput.ts';
import { diagnosed, helpful, last } from './diagnosed.ts';
import { at, cluster, incident, plain, typed, watched, type Incident } from './incidents.ts';

const idle = (setup: RunSetup, server?: ServerName): RunSetup =>
  withServer({ ...setup, workload: NO_WORKLOAD }, server);
const kill = (node: number) => ({ type: 'node.kill', node }) as const;
const restart = (node: number) => ({ type: 'node.restart', node, files: 'kept' }) as const;
const address = (node: number): string => `10.0.0.${node + 1} ${7000 + node}`;
const FIVE_KEYS = at(4, ...[1, 2, 3, 4, 5].map((key) => typed(0, `SET k${key} 1`)));

const linesOf = (inputs: readonly WorldInput[] = []): readonly string[] =>
  inputs.map((input) => ('argv' in input ? `${input.node}: ${input.argv.join(' ')}` : input.type));

/** Replays the incident with the remedy, and returns the state 20 s later. */
function applied({ setup, inputs, atUs }: Incident, remedy: RemedyResult | null | undefined) {
  const sandbox = Sandbox.ofSetup(engineApi, setup);
  const { afterUs = 0, inputs: later = [] } = remedy?.secondStep ?? {};
  const first = at(atUs / 1e6, ...(remedy?.inputs ?? []));
  sandbox.schedule([...inputs, ...first, ...at((atUs + afterUs) / 1e6, ...later)]);
  finish(sandbox.runTo(atUs + 20_000_000));
  expect(sandbox.refusals()).toEqual([]);
  const service = engineApi.observers.serviceStatusOf(sandbox.world);
  const keys = service.masters.map(
    (node) => engineApi.observers.inspectNode(sandbox.world, node, 'keys').topKeys?.count,
  );
  return { ...service, keys };
}

test.each([
  ['redis-7.0', 2, []],
  ['valkey-9.1', 3, at(40, typed(1, `REPLICAOF ${address(2)}`))],
] as const)(
  '%s, %i replicas in a circle: the replica with the keys is promoted',
  (server, count, chain) => {
    const circle = at(6, kill(0), { ...restart(0), directives: `--replicaof ${address(1)}` });
    const one = incident(idle(watched(count), server), 45, FIVE_KEYS, circle, chain);
    const results = diagnosed(one);
    const known = results.at(-1);
    expect(known?.cause?.named).toMatchObject([{ kind: 'withDirectives', node: 0 }]);
    const best = known && recommendedRemedy(known);
    expect(linesOf(best?.inputs)[0]).toMatch(/^[123]: REPLICAOF NO ONE$/);
    expect(linesOf(best?.secondStep?.inputs)).toEqual([`${count + 1}: SENTINEL FAILOVER mymaster`]);
    expect(applied(one, best)).toMatchObject({ keys: [5], unlinkedReplicas: [] });
    expect(new Set(results.map(recommendedRemedy))).toEqual(new Set([null, best]));
  },
);

test.each([
  ['redis-7.0', 3, { first: { kind: 'meet' }, second: { kind: 'reattach' } }],
  ['redis-8.8', 4, { kind: 'meet' }],
] as const)(
  '%s, %i masters at new addresses: the remedy leaves no replica without a link @costly',
  (server, masters, remedy) => {
    const setup = idle(cluster({ appendonly: 'yes' }, 1, masters), server);
    const nodes = [...setup.processes.keys()];
    const moved = nodes.map((node) => ({ ...restart(node), address: 'new' }) as const);
    const one = incident(setup, 12, at(5, ...nodes.map(kill), ...moved));
    const known = last(one);
    const best = recommendedRemedy(known);
    expect(best?.remedy).toMatchObject(remedy);
    expect(applied(one, best).unlinkedReplicas).toEqual([]);
    expect(known.trials.flatMap(({ inputs }) => linesOf(inputs)).join()).not.toContain('REPLICAOF');
  },
);

function divided(...writers: readonly number[]): Incident {
  const apart = [1, 2].flatMap((node) => [
    typed(node + 3, 'SENTINEL REMOVE mymaster'),
    typed(node, 'REPLICAOF NO ONE'),
    typed(node + 3, `SENTINEL MONITOR mymaster ${address(node)} 2`),
  ]);
  const writes = at(6, ...writers.map((node) => typed(node, `SET order:1 from${node}`)));
  const alone = at(4, typed(3, 'SENTINEL REMOVE mymaster'));
  const own = at(5.5, typed(3, `SENTINEL MONITOR mymaster ${address(0)} 2`));
  return incident(idle(watched(2)), 8, alone, at(5, ...apart), own, writes);
}

test('if each Sentinel has its own master and all took writes, every remedy states its loss @costly', () => {
  const one = divided(0, 1, 2);
  const known = last(one);
  expect(known.symptom).toMatchObject({ kind: 'divided', amount: 3 });
  expect([recommendedRemedy(known), drawbackOf(known)]).toEqual([null, 'lossy']);
  expect(known.trials[0]).toMatchObject({ remedy: { kind: 'unite' }, helps: true, newlyLost: 2 });
  expect(applied(one, known.trials[0])).toMatchObject({ masters: [0], unlinkedReplicas: [] });
});

test('if only one of those masters took writes, it becomes the only master @costly', () => {
  expect(recommendedRemedy(last(divided(2)))?.remedy).toEqual({ kind: 'unite', node: 2 });
});

test('a manual failover of a master without slots times out, and only TAKEOVER works', () => {
  const setup = idle(cluster());
  const slotless = setup.processes.map((process, node) => {
    const slots = [[], [[0, 8191]], [[8192, 16_383]]] as const;
    const own = slots[node];
    return own ? { ...process, files: { nodesConf: { epoch: node + 1, slots: own } } } : process;
  });
  const known = last(
    incident({ ...setup, processes: slotless }, 12, at(5, typed(3, 'CLUSTER FAILOVER'))),
  );
  expect(known.symptom).toMatchObject({ kind: 'abandoned', node: 3 });
  const helping = known.trials.filter(({ helps }) => helps);
  expect(helping.map(({ inputs }) => linesOf(inputs))).toEqual([['3: CLUSTER FAILOVER TAKEOVER']]);
});

test('CONFIG SET is undone with the previous value, not with the default @costly', () => {
  const setup = idle({ ...plain(1), config: { ...plain(1).config, maxmemory: '1gb' } });
  const known = last(incident(setup, 8, at(5, typed(0, 'CONFIG SET maxmemory 1'))));
  expect(linesOf(recommendedRemedy(known)?.inputs)).toEqual(['0: CONFIG SET maxmemory 1073741824']);
});

test("an ACL change is undone by restoring the user's previous rules", () => {
  const changes = [
    at(4, typed(0, 'ACL SETUSER default -keys')),
    at(5, typed(0, 'ACL SETUSER default -set')),
  ];
  const [line] = linesOf(recommendedRemedy(last(incident(idle(plain(1)), 8, ...changes)))?.inputs);
  expect(line).toMatch(/^0: ACL SETUSER default reset on nopass .*\+@all -keys$/);
});

test.each([
  ['SENTINEL SET mymaster quorum 4', /^\d: SENTINEL SET mymaster quorum 2$/],
  ['SENTINEL REMOVE mymaster', /^\d: SENTINEL MONITOR mymaster 10.0.0.1 7000 2$/],
])('undoing %s is tested @costly', (line, undone) => {
  const changed = at(5, ...[3, 4, 5].map((node) => typed(node, line)));
  const { trials } = last(incident(idle(watched(2)), 10, changed, at(6, kill(0))));
  expect(trials.flatMap(({ inputs }) => linesOf(inputs))).toContainEqual(
    expect.stringMatching(undone),
  );
});

test('REPLICAOF on a master is undone with REPLICAOF NO ONE', () => {
  const wrong = at(5, typed(0, `REPLICAOF ${address(1)}`));
  const one = incident(idle(plain(1)), 8, FIVE_KEYS, wrong);
  expect(applied(one, recommendedRemedy(last(one)))).toMatchObject({ masters: [0], keys: [5] });
});

test('two independent problems are fixed in two steps', () => {
  const problems = at(5, typed(0, 'CONFIG SET maxmemory 1'), typed(0, 'ACL SETUSER default -set'));
  const one = incident(idle(plain(0)), 8, FIVE_KEYS, problems);
  const best = recommendedRemedy(last(one));
  const lines = [...linesOf(best?.inputs), ...linesOf(best?.secondStep?.inputs)];
  expect(new Set(lines.map((line) => line.split(' ')[1]))).toEqual(new Set(['ACL', 'CONFIG']));
});

test('promoting a partitioned replica is not a remedy while its master is serving', () => {
  const cut = { type: 'link.cut', from: [0], to: [1], ways: 'both', clients: false } as const;
  const known = last(incident(idle(plain(1)), 8, at(5, cut, restart(1))));
  expect(known.symptom?.kind).toBe('unreplicated');
  expect(helpful(known)).toEqual([{ kind: 'healLinks' }]);
});

test('keys that no acknowledged write created count as lost', () => {
  const base = plain(1);
  const setup = idle({ ...base, config: { ...base.config, 'enable-debug-command': 'yes' } });
  const filled = at(4, typed(0, 'DEBUG POPULATE 50'), typed(1, 'DEBUG POPULATE 50'));
  const known = last(incident(setup, 8, filled, at(5, kill(0))));
  expect(recommendedRemedy(known)?.remedy).toEqual({ kind: 'promote', node: 1 });
  const restarted = known.trials.find(({ remedy }) => remedy.kind === 'restart');
  expect(restarted).toMatchObject({ helps: true, keepsData: false, keysLost: 50 });
});
