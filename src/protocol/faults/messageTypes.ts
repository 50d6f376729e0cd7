/** The types of message between nodes. Links store these names, so they must never change. */
export const MESSAGE_TYPES = [
  'ping',
  'pong',
  'meet',
  'fail',
  'vote-request',
  'vote',
  'update',
  'mfstart',
  'publish',
  'down-query',
  'down-reply',
  'hello',
  'replicaof',
  'handshake',
  'psync',
  'psync-reply',
  'rdb',
  'command',
  'reply',
] as const;
export type NodeMessageType = (typeof MESSAGE_TYPES)[number];

/** How long a message fault waits for its message before it expires. */
export const MESSAGE_WAIT_US = 60_000_000;
