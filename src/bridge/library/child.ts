/**
 * Entry point of a simulation that runs in a child process. It handles requests from the parent,
 * and exits when the parent does.
 */
import type { Transport } from './Transport.ts';
import { inProcessTransport } from './inProcessTransport.ts';

export type ChildRequest =
  | { readonly open: readonly string[] }
  | { readonly order: readonly string[] }
  | { readonly close: true };

export type Outcome = { readonly id: number } & (
  | { readonly value: unknown }
  | { readonly error: string }
);

let door: Transport | undefined;

async function fulfil(wish: ChildRequest): Promise<unknown> {
  if ('order' in wish) return door?.order(wish.order);
  if ('close' in wish) return (await door?.close())?.();
  door = await inProcessTransport(wish.open);
  return { controlPort: door.controlPort, pageUrl: door.pageUrl };
}

function answer(outcome: Outcome): void {
  if (process.connected) process.send?.(outcome);
}

process.on('message', ({ id, wish }: { id: number; wish: ChildRequest }) => {
  fulfil(wish).then(
    (value) => answer({ id, value }),
    ({ message }: Error) => answer({ id, error: message }),
  );
});
process.on('disconnect', () => process.exit(0));
