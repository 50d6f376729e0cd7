/** The lines that appear in only one of two outputs that should be equal. */
export interface Difference {
  readonly real: string;
  readonly simulated: string;
}

/** Returns null if the outputs agree. */
export function differenceOf(real: string, simulated: string): Difference | null {
  if (real === simulated) return null;
  const [a, b] = [real.split('\n'), simulated.split('\n')];
  return { real: without(a, b), simulated: without(b, a) };
}

function without(lines: readonly string[], others: readonly string[]): string {
  return lines.filter((line) => !others.includes(line)).join('\n');
}
