/** Since Redis 5, redis-trib.rb only prints the `redis-cli --cluster` line that replaces it. */
import type { Invocation } from '../../../shell/system/Platform.ts';
import { step, type Task } from '../../../shell/Task.ts';
import { shellLine } from '../../../shell/text/lines.ts';

const SUBCOMMAND =
  /^(?:create|check|info|fix|reshard|rebalance|add-node|del-node|set-timeout|call|import)$/;
const TAKES_VALUE = /^--(?:replicas|master-id|from|to|slots|timeout|pipeline|weight|threshold)$/;

export function redisTrib({ argv: [, subcommand = '', ...args] }: Invocation): Task<number> {
  const isOption = (arg: string, at: number): boolean =>
    arg.startsWith('--') || TAKES_VALUE.test(args[at - 1] ?? '');
  const options = args.filter(isOption).map((arg) => arg.replace(/^--/, '--cluster-'));
  const operands = args.filter((arg, at) => !isOption(arg, at));
  const line = shellLine(['redis-cli', '--cluster', subcommand, ...operands, ...options]);
  return step((context) => {
    context.write(
      1,
      'WARNING: redis-trib.rb is not longer available!\nYou should use redis-cli instead.\n',
    );
    if (!SUBCOMMAND.test(subcommand)) return 1;
    context.write(1, `\nExample:\n${line}\n`);
    context.hint({ code: 'redisTrib', line });
    return 1;
  });
}
