import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { ROOT } from '../../../bin/run.mjs';
import { freePorts, lineOf } from '../bridge/RunningBridge.ts';
import { createClone } from '../manual/folders.ts';

test(
  'npm start serves the playground before the guide is built, and the guide follows',
  { timeout: 540_000 },
  async () => {
    const cwd = mkdtempSync(join(tmpdir(), 'slotscope-'));
    await createClone(cwd);
    rmSync(join(cwd, 'dist'), { recursive: true, force: true });
    symlinkSync(join(ROOT, 'node_modules'), join(cwd, 'node_modules'), 'junction');
    const args = ['scripts/start.mjs', '--port', String(await freePorts(1))];
    const server = spawn(process.execPath, args, { cwd });
    const exit = once(server, 'exit');
    onTestFinished(async () => {
      server.kill();
      await exit;
      rmSync(cwd, { recursive: true });
    });

    const url = await lineOf(server, /http:\/\/127\.0\.0\.1:\d+\//);

    expect(existsSync(join(cwd, 'dist/guide'))).toBe(false);
    const [playground, guide, worker] = await Promise.all(
      ['', 'guide/', 'serviceWorker.js'].map(async (path) => (await fetch(url + path)).text()),
    );
    expect(playground).toContain('id="root"');
    expect(guide).toContain('How Redis survives failure');
    expect(worker).toContain('"guide/index.html"');
  },
);
