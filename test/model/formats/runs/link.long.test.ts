import { deflateRawSync } from 'node:zlib';
import { describe, expect, test } from 'vitest';
import { fnv1a } from '../../../../src/model/base/fnv.ts';
import { fromBase64Url, toBase64Url } from '../../../../src/model/base/base64.ts';
import {
  decodeLink,
  encodeLink,
  LINK_INFLATED_BYTES_MAX,
} from '../../../../src/model/formats/runs/link.ts';
import type { OpenedRun, SharedRun } from '../../../../src/model/formats/runs/packedRun.ts';
import { evenSlots } from '../../../../src/model/formats/setup/evenSlots.ts';
import { expandSetup } from '../../../../src/model/formats/setup/expandSetup.ts';
import type { RequestError } from '../../../../src/model/protocol/messages.ts';
import { ENGINE_VERSION } from '../../../../src/model/protocol/RunSetup.ts';
import { overSites } from '../../../../src/model/formats/setup/sites.ts';
import { DEFAULT_SETUP } from '../../../../src/model/formats/setup/defaultSetup.ts';
import { DEFAULT_RUN } from '../../../support/defaultRun.ts';
import { nodeCodec } from '../../../support/hostBench.ts';
import { FIFTY, sharedRun } from '../../../support/sharedRun.ts';

function linkOf(run: Partial<SharedRun> = {}): string {
  let link = '';
  encodeLink(sharedRun(run), nodeCodec, (given) => {
    if (given.ok) link = given.value;
  });
  return link;
}

function read(link: unknown): OpenedRun | RequestError {
  let read: OpenedRun | RequestError | null = null;
  const reader = { engineVersion: ENGINE_VERSION, refuseConfig: () => null };
  decodeLink(link, nodeCodec, reader, (run) => {
    read = run.ok ? run.value : run.error;
  });
  if (read === null) throw new Error('never answered');
  return read;
}

/** A link with arbitrary content and a valid checksum. */
function linkHolding(format: string, content: unknown): string {
  const json = JSON.stringify(content);
  const data = toBase64Url(new Uint8Array(deflateRawSync(json)));
  return `${format}.${fnv1a(json).toString(36)}.${data}`;
}

describe('base64url', () => {
  test('every length round-trips', () => {
    for (let length = 0; length < 70; length++) {
      const bytes = Uint8Array.from({ length }, (_, i) => (i * 151 + length) & 255);
      expect(fromBase64Url(toBase64Url(bytes))).toEqual(bytes);
    }
  });

  test('anything else is refused', () => {
    expect(fromBase64Url('ab+c')).toBeNull();
    expect(fromBase64Url('abcde')).toBeNull();
  });
});

describe('links', () => {
  test('fifty actions fit into 2,000 characters that any address bar takes', () => {
    const run = sharedRun({ inputs: FIFTY, atUs: 60_000_000 });
    const link = linkOf(run);

    expect(link).toMatch(/^[\w.-]+$/);
    expect(link.length).toBeLessThan(2_000);
    expect(read(link)).toEqual({ run, dropped: [] });
  });

  test('the default cluster with a kill fits into 400 characters', () => {
    const kill = { atUs: 7_654_321, input: { type: 'node.kill', node: 0 } } as const;
    const masters = [[1, 5462] as const, [2, 5461] as const, [3, 5461] as const];
    const outcome = { masters, acked: 1_234_567, lost: 12_345 };

    expect(linkOf({ inputs: [kill], atUs: 98_765_432, outcome }).length).toBeLessThan(400);
  });

  test('1000 settled nodes over three sites fit into 700 characters', () => {
    const topology = { ...DEFAULT_SETUP.topology, masters: 500 };
    const plain = expandSetup({ ...DEFAULT_SETUP, topology, settled: true });
    const setup = overSites(plain, 3, 500);
    const masters = evenSlots(500).map(
      ([first, last], shard) => [shard === 7 ? 507 : shard, last - first + 1] as const,
    );
    const run = sharedRun({ setup, inputs: [], outcome: { masters, acked: 9, lost: 0 } });

    expect(linkOf(run).length).toBeLessThan(700);
    expect(read(linkOf(run))).toEqual({ run, dropped: [] });
  });

  test('offsets of members survive', () => {
    const processes = DEFAULT_RUN.processes.map((one, node) =>
      node === 0 ? { ...one, files: { nodesConf: { epoch: 1, offset: 2 ** 40 } } } : one,
    );
    const run = sharedRun({ setup: { ...DEFAULT_RUN, processes, settled: true } });

    expect(read(linkOf(run))).toEqual({ run, dropped: [] });
  });

  test('a link without a start mode starts cold, and one with an invalid mode is rejected', () => {
    const holding = (s: object) =>
      read(linkHolding('s2', { v: 3, s, i: [], t: 0, h: '', f: [0, 0] }));

    expect(holding({})).toHaveProperty('run.setup.seed');
    expect(holding({})).not.toHaveProperty('run.setup.settled');
    expect(holding({ settled: 'yes' })).toMatchObject({ params: { name: 'settled' } });
  });

  test('bytes of any value survive', () => {
    const argv = [
      'SET',
      Array.from({ length: 256 }, (_, byte) => String.fromCharCode(byte)).join(''),
    ];
    const input = { type: 'console.command', console: 0, node: 0, argv, follow: false } as const;

    expect(read(linkOf({ inputs: [{ atUs: 1, input }] }))).toMatchObject({
      run: { inputs: [{ input: { argv } }] },
    });
  });

  test('every link with one character changed is refused', () => {
    const link = linkOf();
    for (let i = 0; i < link.length; i++) {
      const other = link[i] === 'x' ? 'y' : 'x';
      const changed = read(`${link.slice(0, i)}${other}${link.slice(i + 1)}`);
      expect('code' in changed || link === linkOf(changed.run)).toBe(true);
    }
    for (const broken of ['', 's1', 's1..', 'v1.fake', link.slice(0, -5), 7, null])
      expect(read(broken)).toMatchObject({ code: 'linkDamaged' });
  });

  test('trailing characters added by a sentence or a mail client are ignored', () => {
    const link = linkOf();
    for (const rest of [
      '.',
      ')',
      '%20',
      '?utm_source=letter&utm_id=7',
      '&fbclid=x',
      '>',
      '."',
      '…',
    ])
      expect(read(link + rest)).toEqual({ run: sharedRun(), dropped: [] });
  });

  test('a later format and a later engine version are named', () => {
    expect(read('s3.what.ever')).toMatchObject({
      code: 'laterVersion',
      params: { what: 'format', given: 3 },
    });
    expect(read(linkOf({ engineVersion: 999 }))).toMatchObject({
      code: 'laterVersion',
      params: { what: 'engine', given: 999 },
    });
  });

  test('a decompression bomb and an oversized link are rejected', () => {
    const bomb = linkHolding('s2', 'a'.repeat(LINK_INFLATED_BYTES_MAX));
    expect(bomb.length).toBeLessThan(64_000);
    expect(read(bomb)).toMatchObject({
      code: 'linkTooLarge',
      text: expect.stringContaining('16 MiB'),
    });
    expect(read('x'.repeat(70_000))).toMatchObject({ code: 'linkTooLong' });
  });

  test('a short link opens although it holds megabytes, and a larger run gets no link', () => {
    const command = { type: 'console.command', console: 0, node: 0, follow: false } as const;
    const input = { ...command, argv: ['SET', 'key', 'x'.repeat(50_000)] };
    const inputsOf = (length: number) => Array.from({ length }, () => ({ atUs: 1, input }));
    const errors: RequestError[] = [];

    encodeLink(sharedRun({ inputs: inputsOf(400) }), nodeCodec, (given) => {
      if (!given.ok) errors.push(given.error);
    });

    expect(errors).toMatchObject([{ code: 'linkTooLong' }]);
    expect(read(linkOf({ inputs: inputsOf(94) }))).toHaveProperty('run.inputs.length', 94);
  });

  test("a link's content is validated like any other request", () => {
    const kill = { atUs: 1, input: { type: 'node.kill', node: 77 } } as const;
    expect(read(linkOf({ inputs: [kill] }))).toMatchObject({
      code: 'badNumber',
      params: { name: 'node' },
    });
    for (const content of [null, 7, {}, { v: 1, s: [], i: [], t: 0, h: '', f: [0, 0] }])
      expect(read(linkHolding('s2', content))).toHaveProperty('code');
    const proto = '{"v":1,"s":{"__proto__":{"seed":7},"seed":8},"i":[],"t":0,"h":"","f":[0,0]}';
    expect(read(linkHolding('s2', JSON.parse(proto)))).toMatchObject({
      run: { setup: { ...DEFAULT_RUN, seed: 8 } },
    });
  });
});
