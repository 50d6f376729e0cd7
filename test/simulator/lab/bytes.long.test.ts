import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { DiskFiles } from '../../../src/simulator/lab/DiskFiles.ts';
import { HAS_GNU_TOOLS, runInBash } from '../shell/realBash.ts';
import { Lab } from '../../support/terminal/Lab.ts';

/** Arbitrary bytes are rarely valid UTF-8, so whole and truncated characters are added. */
const BYTES = fc
  .array(
    fc.oneof(
      fc.uint8Array({ maxLength: 4 }).map((bytes) => [...bytes]),
      fc
        .tuple(fc.string({ unit: 'binary', maxLength: 2 }), fc.nat(2))
        .map(([text, cut]) => [...Buffer.from(text)].slice(0, -cut || undefined)),
    ),
  )
  .map((parts) => parts.flat());

/** Each line copies the file `in`, whose bytes the variable `e` has as escapes. */
const COPIES = [
  'cat in | tee t | cat',
  'cp in c; cat < c',
  'head -c 3 in; tail -c +4 in',
  '{ head -c 2; head -1; cat; } < in',
  'head -c 1 in > t; tail -c +2 in >> t; cat t',
  "sed '' in",
  'echo -ne "$e"',
  'printf %b "$e"',
  'redis-cli -x set k < in > /dev/null; redis-cli get k | head -c -1',
  'redis-cli --raw dump k | head -c -1 | redis-cli -x restore k2 0 > /dev/null; redis-cli get k2 | head -c -1',
  String.raw`echo "set q \"$e\"" | redis-cli > /dev/null; redis-cli get q | head -c -1`,
];

/** A variable or an argument cannot hold a null byte. The letter x keeps a final line feed in a substitution. */
const WORD_COPIES = [
  'printf %s "$v"',
  'w=$(cat in; echo x); printf %s "${w%x}"',
  'w=$(head -c 2 in; echo x); u=$(tail -c +3 in; echo x); [ "${w%x}${u%x}" = "$v" ] && cat in',
  `V=$v bash -c 'printf %s "$V"'`,
  'xargs -0 printf %s < in',
  'redis-cli set "k$v" "$v" > /dev/null; redis-cli get "k$v" | head -c -1',
  'redis-cli --scan | tail -c +2 | head -c -1',
];

function escapesOf(bytes: readonly number[]): string {
  return bytes.map((byte) => `\\x${byte.toString(16).padStart(2, '0')}`).join('');
}

/** Returns the lines that print an error or change the bytes. */
function findWrongCopies(bytes: readonly number[], copies: readonly string[]): readonly string[] {
  const lab = new Lab();
  const escapes = escapesOf(bytes);
  lab.type(`redis-server --daemonize yes; e='${escapes}'; v=$'${escapes}'; printf "$e" > in`);
  return copies.filter(
    (copy) =>
      lab.type(`{ ${copy}; } > out`, 0.1) !== '' ||
      new DiskFiles(lab.world, 0).readBytes('/home/lab/out') !== String.fromCharCode(...bytes),
  );
}

test('pipes, files and redis-cli keep any bytes @costly', async () => {
  await fc.assert(
    fc.property(BYTES, (bytes) => {
      expect(findWrongCopies(bytes, COPIES)).toEqual([]);
    }),
    { numRuns: 40 },
  );
});

test('variables, substitutions and arguments keep any bytes but the null byte', async () => {
  await fc.assert(
    fc.property(BYTES, (bytes) => {
      expect(findWrongCopies(bytes.filter(Boolean), WORD_COPIES)).toEqual([]);
    }),
    { numRuns: 40 },
  );
});

test.skipIf(!HAS_GNU_TOOLS)('the filters treat any bytes as the GNU tools do @costly', async () => {
  const filters = String.raw`wc -c; wc -l; cut -b2-5; sort; sort -r; uniq; tr -d '\200-\277'; tr -c 'a-z\n' .; tail -n1; head -c -2; paste -s -`;
  await fc.assert(
    fc.property(BYTES, (bytes) => {
      const lines = filters.split('; ').map((filter) => `${filter} < in | cat -A; echo`);
      const text = [`printf 'a${escapesOf(bytes)}' > in`, ...lines].join('\n');

      expect(new Lab().type(text)).toBe(runInBash(text));
    }),
    { numRuns: 30 },
  );
});

test('the terminal shows a replacement character for a byte that is not UTF-8', () => {
  expect(new Lab().type(String.raw`echo $'a\xff\xe4\xb8\xad'`)).toBe('a\uFFFD中\n');
});
