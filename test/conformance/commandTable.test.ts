/**
 * Compares the whole command table with a real server's. `differ.slow.test.ts` checks that each command
 * is also run against the real server or tested elsewhere.
 */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { withoutHelpProse } from '../support/helpProse.ts';
import { ELSEWHERE } from './elsewhere.ts';
import { RealServer, type RealClient } from './RealServer.ts';
import { plainReply, readNode, type ReplyNode } from './replies.ts';
import { SimulatedServer } from './SimulatedServer.ts';

let real: RealServer;
let client: RealClient;
let simulated: SimulatedServer;
let names: string[];
beforeAll(async () => {
  real = await RealServer.start();
  client = await real.open();
  simulated = new SimulatedServer(1);
  names = plainReply((await both('COMMAND', 'LIST'))[0]) as string[];
});
afterAll(() => real.stop());

/** Runs a command on both servers and returns the replies with their descriptions masked. */
async function both(...argv: string[]): Promise<[real: string, simulated: string]> {
  const wanted = (await client.send([argv])).join();
  return [withoutHelpProse(wanted), withoutHelpProse(simulated.run(argv))];
}

/**
 * Sorts commands and subcommands, which Redis lists in hash table order, and leaves the rest of the
 * reply unchanged.
 */
function canonical(bytes: string, isByName: boolean): string[] {
  const top = readNode(bytes, 0)?.items ?? [];
  const text = (node: ReplyNode): string => {
    if (node.items === null) return `${node.mark}${node.text}`;
    const parts = node.items.map(text);
    const [isInfo, isDocs] = [/^\*\[\$[\w-]+\|/, /^\$[\w-]+\|[\w-]+$/].map((form) =>
      form.test(parts[0] ?? ''),
    );
    return `${node.mark}[${(isInfo || isDocs ? sorted(parts, isDocs === true) : parts).join(' ')}]`;
  };
  return sorted(top.map(text), isByName);
}

function sorted(parts: readonly string[], arePairs: boolean): string[] {
  const whole = arePairs
    ? parts.flatMap((part, at) => (at % 2 === 0 ? `${part} ${parts[at + 1]}` : []))
    : parts;
  return whole.toSorted();
}

describe.each(['2', '3'])('in RESP%s', (protocol) => {
  beforeAll(() => both('HELLO', protocol));

  test('COMMAND COUNT', async () => {
    expect(await both('COMMAND', 'COUNT')).toEqual([':240\r\n', ':240\r\n']);
  });

  test.each(['COMMAND', 'COMMAND LIST', 'COMMAND INFO', 'COMMAND DOCS'])('%s', async (line) => {
    const replies = await both(...line.split(' '));
    const [wanted = [], found] = replies.map((bytes) => canonical(bytes, line.endsWith('DOCS')));

    expect(found).toEqual(wanted);
    expect(wanted.length).toBeGreaterThanOrEqual(240);
    expect(replies[1]).toHaveLength(replies[0].length);
  });

  test.each(['INFO', 'DOCS'])(
    'COMMAND %s of each command and subcommand by its name',
    async (sub) => {
      const replies = await both('COMMAND', sub, ...names);
      const [wanted, found] = replies.map((bytes) => canonical(bytes, sub === 'DOCS'));

      expect(found).toEqual(wanted);
    },
  );

  test('each HELP', async () => {
    for (const name of names.filter((one) => one.endsWith('|help'))) {
      const [wanted, found] = await both(...name.split('|'));
      // Without cluster mode, both servers reject CLUSTER.
      expect(found, `${name}`).toBe(wanted);
    }
  });
});

test('each category of ACL has the same commands', async () => {
  const categories = plainReply((await both('ACL', 'CAT'))[0]) as string[];
  for (const category of categories) {
    for (const asked of [
      ['ACL', 'CAT'],
      ['COMMAND', 'LIST', 'FILTERBY', 'ACLCAT'],
    ]) {
      const [wanted, found] = (await both(...asked, category)).map((bytes) =>
        canonical(bytes, false),
      );
      expect(found, `${asked.join(' ')} ${category}`).toEqual(wanted);
    }
  }
});

test('every name listed as tested elsewhere is a command', () => {
  expect(Object.keys(ELSEWHERE).filter((name) => !names.includes(name))).toEqual([]);
});
