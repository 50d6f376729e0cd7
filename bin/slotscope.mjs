#!/usr/bin/env node
/**
 * `slotscope`, the installed package's command. It serves the page, runs the bridge server that
 * exposes simulated nodes to real Redis clients, checks a deployment, or runs an experiment.
 */
import { existsSync, readFileSync } from 'node:fs';
import { createRequire, enableCompileCache } from 'node:module';
import { join } from 'node:path';
import { endWithNpm } from './endWithNpm.mjs';
import { ROOT, run } from './run.mjs';

const HELP = `slotscope                   serve the page on this machine and print its address
slotscope --port 8080       use this port, or the next free one (default 4173)
slotscope --host            also serve the page to other devices in your network
slotscope bridge [flags]    run simulated Redis nodes on real TCP ports (see bridge --help)
slotscope bridge FILE…      the same for the deployment in your Compose, Helm or configuration files
slotscope check SOURCE…     find what is wrong with a deployment, and its single points of failure
slotscope try QUESTION      run an experiment from the page's Many runs (see try --help)
slotscope try --application FILE
                            search for faults that break the rule of a JavaScript program
slotscope merge FILE…       combine the results of try --shard from several machines
slotscope --version
`;

const require = createRequire(import.meta.url);

/** An installed package contains the site, but a clone builds it when it is first served. */
async function buildMissingSite() {
  const script = join(ROOT, 'scripts/build.mjs');
  if (existsSync(join(ROOT, 'dist/serviceWorker.js')) || !existsSync(script)) return;
  if ((await run(process.execPath, [script])) !== 0) process.exit(1);
}

endWithNpm();
const [word, ...rest] = process.argv.slice(2);
if (word === 'bridge') {
  if (rest.some((argument) => /^--ui(=|$)/.test(argument))) await buildMissingSite();
  const program = ['--max-semi-space-size=64', join(ROOT, '.build/node/package/bridge.cjs')];
  const cwd = process.cwd();
  const env = { SLOTSCOPE_COMMAND: 'npx slotscope bridge' };
  process.exitCode = await run(process.execPath, [...program, ...rest], { tied: true, cwd, env });
} else if (word === 'check') {
  // A check is short, so it runs in this process instead of waiting for a second one to start.
  process.argv.splice(2, 1);
  // Compiling the engine takes a third of a small check.
  enableCompileCache();
  require(join(ROOT, '.build/node/package/check.cjs'));
} else if (word === 'try' || word === 'merge') {
  const program = [join(ROOT, `.build/node/package/${word}.cjs`), ...rest];
  process.exitCode = await run(process.execPath, program, { tied: true, cwd: process.cwd() });
} else if (word === '--help' || word === '-h') {
  console.log(HELP);
} else if (word === '--version' || word === '-v') {
  console.log(JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')).version);
} else {
  /** @type {typeof import('./servePage.mjs')} */
  const { readServeOptions, servePage } = require(join(ROOT, '.build/node/package/serve.cjs'));
  const options = readServeOptions(process.argv.slice(2));
  if (typeof options === 'string') {
    console.error(`slotscope: ${options}\n\n${HELP}`);
    process.exitCode = 2;
  } else {
    await buildMissingSite();
    await servePage(join(ROOT, 'dist'), options);
  }
}
