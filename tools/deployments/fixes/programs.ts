/** Finds and runs the real programs that judge a fix. */
import { spawnSync } from 'node:child_process';
import { existsSync, realpathSync } from 'node:fs';
import { delimiter, join } from 'node:path';

export interface Output {
  readonly isSuccess: boolean;
  readonly stdout: string;
  readonly stderr: string;
}

/** Returns every program of this name on PATH, so that several of its versions can be tried. */
export function findPrograms(name: string): readonly string[] {
  const paths = (process.env['PATH'] ?? '').split(delimiter).map((folder) => join(folder, name));
  return [...new Map(paths.filter(existsSync).map((path) => [realpathSync(path), path])).values()];
}

/** The program gets an empty home and no variables, so it finds neither a cluster nor a Docker engine. */
export function runIn(
  folder: string,
  [program = '', ...args]: readonly string[],
  input = '',
): Output {
  const env = { PATH: process.env['PATH'], HOME: folder, DOCKER_HOST: `unix://${folder}/none` };
  const { status, stdout, stderr } = spawnSync(program, args, {
    cwd: folder,
    env,
    input,
    encoding: 'utf8',
  });
  return { isSuccess: status === 0, stdout, stderr: stderr.trim() };
}
