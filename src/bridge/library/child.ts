/**
 * Entry point of a world that runs in a child process. It handles requests from the parent, and
 * exits when the parent does.
 */
import type { Door } from './Door.ts';
import { guestDoor } from './guestDoor.ts';

export type Wish =
  | { readonly open: readonly string[] }
  | { readonly order: readonly string[] }
  | { readonly close: true };

export type Outcome = { readonly id: number } & (
  | { readonly value: unknown }
  | { readonly error: string }
);

let door: Door | undefined;

async function fulfil(wish: Wish): Promise<unknown> {
  if ('order' in wish) return door?.order(wish.order);
  if ('close' in wish) return (await door?.close())?.();
  door = await guestDoor(wish.open);
  return { controlPort: door.controlPort, pageUrl: door.pageUrl };
}

function answer(outcome: Outcome): void {
  if (process.connected) process.send?.(outcome);
}

process.on('message', ({ id, wish }: { id: number; wish: Wish }) => {
  fulfil(wish).then(
    (value) => answer({ id, value }),
    ({ message }: Error) => answer({ id, error: message }),
  );
});
process.on('disconnect', () => process.exit(0));
