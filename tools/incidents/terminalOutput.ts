/** The output of redis-cli and the tail of a log, as an operator's terminal shows them. */
import type { Reply } from '../../src/node/bridge/library/slotscope.d.ts';
import { formatTime } from '../../src/simulator/shell/text/formatTime.ts';
import { addressOf, isError, type SceneAddress, type Scene } from './Scene.ts';

const LOG_LINES = 30;
const LOG_START_MS = Date.UTC(2026, 2, 2, 9);

/** The library's log has simulated seconds, where a log file has the process, its role and the date. */
export async function readLog(scene: Scene, port: number): Promise<string> {
  const { role = 'master', state } = (await scene.nodes()).find((one) => one.port === port) ?? {};
  if (state === 'off') return '';
  const mark = { sentinel: 'X', replica: 'S', master: 'M', unknown: 'M' }[role];
  const log = await scene.world.log(port, LOG_LINES);
  return log.trimEnd().replaceAll(/^\S+/gm, (seconds) => {
    const time = formatTime('%d %b %Y %T.%3N', LOG_START_MS + Math.round(Number(seconds) * 1_000));
    return `${port}:${mark} ${time}`;
  });
}

/** The command line and its output. The operator interrupts a command that gets no reply. */
export async function runCommand(
  scene: Scene,
  { host = '127.0.0.1', port }: SceneAddress,
  argv: readonly string[],
): Promise<string> {
  const node = (await scene.nodes()).find((one) => one.port === port);
  // The operator's machine has no route to any other address.
  const state = /^(?:127\.0\.0\.1|localhost)$/.test(host) ? (node?.state ?? 'dead') : 'off';
  const failure = `Could not connect to Redis at ${addressOf({ host, port })}:`;
  const outputs = {
    dead: `${failure} Connection refused`,
    off: `${failure} No route to host`,
    paused: '^C',
  };
  const output = state === 'up' ? await replyOf(scene, port, argv) : outputs[state];
  return `$ redis-cli -h ${host} -p ${port} ${argv.join(' ')}\n${output}`;
}

/** With an even seed, the operator has set REDISCLI_AUTH, so that every call logs in. */
async function replyOf(scene: Scene, port: number, argv: readonly string[]): Promise<string> {
  const { password, seed } = scene.setup;
  const refusal = '(error) NOAUTH Authentication required.';
  if (password !== undefined && argv[0] === 'PING' && seed % 2 === 1) return refusal;
  const reply = await scene.ask(port, ...argv.filter((word) => word !== '--askpass'));
  return isError(reply) && reply.error.includes('NOAUTH')
    ? `AUTH failed: WRONGPASS invalid username-password pair or user is disabled.\n${refusal}`
    : formatReply(reply);
}

function formatReply(reply: Reply, isNested = false): string {
  if (isError(reply)) return `(error) ${reply.error.replace(/^.*? failed on \d+: /, '')}`;
  if (!Array.isArray(reply))
    return isNested ? `"${reply}"` : String(reply).replaceAll('\r', '').trimEnd();
  if (reply.length === 0) return '(empty array)';
  const width = String(reply.length).length;
  const indent = `\n${' '.repeat(width + 2)}`;
  return reply
    .map(
      (one, at) =>
        `${String(at + 1).padStart(width)}) ${formatReply(one, true).replaceAll('\n', indent)}`,
    )
    .join('\n');
}
