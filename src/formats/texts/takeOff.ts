/** Takes off what stands before each line of a text and is none of it: quote marks, names of containers, numbers. */

interface Carrier {
  readonly mark: RegExp;
  /** Fewer lines may begin like that by themselves. */
  readonly linesMin: number;
}

const CARRIERS: readonly Carrier[] = [
  { mark: /^ {0,3}> ?/, linesMin: 1 },
  // Docker Compose: the name of the container. Old mails have the bar alone.
  { mark: /^ *(?:[\w./-]+ *)?\|(?: |$)/, linesMin: 2 },
  // kubectl logs --prefix
  { mark: /^\[pod\/[^\]]+\] /, linesMin: 2 },
  // kubectl logs --timestamps, and the files below /var/log/containers
  {
    mark: /^\d{4}-\d\d-\d\dT[\d:.]+(?:Z|[+-]\d\d:?\d\d) (?:(?:stdout|stderr) [FP] )?/,
    linesMin: 2,
  },
];

/** A mail that quotes a mail that quotes a mail. */
const DEPTH_MAX = 4;

export function takeOff(lines: readonly string[]): readonly string[] {
  let now = lines;
  for (let depth = 0; depth < DEPTH_MAX; depth++) {
    const before = now;
    for (const carrier of CARRIERS) now = without(now, carrier);
    now = withoutNumbers(now);
    if (now === before) break;
  }
  return now;
}

/** An introduction may stand above, a greeting below; between them every line is carried. */
function without(lines: readonly string[], { mark, linesMin }: Carrier): readonly string[] {
  const first = lines.findIndex((line) => mark.test(line));
  if (first < 0) return lines;
  const last = lines.findLastIndex((line) => mark.test(line));
  const carried = lines.slice(first, last + 1);
  if (!carried.every((line) => line.trim() === '' || mark.test(line))) return lines;
  const count = countText(carried);
  if (count < linesMin || count * 2 <= countText(lines)) return lines;
  return lines.map((line, at) => (at < first || at > last ? line : line.replace(mark, '')));
}

function countText(lines: readonly string[]): number {
  return lines.reduce((sum, line) => sum + (line.trim() === '' ? 0 : 1), 0);
}

const NUMBERED = /^\s*(\d+)(?:[:.|] ?|\t| {1,2})(?!\))/;

/** Each is one more than the one before; `nl` leaves blank lines out. */
function withoutNumbers(lines: readonly string[]): readonly string[] {
  let former: { readonly number: number; readonly index: number } | null = null;
  let count = 0;
  for (const [index, line] of lines.entries()) {
    if (line.trim() === '') continue;
    const number = Number(NUMBERED.exec(line)?.[1] ?? Number.NaN);
    const isNext =
      former === null ||
      number === former.number + 1 ||
      number - former.number === index - former.index;
    if (Number.isNaN(number) || !isNext) return lines;
    former = { number, index };
    count++;
  }
  return count < 2 ? lines : lines.map((line) => line.replace(NUMBERED, ''));
}
