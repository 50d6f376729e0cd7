import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { runCheck } from '../../../../src/node/cli/check/runCheck.ts';
import { unwrapOrThrow } from '../../../../src/model/formats/InputError.ts';
import type { FileCheck } from '../../../../src/model/protocol/FileCheck.ts';
import { checkGiven, checkText } from '../../../support/checkGiven.ts';

const FOLDER = 'test/node/cli/deployments';

function filesOf(path: string) {
  const names = path.includes('.') ? [path] : readdirSync(path).map((name) => `${path}/${name}`);
  return names.map((name) => ({ name, text: readFileSync(name, 'utf8'), isFound: name !== path }));
}

test.each([
  'compose-dotenv',
  'compose-exporter.yml',
  'misspelt-password.conf',
  'old-sentinel-hostname',
  'replica-beside-master',
  'restart-empty-bitnami.yaml',
  'second-server-reported-safe.yml',
])('the findings about %s are those of slotscope check', async (name) => {
  const path = `${FOLDER}/${name}`;
  const report = await runCheck([path], {});
  const answer = await checkGiven(filesOf(path));

  expect(report.findings.length).toBeGreaterThan(0);
  // The page leaves the numbers of lost writes to its table.
  const findings = report.findings.map((finding) => ({
    ...finding,
    detail: finding.detail.replaceAll(/ \([\d,]+ with the assumed workload\)/g, ''),
  }));
  expect(answer).toMatchObject({ value: { findings, isComplete: report.isComplete } });
});

test('a deployment is sent before its findings, and a password reaches neither', async () => {
  const text = 'services:\n  cache: { image: redis, command: --requirepass Hunter2Secret }\n';
  const early: FileCheck[] = [];
  const answer = await checkGiven([{ name: 'compose.yml', text }], (read) => early.push(read));

  expect(early).toMatchObject([{ twins: [{ name: 'cache', isShareable: true }], findings: null }]);
  expect(answer).toMatchObject({ ok: true });
  expect(JSON.stringify([early, answer])).not.toContain('Hunter2Secret');
});

test('a syntax error is refused with its line', async () => {
  const answer = await checkGiven([{ name: 'values.yaml', text: 'sentinel:\n  a: 1\n\tb: 2\n' }]);

  expect(answer).toMatchObject({ error: { text: expect.stringMatching(/^Line .?3.? of/) } });
});

test('recorded commands are returned for a replay, and other text is not a pass', async () => {
  expect(await checkText('SET a 1\nGET a')).toMatchObject({ traffic: 'SET a 1\nGET a' });
  expect(await checkText('Dear colleague, it broke.')).toMatchObject({
    twins: [],
    isComplete: false,
    findings: [{ id: 'unknown-deployment' }],
  });
});

test('a deployment is tested once the user has accepted an unknown image', async () => {
  const text =
    'services:\n  cache:\n    image: redis:7.0\n  redis-tool:\n    image: example/redis-tool\n';
  const check = async (accepted: readonly string[]) =>
    unwrapOrThrow(await checkGiven([{ name: 'compose.yml', text }], undefined, accepted));
  const before = await check([]);
  const ids = (before.findings ?? [])
    .map(({ id }) => id)
    .filter((id) => id.startsWith('unknown-image/'));

  expect(before.twins[0]?.run).toBeNull();
  expect((await check(ids)).twins[0]?.run?.setup.processes).toHaveLength(1);
});
