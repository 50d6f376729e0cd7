/** A result that depends on a substitution is not called tested, and each output names the substitution. */
import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import type { CheckReport } from '../../../../src/node/cli/check/CheckReport.ts';
import { reportText } from '../../../../src/node/cli/check/reportText.ts';
import { runCheck } from '../../../../src/node/cli/check/runCheck.ts';
import { clusterNodesText } from '../../../../tools/benchmarks/clusterNodesText.ts';
import { checkText } from '../../../support/checkGiven.ts';
import { manifests, service } from '../deployment/serviceManifests.ts';

async function reportOn(name: string, text: string): Promise<CheckReport> {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'substitutions-'));
  writeFileSync(join(folder.path, name), text);
  return await runCheck([join(folder.path, name)], {});
}

function composeWith(host: string): string {
  return `services:
  main:
    image: redis:7.0.15
    ports: ["6379:6379"]
  copy:
    image: redis:7.0.15
    command: redis-server --replicaof ${host} 6379 --min-replicas-to-write 0
`;
}

test('an unknown address is named in the text, in JSON and on the page', async () => {
  const report = await reportOn('compose.yml', composeWith('192.0.2.7'));
  const page = await checkText(composeWith('192.0.2.7'), 'compose.yml');
  const named = {
    substitutions: [expect.stringContaining('192.0.2.7')],
    dependsOnSubstitution: true,
  };

  expect(report.deployment).toMatchObject(named);
  expect(page.twins).toMatchObject([named]);
  expect(reportText(report)).toMatch(
    /only simulated.*Substitutions in the twin\n {2}- 192\.0\.2\.7/s,
  );
  expect(reportText(report, true)).not.toMatch(/\btested\b/i);
  expect(page.findings?.filter(({ isFixTested }) => isFixTested)).toEqual([]);
});

test('the same deployment with a known name keeps its tested fix', async () => {
  const report = await reportOn('compose.yml', composeWith('main'));

  expect(report.deployment).toMatchObject({ substitutions: [], dependsOnSubstitution: false });
  expect(reportText(report)).toContain('Tested: ');
});

test('a Service of the first master is named once, and the failover is not called tested @costly', async () => {
  const external = service('shop', { app: 'main' }, { type: 'NodePort' });
  const report = await reportOn('all.yaml', manifests('shop', [external]));

  expect(report.verdict).toMatch(/^This result depends on a substitution/);
  expect(report.verdict).not.toMatch(/tested/);
  expect(reportText(report).match(/selects only main-0/g)).toHaveLength(1);
});

const LINES = clusterNodesText(3, (node) => `10.0.0.${node + 1}`)
  .trim()
  .split('\n');

function withLostNode(node: number, address: string, flags: string): string {
  const line = LINES[node]!.replace(/ \S+ (master|slave)/, ` ${address} $1,${flags}`);
  return LINES.with(node, line).join('\n');
}

test.each([
  [':0@0', 'fail,noaddr'],
  [LINES[5]!.split(' ')[1]!, 'fail'],
])('a replica at %s with the flags %s is replaced, and not restarted', async (address, flags) => {
  const report = await reportOn('nodes.txt', withLostNode(3, address, flags));

  expect(report.findings.find(({ id }) => id.startsWith('no-replica'))?.fix).toMatch(
    /^Add a replica.*Tested/,
  );
  expect(report.findings.some(({ id }) => id.startsWith('info-'))).toBe(true);
  expect(reportText(report)).toContain('the twin leaves it out');
});

test('a master without an address gets no tested failover or remedy', async () => {
  const report = await reportOn('nodes.txt', withLostNode(1, ':0@0', 'noaddr'));

  expect(report).toMatchObject({ failures: [], remedies: [], untested: ['nodes.txt'] });
  expect(report.findings.map(({ fix }) => fix)).toEqual([
    expect.stringContaining('CLUSTER FORGET'),
  ]);
  expect(reportText(report)).toContain('may never be failed over');
});
