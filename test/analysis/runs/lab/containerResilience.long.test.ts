import { expect, test } from 'vitest';
import { analyzeSingleFailures } from '../../../../src/analysis/runs/resilience/singleFailures.ts';
import { singlePointsOfFailure } from '../../../../src/analysis/runs/resilience/singlePointsOfFailure.ts';
import { finish } from '../../../../src/analysis/runs/Sandbox.ts';
import type { ResilienceReport } from '../../../../src/model/protocol/ResilienceReport.ts';
import { engineApi } from '../../../../src/simulator/engine/engineApi.ts';
import type { RecordedRun } from '../../../../tools/screen/evidence/RecordedRun.ts';
import { play } from './play.ts';

const MONITOR = String.raw`sentinel monitor m 172.18.0.2 6379 2\nsentinel down-after-milliseconds m 3000\n`;

function startServers(options = '', flags = ''): string {
  const run = (name: string, rest = ''): string =>
    `docker run -d --name ${name} --network n ${options} redis:7 ${flags} ${rest}`;
  const replica = '--replicaof 172.18.0.2 6379';
  return ['docker network create n', run('one'), run('two', replica), run('three', replica)].join(
    '\n',
  );
}

function execSentinel(container: string, port = 26_379): string {
  const text = String.raw`port ${port}\ndaemonize yes\n${MONITOR}`;
  return `docker exec ${container} sh -c 'printf "${text}" > ${port}.conf; redis-sentinel ${port}.conf'`;
}

function runSentinel(name: string): string {
  return `docker run -d --name ${name} --network n redis:7 sh -c 'printf "${MONITOR}" > s.conf; exec redis-sentinel s.conf'`;
}

function resilienceOf({ setup, inputs, nowUs }: RecordedRun): ResilienceReport {
  const reports: ResilienceReport[] = [];
  finish(analyzeSingleFailures(engineApi, { setup, inputs }, nowUs, (one) => reports.push(one)));
  return reports.at(-1) as ResilienceReport;
}

test.each(['', '--restart always'])(
  'a container with a server and a Sentinel fails without its host (%s) @costly',
  (options) => {
    const sentinels = ['one', 'two', 'three'].map((name) => execSentinel(name));
    const run = play([startServers(options), 5, sentinels.join('\n'), 20]);

    const report = resilienceOf(run);

    expect(singlePointsOfFailure(report)).toEqual([]);
    const shared = report.risks.filter(({ place }) => place.nodes.length > 1);
    expect(shared.map(({ place }) => `${place.kind} ${place.name}`).toSorted()).toEqual([
      'container one',
      'container three',
      'container two',
    ]);
    const { inputs = [] } = shared.find(({ place }) => place.name === 'one') ?? {};
    const { world } = play([...inputs, 20], run);
    const { states, masters } = engineApi.observers.serviceStatusOf(world);
    expect(states).toEqual(['dead', 'up', 'up', 'dead', 'up', 'up']);
    expect(masters).not.toContain(0);
  },
);

test('a container whose main process is its newest node can be killed as a whole', () => {
  const script = (flags: string): string =>
    `redis-server --daemonize yes ${flags}; sleep 1; printf "${MONITOR}" > s.conf; exec redis-sentinel s.conf`;
  const lines = ['', '--replicaof 172.18.0.2 6379', '--replicaof 172.18.0.2 6379'].map(
    (flags, at) => `docker run -d --name c${at} --network n redis:7 sh -c '${script(flags)}'`,
  );
  const run = play([['docker network create n', ...lines].join('\n'), 25]);

  const report = resilienceOf(run);

  expect(singlePointsOfFailure(report)).toEqual([]);
  const { inputs = [] } = report.risks.find(({ place }) => place.name === 'c0') ?? {};
  const { states } = engineApi.observers.serviceStatusOf(play([...inputs, 5], run).world);
  expect(states.filter((state) => state === 'dead')).toHaveLength(2);
});

test('a container with the master and two of three Sentinels is a single point of failure @costly', () => {
  const sentinels = [execSentinel('one'), execSentinel('one', 26_380), execSentinel('two')];

  const report = resilienceOf(play([startServers(), 5, sentinels.join('\n'), 20]));

  expect(singlePointsOfFailure(report).filter(({ place }) => place.kind !== 'node')).toMatchObject([
    { place: { kind: 'container', name: 'one' }, obstacles: [{ kind: 'fewSentinels' }] },
  ]);
});

test.each([
  ['', '', 'failed'],
  ['', '--appendonly yes', 'passed'],
  ['--restart always', '', 'failed'],
  ['--restart always', '--appendonly yes', 'passed'],
])(
  'the restarts of containers with "%s" and "%s" have a result @costly',
  (options, flags, verdict) => {
    const sentinels = ['s1', 's2', 's3'].map(runSentinel);

    const { restarts } = resilienceOf(
      play([startServers(options, flags), 5, sentinels.join('\n'), 20]),
    );

    expect(restarts?.results).toMatchObject([
      { kind: 'crash', verdict },
      { kind: 'crashReplica', verdict: 'passed' },
    ]);
  },
);
