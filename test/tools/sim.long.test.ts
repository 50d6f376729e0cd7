import { spawnSync } from 'node:child_process';
import { expect, test } from 'vitest';
import { ROOT } from '../../bin/run.mjs';

test('`npm run sim` prints no warning, although it imports the stores of the page', () => {
  const args = ['scripts/runNode.mjs', 'tools/sim.ts', '--seeds', '1', '--threads', '1'];
  const env = { ...process.env, NODE_OPTIONS: '', NODE_NO_WARNINGS: '' };

  const { status, stderr } = spawnSync(process.execPath, args, { cwd: ROOT, env });

  expect([status, String(stderr)]).toEqual([0, '']);
});
