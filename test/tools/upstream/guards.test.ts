import { spawnSync } from 'node:child_process';
import { describe, expect, test } from 'vitest';

/** Replaces the control connection, `exec` and `socket` with procedures that only print their call. */
const MOCKS = `
  set ::env(FIRST_PORT) 21000
  proc redis args { return print_control }
  proc print_control args { puts "control $args" }
  proc exec args { puts "exec $args" }
  proc socket args { puts "socket $args" }
  source tools/upstream/guards.tcl
`;

const hasTcl = spawnSync('tclsh', { input: '' }).error === undefined;

describe.skipIf(!hasTcl)('the guards of the upstream suites', () => {
  test.each([
    ['exec kill -9 node:21001', 'control kill 21001'],
    ['exec /bin/kill node:21001', 'control sigterm 21001'],
    ['exec kill -9 1001', 'adapter: 1001 is neither a node nor a child'],
    ['exec sh -c true', 'adapter: refused to run sh'],
    ['exec cat log | kill 1001', 'adapter: refused to run kill'],
    ['exec cat log | wc -l', 'exec cat log | wc -l'],
    ['open |true', 'adapter: refused pipe |true'],
    ['socket 127.0.0.1 21100', 'adapter: refused socket 127.0.0.1 21100'],
    ['after 250', 'control advance 250'],
  ])('%s', (command, expected) => {
    const input = `${MOCKS}\nif {[catch {${command}} error]} { puts $error }\n`;

    expect(spawnSync('tclsh', { input, encoding: 'utf8' }).stdout.trim()).toBe(expected);
  });
});
