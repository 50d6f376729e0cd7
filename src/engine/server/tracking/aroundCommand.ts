/**
 * What tracking does before and after each command of a client.
 *
 * Source: redis 7.0.15, server.c, processCommand, afterCommand; networking.c, resetClient.
 */
import type { World } from '../../kernel/World.ts';
import { postponedCommand, type Client } from '../Client.ts';
import type { ServerState } from '../ServerState.ts';
import { trackingLimitUsedSlots } from './invalidate.ts';
import { trackingHandlePendingKeyInvalidations } from './trackingMessage.ts';
import { NOBODY, type TrackingSlice } from './TrackingState.ts';

export function beforeTrackedCommand(
  world: World,
  server: ServerState,
  tracking: TrackingSlice,
  client: Client,
): void {
  tracking.current = client.id;
  trackingLimitUsedSlots(world, server);
}

/** CLIENT CACHING holds through other subcommands of CLIENT, a transaction and a pause. */
export function afterTrackedCommand(
  server: ServerState,
  tracking: TrackingSlice,
  client: Client,
): void {
  trackingHandlePendingKeyInvalidations(server, tracking);
  tracking.current = NOBODY;
  const tracker = tracking.trackers.get(client.id);
  if (tracker === undefined || client.multi !== null || postponedCommand(client) !== null) return;
  if (!client.lastCommand.startsWith('client|')) tracker.hasCaching = false;
}
