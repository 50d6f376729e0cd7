/**
 * Placeholders in a lesson's text. For example, `{lost}` is replaced by the value of the metric
 * `lost`.
 */

/**
 * The name of the placeholder `{reply}`, which stands for the last console reply without a type
 * prefix such as `(error)`.
 */
export const REPLY = 'reply';

export function placeholdersIn(text: string): readonly string[] {
  return [...text.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => name);
}
