/** From the words of a control command to its reply; whatever they are, there is one. */
import { whenThere, type Awaitable } from '../../base/whenThere.ts';
import type { RespReply } from '../../engine/RespReader.ts';
import { LoopStopped } from '../Loop.ts';
import { bytesOf, textOf } from './bytes.ts';
import { Refusal, type ControlContext } from './ControlContext.ts';
import { runFault } from './faultCommands.ts';
import type { Order } from './Order.ts';
import { ORDERS } from './orders.ts';

/** The memory of a connection. */
export interface ControlSession {
  resp: 2 | 3;
  isAllowed: boolean;
  isEnding: boolean;
  /** A token is in force. */
  readonly hasToken: boolean;
  readonly login: (token: string) => boolean;
}

type Small = (session: ControlSession, words: readonly string[]) => RespReply;

/** Commands that redis-cli and client libraries send by themselves, and the rest that is not about the world. */
const SMALL: Readonly<Record<string, Small>> = {
  PING: (_session, [text]) => text ?? { simple: 'PONG' },
  HELP: () => helpLines(),
  // redis-cli answers HELP itself.
  COMMANDS: () => helpLines(),
  QUIT: (session) => {
    session.isEnding = true;
    return { simple: 'OK' };
  },
  AUTH: (session, words) => login(session, words.at(-1)) ?? { simple: 'OK' },
  HELLO: hello,
  CLIENT: () => ({ simple: 'OK' }),
  COMMAND: () => [],
};

/** @returns null = it may do everything */
function login(session: ControlSession, token = ''): RespReply {
  // redis-cli sends the password of its environment unasked: who may do everything already loses nothing by it.
  if (!session.hasToken && session.isAllowed) return null;
  session.isAllowed = session.login(token);
  return session.isAllowed ? null : { error: 'WRONGPASS invalid token' };
}

/** `HELLO [2|3 [AUTH user token] [SETNAME name]]`, which client libraries begin with. */
function hello(session: ControlSession, [version, ...words]: readonly string[]): RespReply {
  const resp = version ?? String(session.resp);
  if (resp !== '2' && resp !== '3') return { error: 'NOPROTO unsupported protocol version' };
  const auth = words.findIndex((word) => word.toUpperCase() === 'AUTH');
  const refusal = auth < 0 ? null : login(session, words[auth + 2]);
  if (refusal !== null) return refusal;
  if (!session.isAllowed) return { error: NOAUTH };
  session.resp = resp === '3' ? 3 : 2;
  return { map: ['server', 'slotscope-control', 'proto', session.resp] };
}

const NOAUTH = 'NOAUTH show the token first: redis-cli -a TOKEN, or AUTH TOKEN';

const JSON_FORM = 'JSON word ... - any of these words, answered by one JSON text';

/** Words that need no token. */
const OPEN: ReadonlySet<string> = new Set(['PING', 'QUIT', 'AUTH', 'HELLO']);

export function answerOrder(
  context: ControlContext,
  session: ControlSession,
  argv: readonly string[],
): Awaitable<RespReply> {
  const [word = '', ...words] = argv;
  const name = word.toUpperCase();
  if (!session.isAllowed && !OPEN.has(name)) return { error: NOAUTH };
  if (Object.hasOwn(SMALL, name)) return SMALL[name]?.(session, words) ?? null;
  try {
    const reply =
      name === 'JSON'
        ? whenThere(orderData(context, words), (data) => bytesOf(JSON.stringify(data)))
        : orderOf(argv).run(context, words);
    return reply instanceof Promise ? reply.catch(refused) : reply;
  } catch (thrown) {
    return refused(thrown);
  }
}

/** Carries out an order, and answers with plain data, at once or by a promise. Throws a `Refusal`. */
export function orderData(context: ControlContext, argv: readonly string[]): unknown {
  if (argv.length === 0) throw new Refusal(`usage: ${JSON_FORM}`);
  const { run, data } = orderOf(argv);
  const words = argv.slice(1);
  return data === undefined ? whenThere(run(context, words), plainly) : data(context, words);
}

function plainly(reply: RespReply): unknown {
  if (typeof reply === 'string') return textOf(reply);
  if (typeof reply !== 'object' || reply === null) return reply;
  if ('simple' in reply) return textOf(reply.simple);
  return 'text' in reply ? textOf(reply.text) : reply;
}

function orderOf([word = '', ...words]: readonly string[]): Pick<Order, 'run' | 'data'> {
  const name = word.toUpperCase();
  const order = Object.hasOwn(ORDERS, name) ? ORDERS[name] : undefined;
  // Faults have more synonyms than the table of commands lists.
  if (order === undefined)
    return { run: (context) => runFault(context, [word, ...words], unknown(word)) };
  const [fewest, most] = order.words;
  if (words.length >= fewest && words.length <= most) return order;
  throw new Refusal(`usage: ${`${name} ${order.syntax}`.trim()}`);
}

function refused(thrown: unknown): RespReply {
  if (thrown instanceof Refusal || thrown instanceof LoopStopped)
    return { error: `ERR ${oneLine(thrown.message)}` };
  throw thrown;
}

function unknown(word: string): string {
  const known = Object.keys(ORDERS).join(', ');
  return `there is no command '${word.slice(0, 64)}'; there are ${known}, JSON, COMMANDS, PING`;
}

function oneLine(text: string): string {
  return text.replace(/[\r\n]/g, ' ');
}

function helpLines(): RespReply {
  const lines = [...Object.values(ORDERS).flatMap(({ forms }) => forms), JSON_FORM];
  return lines.map((line) => ({ simple: line }));
}
