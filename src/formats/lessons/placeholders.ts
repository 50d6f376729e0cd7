/** Placeholders in a lesson's sentence: `{lost}` stands for a metric. */

/**
 * The name of the placeholder `{reply}`, which stands for the last console reply without its type
 * prefix.
 */
export const REPLY = 'reply';

export function placeholdersIn(text: string): readonly string[] {
  return [...text.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => name);
}
