import { spawnSync } from 'node:child_process';
import { existsSync, mkdirSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { dirname, join, posix } from 'node:path';
import { ROOT } from '../../scripts/run.mjs';

const OUTPUT_BYTES_MAX = 1 << 30;

/**
 * Modules that the current measurement code imports but that have moved. Each entry has the current
 * path, the path in releases up to engine version 3, and the exports to forward.
 */
const MOVED_MODULES = [
  [
    'src/analysis/experiments/builtInQuestions.ts',
    'src/questions/usualQuestions.ts',
    '{ usualQuestion as builtInQuestion }',
  ],
  ['src/analysis/experiments/measureRuns.ts', 'src/host/measure/measureRuns.ts', '*'],
  ['src/analysis/experiments/planRuns.ts', 'src/questions/planRuns.ts', '*'],
  ['src/engine/engineApi.ts', 'src/host/engineDoor.ts', '{ engineDoor as engineApi }'],
  // In earlier commits that have no `lua.ts`, the engine's main module exports the Lua code.
  ['src/engine/lua.ts', 'src/engine/index.ts', '*'],
  ['src/formats/setup/expandSetup.ts', 'src/protocol/expandSetup.ts', '*'],
  ['src/formats/setup/sites.ts', 'src/protocol/sites.ts', '*'],
  ['tools/bench.ts', 'src/cli/bench.ts', '*'],
  ['tools/simulation/drawSwarm.ts', 'src/lab/simulation/drawSwarm.ts', '*'],
];

/**
 * Runs a program and returns its output. If it fails, this process exits with its error message.
 *
 * @param {string} program
 * @param {readonly string[]} args
 * @param {string} cwd
 */
export function outputOf(program, args, cwd) {
  const { status, stdout, stderr, error } = spawnSync(program, args, {
    cwd,
    encoding: 'utf8',
    maxBuffer: OUTPUT_BYTES_MAX,
  });
  if (status === 0) return stdout;
  console.error(error?.message ?? stderr);
  process.exit(2);
}

/**
 * Extracts an earlier commit's sources under .build, using the current packages. Requires git and
 * tar.
 *
 * @param {string} revision
 * @returns {{ commit: string, folder: string, remove: () => void }}
 */
export function earlierCheckout(revision) {
  const commit = outputOf('git', ['rev-parse', '--short', `${revision}^{commit}`], ROOT).trim();
  const folder = join(ROOT, '.build/earlier', commit);
  const remove = () => rmSync(folder, { recursive: true, force: true });
  remove();
  mkdirSync(folder, { recursive: true });
  const archive = join(folder, 'sources.tar');
  outputOf('git', ['archive', '--output', archive, commit], ROOT);
  outputOf('tar', ['-xf', archive], folder);
  symlinkSync(join(ROOT, 'node_modules'), join(folder, 'node_modules'), 'junction');
  forwardMovedModules(folder);
  return { commit, folder, remove };
}

/** @param {string} folder an earlier checkout */
function forwardMovedModules(folder) {
  for (const [path = '', earlierPath = '', names = ''] of MOVED_MODULES) {
    const file = join(folder, path);
    if (existsSync(file)) continue;
    mkdirSync(dirname(file), { recursive: true });
    const from = posix.relative(posix.dirname(path), earlierPath);
    writeFileSync(file, `export ${names} from './${from}';\n`);
  }
}
