/** Placeholders in a lesson's sentence: `{lost}` stands for a metric. */

/** `{reply}`: the last reply in a console, without its type. */
export const REPLY = 'reply';

export function placeholdersIn(text: string): readonly string[] {
  return [...text.matchAll(/\{(\w+)\}/g)].map(([, name = '']) => name);
}
