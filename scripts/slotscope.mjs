#!/usr/bin/env node
/** `slotscope`: the installed package's command. It serves the page, runs the bridge, or answers a question. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { endWithNpm } from './endWithNpm.mjs';
import { ROOT, run } from './run.mjs';
import { readWishes, servePage } from './servePage.mjs';

const HELP = `slotscope                   serves the page to this machine and prints where
slotscope --port 8080       begins to look for a free port there (4173)
slotscope --host            lets others in your network open the page, and prints their addresses
slotscope bridge [flags]    simulated Redis nodes behind real TCP ports; bridge --help lists the flags
slotscope try QUESTION      answers a question of the page's Many runs; try --help lists the flags
slotscope --version
`;

endWithNpm();
const [word, ...rest] = process.argv.slice(2);
if (word === 'bridge') {
  const program = ['--max-semi-space-size=64', join(ROOT, '.build/node/package/bridge.mjs')];
  const cwd = process.cwd();
  const env = { SLOTSCOPE_COMMAND: 'npx slotscope bridge' };
  process.exitCode = await run(process.execPath, [...program, ...rest], { tied: true, cwd, env });
} else if (word === 'try') {
  const program = [join(ROOT, '.build/node/package/try.mjs'), ...rest];
  process.exitCode = await run(process.execPath, program, { tied: true, cwd: process.cwd() });
} else if (word === '--help' || word === '-h') {
  console.log(HELP);
} else if (word === '--version' || word === '-v') {
  console.log(JSON.parse(readFileSync(join(ROOT, 'package.json'), 'utf8')).version);
} else {
  const wishes = readWishes(process.argv.slice(2));
  if (typeof wishes === 'string') {
    console.error(`slotscope: '${wishes}' is not understood\n\n${HELP}`);
    process.exitCode = 2;
  } else await servePage(join(ROOT, 'dist'), wishes);
}
