import { existsSync, readFileSync } from 'node:fs';

/**
 * Makes this process exit when the npm process that started it is gone, which also stops its
 * children. npm's shell does not forward signals, and npm cannot forward them when it is killed, so
 * this process would otherwise keep running.
 */
export function endWithNpm() {
  if (process.env['npm_lifecycle_event'] === undefined) return;
  const before = ancestors();
  setInterval(() => (ancestors() ?? before) !== before && process.exit(1), 250).unref();
}

/**
 * The PID of the parent process, and of the grandparent where /proc is available.
 *
 * @returns {string | null} null if /proc cannot be read now, as when connections use every file descriptor
 */
function ancestors() {
  const stat = `/proc/${process.ppid}/stat`;
  try {
    const shown = existsSync(stat) ? readFileSync(stat, 'utf8').split(') ')[1] : undefined;
    return `${process.ppid} ${shown?.split(' ')[1]}`;
  } catch {
    return null;
  }
}
