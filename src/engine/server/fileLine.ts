/**
 * Whether a configuration file line is identified by its first two words. Several such lines can
 * start with the same word, and CONFIG GET does not show them.
 */
export function isFileLine(name: string): boolean {
  return /^(user|rename-command) /.test(name);
}
