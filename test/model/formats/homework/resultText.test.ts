import { deflateRawSync } from 'node:zlib';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { csvOf } from '../../../../src/model/base/csv.ts';
import { decodeText } from '../../../../src/model/formats/decodeText.ts';
import { findResults } from '../../../../src/model/formats/homework/findResults.ts';
import { readResult, writeResult } from '../../../../src/model/formats/homework/resultText.ts';
import { seal } from '../../../../src/model/formats/homework/sealed.ts';
import { ENGINE_VERSION } from '../../../../src/model/protocol/RunSetup.ts';
import { resultOf } from '../../../support/homework.ts';

/** A result of format 1. Every later release must read it, so this text must never change. */
const VERSION_1 =
  'Slotscope result of Zoë 王 SLOTSCOPE-RESULT-1-BEGIN 65985a1fdZ2FfSgMxEMavUuY5lWzZ1bNu8eQFfij 4ofYjZ2sQ2bJkuSbZ2UlJxAEbyHYW3gW6TVk0lIq 1Z2eQzMzHZ1L4vHaBdaot36IN2FkTBwMo1goB79Z 1XZ227Z09AoOAWN1cVJVrNFbXcQ6imMym45Jzzhn IEPTSrtFGEB1EHQ3p9rtdb9j7fv8ABviMXumAAcQ DRFmj26CnNdE1Z1bjCvjJtiOhhkRhsna9psDvJQJ yLlLMx74JCPqojLIjRgIEyUqZ1D3JkNVaJvkYG0Y YsZ0EBqnwzUxZ06bxldOKoLqU0vmTJjmDMlPEl4Y IrKvwqtbGAMt3EEVapMRZ0YV4YOscdVPh0wi0Gk9 F0WPJy8jd2cKY9gHagbdPGQyQy3gYQM84P0edOTv 0Z1SJ7Sgqyhqunrsnqc1elYDjmLlba0gjz9AA SLOTSCOPE-RESULT-END';
const CONTENT = {
  engineVersion: 1,
  name: 'Zoë 王',
  seedName: 'Zoë 王',
  copiedAtS: 1798560000,
  assignment: { title: '第 3 周', exercises: ['takeover', 'stop-the-cluster'] },
  works: [
    {
      exercise: 'takeover',
      content: '1abc',
      seed: 42,
      claimsSolved: true,
      answers: { '0': { option: 2, choices: {} } },
      choices: { '0': 0, '6': [{ type: 'node.kill', node: 1 }] },
    },
    {
      exercise: 'stop-the-cluster',
      content: '2def',
      seed: 1274836067,
      claimsSolved: true,
      solution: {
        inputs: [{ atUs: 9000000, input: { type: 'node.kill', node: 0 } }],
        checkedAtUs: 9500000,
        engine11Rules: true,
      },
      checks: 2,
      hints: 1,
    },
  ],
};

async function readAll(text: string): Promise<readonly unknown[]> {
  const read = await Promise.all(findResults(text).map(readResult));
  return read.map((one) => (one.ok ? one.value : one.error));
}

const wrap = (text: string, width: number, end = '\r\n'): string =>
  text.replaceAll(new RegExp(`.{${width}}(?=.)`, 'gu'), `$&${end}`);
const asBase64 = (text: string): string =>
  `Content-Transfer-Encoding: base64\r\nX-Mailer: 7\r\n\r\n${wrap(Buffer.from(text).toString('base64'), 76)}\r\n\r\n`;
const asHtml = (text: string): string =>
  `<div dir="ltr">${text
    .replaceAll('&', '&amp;')
    .replaceAll('>', '&gt;')
    .replaceAll(' ', '&nbsp;')
    .replaceAll(/[^\0-~]/gu, (char) => `&#${char.codePointAt(0)};`)
    .replaceAll('\n', '<br\nclass="x"><wbr>')}<o:p></o:p></div>`;
const asQuotedPrintable = (text: string): string =>
  wrap(encodeURIComponent(text).replaceAll('%', '='), 75, '=\r\n');

/** These changes happen to the text of a message, in any order. */
const EDITS: Readonly<Record<string, (text: string) => string>> = {
  'wrapped at 72 columns': (text) => wrap(text, 72),
  'wrapped inside the marks': (text) => wrap(text, 7),
  quoted: (text) => text.replaceAll(/^/gm, '> '),
  'with smart punctuation': (text) => `“${text.replaceAll('-', '–')}”`,
  'with zero-width characters': (text) => wrap(text, 11, '\u200b\u00ad'),
  'in full width': (text) =>
    text.replaceAll(/[!-~]/g, (char) => String.fromCharCode(char.charCodeAt(0) + 0xfee0)),
  'in a letter': (text) => `Dear Dr. Li,\n\n${text}\n\nSent from my phone`,
};
/** One of these encodings wraps the edited text. */
const ENCODINGS: Readonly<Record<string, (text: string) => string>> = {
  'as it is': (text) => text,
  'in HTML': asHtml,
  'in quoted-printable': asQuotedPrintable,
  'in quoted-printable HTML': (text) => asQuotedPrintable(asHtml(text)),
  'in a base64 part': asBase64,
  'in a forwarded base64 part': (text) => asBase64(asBase64(asHtml(text))),
  'in a CSV cell': (text) => csvOf([['2026-12-29', text, 7]]),
  'in a TSV cell': (text) => `17\t"${text}"\tlate\r\n`,
  'in JSON': (text) => JSON.stringify({ text }),
  'in UTF-16': (text) => decodeText(Buffer.from(`\ufeff${text}`, 'utf16le')),
};

describe('a result of format 1', () => {
  test.each(Object.entries({ ...EDITS, ...ENCODINGS }))('is read %s', async (_, change) => {
    expect(await readAll(change(VERSION_1))).toEqual([CONTENT]);
  });

  test('survives any edits inside any encoding', async () => {
    const edits = fc.shuffledSubarray(Object.values(EDITS), { maxLength: 4 });
    const property = fc.property(
      edits,
      fc.constantFrom(...Object.values(ENCODINGS)),
      async (all, encode) => {
        const text = encode(all.reduce((edited, edit) => edit(edited), VERSION_1));
        expect(await readAll(text)).toEqual([CONTENT]);
      },
    );
    await fc.assert(property, { seed: 1, numRuns: 200 });
  });

  test('is found once in an email that repeats it as HTML', async () => {
    const parts = [asBase64(VERSION_1), asQuotedPrintable(asHtml(VERSION_1))];
    const email = `Content-Type: multipart/alternative\r\n\r\n${parts.join('--b1\r\n')}`;

    expect(await readAll(email)).toEqual([CONTENT]);
    expect(findResults(email)[0]?.label).toBe('Zoë 王');
  });
});

test.each(['<b', 'a=3D &amp', '=1+1', 'C:\\new', 'ليلى'])(
  'the name %s is kept exactly',
  async (name) => {
    const text = `${await writeResult(resultOf(name))}\n> `;

    expect(await readAll(text)).toEqual([resultOf(name)]);
  },
);

const marked = (data: string): string => `SLOTSCOPE-RESULT-1-BEGIN ${data} SLOTSCOPE-RESULT-END`;
const packed = (json: unknown): string => marked(seal(deflateRawSync(JSON.stringify(json))));
const withWork = (work: object): string =>
  packed({ ...CONTENT, works: [{ ...CONTENT.works[1], ...work }] });

test.each([
  ['a changed letter', VERSION_1.replace(/(?<=BEGIN .{20})./, '0'), 'checksum'],
  ['a missing line', VERSION_1.replace(/(?<=BEGIN .{41}).{41}/, ''), 'checksum'],
  ['no end', VERSION_1.slice(0, 200), 'truncated'],
  ['no beginning', VERSION_1.slice(200), 'truncated'],
  ['a newer format', VERSION_1.replace('-1-', '-3-'), 'newer'],
  ['a newer engine', packed({ engineVersion: ENGINE_VERSION + 1 }), 'newer'],
  ['too much data', marked('a'.repeat(64_001)), 'tooLarge'],
  ['a decompression bomb', packed({ ...CONTENT, more: ' '.repeat(2 ** 21) }), 'malformed'],
  ['no object', packed(null), 'malformed'],
  ['an invisible name', packed({ ...CONTENT, name: '\u200b ' }), 'malformed'],
  [
    'an invalid input',
    withWork({ solution: { inputs: [{ atUs: 1 }], checkedAtUs: 1 } }),
    'malformed',
  ],
  ['an invalid design', withWork({ solution: { options: ['length'] } }), 'malformed'],
])('a result with %s is rejected, and its neighbours are read', async (_, text, reason) => {
  expect(await readAll([VERSION_1, text, VERSION_1].join('\n'))).toEqual([
    CONTENT,
    reason,
    CONTENT,
  ]);
});
