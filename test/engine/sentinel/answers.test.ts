import { expect, test } from 'vitest';
import { directiveRefusal } from '../../../src/engine/sentinel/directiveRefusal.ts';
import { encodeReply } from '../../../src/engine/server/encodeReply.ts';
import { Servers } from '../../support/replicationPair.ts';

const MASTER = 0;
const SENTINEL = 1;

function monitored(): Servers {
  return new Servers({ count: 2, sentinel: { 'sentinel monitor mymaster': '10.0.0.1 22001 1' } });
}

test('a dead master owes two answers: commands whose answer nobody wants end with the connection', () => {
  const pair = monitored();
  pair.run(3_000);
  pair.kill(MASTER);
  pair.run(5_000);

  // The count includes the PING and PUBLISH of the latest attempt, but not the commands that name
  // the two connections.
  expect(pair.server(SENTINEL).sentinel?.masters[0]?.link.pendingCommands).toBe(2);
});

test('INFO is a plain string in RESP3, too', () => {
  expect(encodeReply(monitored().ask(SENTINEL, 'INFO sentinel'), 3)).toMatch(
    /^\$\d+\r\n# Sentinel/,
  );
});

test('EXEC is as unknown as any other command that a Sentinel has not', () => {
  expect(monitored().ask(SENTINEL, 'EXEC')).toEqual({
    error: "ERR unknown command 'EXEC', with args beginning with: ",
  });
});

test('COMMAND INFO tells the categories of SENTINEL', () => {
  const told = encodeReply(monitored().ask(SENTINEL, 'COMMAND INFO sentinel|set'), 2);

  expect(told).toContain('+@admin\r\n+@slow\r\n+@dangerous\r\n');
});

test('a line of the old form, without an ID, is passed over, whatever it names', () => {
  expect(directiveRefusal('sentinel known-sentinel nosuch 127.0.0.1', '5', {})).toBe(null);
  expect(directiveRefusal('sentinel known-sentinel nosuch 127.0.0.1 5', 'x', {})).toBe(
    'No such master with specified name.',
  );
});

test('SHUTDOWN is refused if its words make no sense, and ends nothing then', () => {
  const pair = monitored();
  for (const words of ['foo', 'ABORT NOW', 'SAVE NOSAVE'])
    expect(pair.ask(SENTINEL, `SHUTDOWN ${words}`)).toEqual({ error: 'ERR syntax error' });
  for (const words of ['ABORT', 'ABORT ABORT'])
    expect(pair.ask(SENTINEL, `SHUTDOWN ${words}`)).toEqual({
      error: 'ERR No shutdown in progress.',
    });
  expect(pair.process(SENTINEL).state).not.toBe('dead');

  expect(pair.ask(SENTINEL, 'SHUTDOWN SAVE FORCE')).toEqual({ error: 'connection closed' });
  expect(pair.process(SENTINEL).state).toBe('dead');
});
