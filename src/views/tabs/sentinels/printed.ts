/**
 * Events as `redis-cli PSUBSCRIBE '*'` prints them to a terminal.
 *
 * Source: redis 7.0.15, redis-cli.c, cliFormatReplyTTY.
 */
import type { TraceEvent } from '../../../protocol/Trace.ts';

/** The lines that redis-cli prints when the subscription starts. */
export const SUBSCRIBED = [
  'Reading messages... (press Ctrl-C to quit)',
  '1) "psubscribe"',
  '2) "*"',
  '3) (integer) 1',
];

/**
 * One printed message, split so that the event name can be styled. The output is `before`, the
 * name, a closing quote, then `after`.
 */
export interface PrintedEvent {
  readonly name: string;
  readonly before: string;
  readonly after: string;
}

export function printEvent({ facts }: Pick<TraceEvent, 'facts'>): PrintedEvent {
  const text = String(facts['text']).replaceAll(/["\\]/g, String.raw`\$&`);
  return {
    name: String(facts['event']),
    before: '1) "pmessage"\n2) "*"\n3) "',
    after: `\n4) "${text}"`,
  };
}
