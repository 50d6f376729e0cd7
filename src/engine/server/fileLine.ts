/**
 * Whether a configuration line is a `user` or `rename-command` line. These are identified by their
 * first two words, because the directive can appear several times. CONFIG GET does not show them.
 */
export function isFileLine(name: string): boolean {
  return /^(user|rename-command) /.test(name);
}
