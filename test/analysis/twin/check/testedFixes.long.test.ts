/** The report calls a fix tested only if the edit is known to be valid, and names the cause of a harm. */
import { expect, test } from 'vitest';
import { runCheck } from '../../../../src/node/cli/check/runCheck.ts';
import { folderOf } from '../../../support/folderOf.ts';

async function fixOf(kind: string, name: string, text: string) {
  const { findings } = await runCheck([folderOf({ [name]: text })], {});
  return findings.find(({ id }) => id.startsWith(`${kind}/`));
}

test.each([
  ['redis:7.2', /Tested: writes then resume/],
  ['team/redis:stable', /^(?!.*Tested).*only simulated.*needs Redis 6\.2 or later/],
])('the Sentinels that are added to %s', async (image, fix) => {
  const text = `services:\n  db:\n    image: ${image}\n    volumes: ["./data:/data"]\n`;

  expect((await fixOf('no-failover', 'compose.yml', text))?.fix).toMatch(fix);
});

test('a restart that loses writes over a short timeout names it, and raises it @costly', async () => {
  const text =
    'architecture: replication\nsentinel:\n  enabled: true\n  downAfterMilliseconds: 300\nreplica:\n  podAntiAffinityPreset: hard\n';
  const found = await fixOf('restart-loses-writes', 'values.yaml', text);

  expect(found?.detail).toContain('down-after-milliseconds of mymaster is 300');
  expect(found?.fix).toContain('Set sentinel.downAfterMilliseconds: 5000. Tested:');
});
