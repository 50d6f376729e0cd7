/**
 * The entry point of `import { startCluster } from 'slotscope'`. The package ships `slotscope.d.ts`
 * unchanged as its types.
 */
import { childTransport } from './childTransport.ts';
import { flagsOf, withOptionNames, type Mode } from './flagsOf.ts';
import { inProcessTransport } from './inProcessTransport.ts';
import type * as Api from './slotscope.d.ts';
import { TestWorld, SentinelTestWorld, SingleWorld } from './TestWorld.ts';

export const startCluster: typeof Api.startCluster = (options) =>
  start(TestWorld, 'cluster', options);

export const startSentinel: typeof Api.startSentinel = (options) =>
  start(SentinelTestWorld, 'sentinel', options);

export const startServer: typeof Api.startServer = (options) =>
  start(SingleWorld, 'standalone', options);

/**
 * Extra simulated time allowed for the deployment to converge at startup. Nodes have already run
 * for 30 s when their ports open, so this is needed only with unusual timeouts.
 */
const LATE_MS = 120_000;

async function start<W extends TestWorld>(
  Kind: new (...parts: ConstructorParameters<typeof TestWorld>) => W,
  mode: Mode,
  options: Api.WorldOptions = {},
): Promise<W> {
  const flags = flagsOf(mode, options);
  const transport = await (options.ownProcess === true ? childTransport : inProcessTransport)(
    flags,
  ).catch((thrown: Error) =>
    Promise.reject(new Error(`slotscope: ${withOptionNames(thrown.message)}`)),
  );
  let world: W | undefined;
  try {
    world = new Kind(transport, (await transport.order(['STATUS'])) as Api.Status);
    await world.settled({ withinMs: LATE_MS });
    return world;
  } catch (thrown) {
    await (world ?? transport).close();
    throw thrown;
  }
}
