/** This module is a chunk of its own, so that an HTML file can leave out all the results with it. */
export function importResults(name: string): Promise<unknown> {
  return import(`./results/${name}.json`, { with: { type: 'json' } });
}
