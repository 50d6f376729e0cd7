/**
 * The name of a built-in tool that migrates specific slots. `redis-cli --cluster reshard` cannot do
 * that, because it always takes the lowest-numbered slots.
 */
export const MOVE_SLOTS = 'move-slots';

/**
 * Whether a console line starts a tool such as `redis-cli --cluster`, as a shell command would,
 * rather than being a command for a server.
 */
export function isOperatorLine(argv: readonly string[]): boolean {
  return argv[0] === MOVE_SLOTS || (argv[0] === 'redis-cli' && argv.includes('--cluster'));
}
