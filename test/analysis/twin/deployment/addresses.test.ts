/** Which server an address or a login leads to, and what is reported if the files do not say. */
import { expect, test } from 'vitest';
import { stringify } from 'yaml';
import { problemsOf } from '../../../../src/analysis/twin/texts/problemsOf.ts';
import { gatherTexts, readAsFiles } from '../../../support/gatherTexts.ts';

function statefulSet(namespace: string, script: string): string {
  const containers = [{ name: 'redis', image: 'redis:7.0', command: ['sh', '-c', script] }];
  const spec = { replicas: 2, template: { spec: { containers } } };
  const metadata = { name: 'db', namespace };
  return stringify({ apiVersion: 'apps/v1', kind: 'StatefulSet', metadata, spec });
}

async function planOf(services: object, files: Readonly<Record<string, string>> = {}) {
  const { deployments } = await readAsFiles({ 'compose.yaml': stringify({ services }), ...files });
  return deployments[0]!.plan;
}

test('a REPLICAOF applies in the namespace of the pod that sends it', async () => {
  const follow = 'redis-server & [ $(hostname) = db-0 ] || redis-cli replicaof db-0.db 6379; wait';
  const { deployments } = await readAsFiles({
    'all.yaml': `${statefulSet('a', 'redis-server')}---\n${statefulSet('b', follow)}`,
  });

  expect(
    deployments.map(({ deployment }) => deployment.shards.map(({ replicas }) => replicas.length)),
  ).toEqual([[0, 0], [1]]);
});

test.each([
  ['192.0.2.7', 'assumeMachineAddress'],
  ['$$MASTER', 'assumeMasterVariable'],
])('the master %s gives the assumption %s', async (host, code) => {
  const command = ['sh', '-c', `redis-server --replicaof ${host} 6379`];
  const { assumptions } = await planOf({
    master: { image: 'redis:7', ports: ['6379:6379'] },
    replica: { image: 'redis:7', environment: ['MASTER'], command },
  });

  expect(assumptions.map((one) => one.code)).toContain(code);
});

test('a lowercase dockerfile is read, and a replica needs a user if the default user is off', async () => {
  const { problems } = await planOf(
    {
      master: { build: '.' },
      replica: { image: 'redis:7', command: 'redis-server --replicaof master 6379' },
    },
    { dockerfile: 'FROM redis:7\nCMD redis-server --user default off\n' },
  );

  expect(problems.map(({ code }) => code)).toEqual(['noMasterUser']);
});

test('a script that only prints the versions of servers deploys none', async () => {
  const script = 'ssh db1 redis-server --version\nssh db2 valkey-server --help\n';

  expect((await readAsFiles({ 'versions.sh': script })).deployments).toEqual([]);
});

test('a shell with -s runs the script in its input', async () => {
  const command = ['sh', '-c', 'bash -s <<EOF\nredis-server --replicaof master 6379\nEOF'];
  const { groups } = await planOf({
    master: { image: 'redis:7' },
    replica: { image: 'redis:7', command },
  });

  expect(groups[0]?.replicas).toHaveLength(1);
});

test.each([
  [{}, ['unknownIncludedFile']],
  [{ 'conf/base.conf': 'appendonly yes\nmaxmemory 1gb\n' }, []],
])('a redis.conf with an include and the files %j has the problems %j', async (files, codes) => {
  const gathered = await gatherTexts({
    'redis.conf': 'include /etc/redis/base.conf\nport 6379\ntimeout 0\n',
    ...files,
  });

  expect(problemsOf(gathered).map(({ code }) => code)).toEqual(codes);
});

test('a server that is told to follow itself is not the replica of another pod', async () => {
  const script = 'redis-server & redis-cli -h db-0.db replicaof db-0.db 6379; wait';
  const { deployments } = await readAsFiles({ 'db.yaml': statefulSet('a', script) });
  const { deployment, plan } = deployments[0]!;

  expect(deployment.shards.map(({ replicas }) => replicas.length)).toEqual([0, 0]);
  expect(plan.problems.map(({ code }) => code)).toContain('ownReplica');
});
