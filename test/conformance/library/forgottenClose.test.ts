/** Scripts that leave a world open, run in a process of their own against the bundled package. */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { bundlePackage } from '../../../scripts/build/bundleNode.mjs';
import { plainClient } from './clients.ts';

async function runScript(body: string) {
  const library = pathToFileURL(join(await bundlePackage(), 'index.mjs')).href;
  const script = `import { startServer } from '${library}'; ${body}`;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', script]);
  onTestFinished(() => void child.kill());
  return child;
}

test.each(['{}', '{ ownProcess: true }', '{ controlPort: true, replicas: 1 }'])(
  'a script that forgets close() gets a warning, and its world keeps serving: %s',
  async (options) => {
    const child = await runScript(`
      const world = await startServer(${options});
      await world.restart(world);
      await world.settled();`);

    const warning = String(await once(child.stderr, 'data'));

    expect(warning).toMatch(/world on port \d+ is still open.*world\.close\(\)/);
    const port = Number(/port (\d+)/.exec(warning)?.[1]);
    expect(await plainClient({ host: '127.0.0.1', port, url: '' }).ping()).toBe('PONG');
  },
);

test.each(['{}', '{ ownProcess: true }'])(
  'a script that closes its worlds ends without a warning: %s',
  async (options) => {
    const child = await runScript(`
      const worlds = [await startServer(${options}), await startServer(${options})];
      for (const world of worlds) {
        await world.advance(60_000);
        await world.close();
      }
      console.log('done');`);

    const ended = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);

    expect(ended).toEqual(['done\n', '', [0, null]]);
  },
);
