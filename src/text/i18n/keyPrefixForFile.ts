/**
 * The folders whose strings have another prefix than the folder's name. A prefix is also a panel's
 * ID in embed links and in browser storage, so it stays the same when a folder is renamed.
 */
const PREFIX_BY_FOLDER: Readonly<Record<string, string>> = {
  largeCluster: 'large',
  manyRuns: 'runs',
  nodes: 'shards',
  persistence: 'disk',
  resilience: 'safety',
};

/** Returns the prefix of a string table's keys, such as `slots` for `tabs/slots/english.ts`. */
export function keyPrefixForFile(path: string): string {
  const folder = path.split(/[\\/]/).at(-2) ?? '';
  return PREFIX_BY_FOLDER[folder] ?? folder;
}
