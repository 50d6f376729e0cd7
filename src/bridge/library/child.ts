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

let transport: Transport | undefined;

async function fulfil(request: ChildRequest): Promise<unknown> {
  if ('order' in request) return transport?.order(request.order);
  if ('close' in request) return (await transport?.close())?.();
  transport = await inProcessTransport(request.open);
  return { controlPort: transport.controlPort, pageUrl: transport.pageUrl };
}

function answer(outcome: Outcome): void {
  if (process.connected) process.send?.(outcome);
}

process.on('message', ({ id, request }: { id: number; request: ChildRequest }) => {
  fulfil(request).then(
    (value) => answer({ id, value }),
    ({ message }: Error) => answer({ id, error: message }),
  );
});
process.on('disconnect', () => process.exit(0));
