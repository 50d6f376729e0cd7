import { expect, test } from 'vitest';
import { SENTINEL_EVENTS } from '../../../../src/protocol/sentinel/events.table.ts';
import { EVENT_WORDS } from '../../../../src/i18n/sentinel/eventWords.table.ts';
import { printEvent, SUBSCRIBED } from '../../../../src/views/tabs/sentinels/printed.ts';

/**
 * Output captured from redis-cli 7.0.15 connected to a Sentinel: `redis-cli --no-raw PSUBSCRIBE
 * '*'`.
 */
const CAPTURED = `Reading messages... (press Ctrl-C to quit)
1) "psubscribe"
2) "*"
3) (integer) 1
1) "pmessage"
2) "*"
3) "+odown"
4) "master mymaster 127.0.0.1 33010 #quorum 1/1"
1) "pmessage"
2) "*"
3) "+new-epoch"
4) "1"`;

test('events read as redis-cli prints them', () => {
  const events = [
    { event: '+odown', text: 'master mymaster 127.0.0.1 33010 #quorum 1/1' },
    { event: '+new-epoch', text: '1' },
  ];
  const lines = events.map((facts) => {
    const { before, name, after } = printEvent({ facts });
    return `${before}${name}"${after}`;
  });
  expect([...SUBSCRIBED, ...lines].join('\n')).toBe(CAPTURED);
});

test('quotes and backslashes in a message are escaped', () => {
  const facts = { event: '+set', text: String.raw`notification-script "a\b"` };
  expect(printEvent({ facts }).after).toBe('\n4) "notification-script \\"a\\\\b\\""');
});

test('each event has an explanation', () => {
  for (const name of Object.keys(SENTINEL_EVENTS)) expect(EVENT_WORDS).toHaveProperty([name]);
});
