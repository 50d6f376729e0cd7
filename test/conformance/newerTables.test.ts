/** Compares the directives and ACL categories of each newer server with those of the real one. */
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { RealServer, type RealClient } from './RealServer.ts';
import { plainReply } from './replies.ts';
import { isServerMissing, NEWER_SERVERS } from '../../tools/realServers/serverPrograms.ts';
import { SimulatedServer } from './SimulatedServer.ts';

/** Directives that the test sets differently on the two servers. */
const OF_THE_TEST = /^(port|dir|bind|protected-mode)$/;
/** The commands of Redis's vector set module, which is not simulated. */
const OF_MODULE = /^v[a-z]+$/i;

for (const server of NEWER_SERVERS)
  describe.skipIf(isServerMissing(server))(`the tables of ${server}`, () => {
    let real: RealServer;
    let client: RealClient;
    let simulated: SimulatedServer;
    beforeAll(async () => {
      real = await RealServer.start({}, [], server);
      client = await real.open();
      simulated = new SimulatedServer(1, {}, server);
    });
    afterAll(() => real.stop());

    /** The simulated and the real reply to a command that returns a list of strings. */
    async function both(...argv: string[]): Promise<readonly string[][]> {
      const replies = [simulated.run(argv), (await client.send([argv])).join()];
      return replies.map((reply) => plainReply(reply) as string[]);
    }

    test('CONFIG GET * lists the same directives with the same defaults', async () => {
      const [own, wanted] = (await both('CONFIG', 'GET', '*')).map((pairs) =>
        pairs
          .flatMap((name, at) =>
            at % 2 === 0 && !OF_THE_TEST.test(name) ? [`${name} ${pairs[at + 1]}`] : [],
          )
          .toSorted(),
      );

      expect(own).toEqual(wanted);
    });

    test('every ACL category has the same commands', async () => {
      const [own, categories = []] = await both('ACL', 'CAT');

      expect(own).toEqual(categories);
      for (const category of categories) {
        const [members, wanted] = (await both('ACL', 'CAT', category)).map((names) =>
          names.filter((name) => !OF_MODULE.test(name)).toSorted(),
        );
        expect([category, members]).toEqual([category, wanted]);
      }
    });
  });
