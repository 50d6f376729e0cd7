import { expect, test } from 'vitest';
import { WorkloadRecorder } from '../../../../src/playback/host/live/WorkloadRecorder.ts';
import { parseReplay } from '../../../../src/model/formats/replay/parseReplay.ts';

const sent = (atUs: number, ...argv: string[]) => ({ atUs, caller: '127.0.0.1:1', db: 0, argv });

test('commands of several nodes are written in order of time', () => {
  const recorder = new WorkloadRecorder(1_700_000_000_000_000);
  recorder.add([sent(2_000_001, 'GET', 'b'), sent(1_000_000, 'GET', 'a')]);

  expect(recorder.write().text).toBe(
    '# 2 commands, 0 left out, 0 older ones dropped; of each second at most about 20000\n' +
      '1700000001.000000 [0 127.0.0.1:1] "GET" "a"\n' +
      '1700000002.000001 [0 127.0.0.1:1] "GET" "b"\n',
  );
});

test('only the first commands of a very busy second are recorded', () => {
  const recorder = new WorkloadRecorder(0);
  const many = Array.from({ length: 20_000 }, (_, i) => sent(i, 'GET', 'k'));
  recorder.add(many);

  expect(recorder.isRecording(999_999)).toBe(false);
  expect(recorder.isRecording(1_000_000)).toBe(true);
});

test('a long run keeps as many of the latest commands as a replay accepts @costly', () => {
  const recorder = new WorkloadRecorder(0);
  for (let i = 0; i < 150_000; i++) recorder.add([sent(i, 'GET', `k${i}`)]);
  const { text, commands } = recorder.write();

  expect(commands).toBe(100_000);
  expect(text).toContain('50000 older ones dropped');
  expect(text.endsWith('"k149999"\n')).toBe(true);
  expect(parseReplay(text).ok).toBe(true);
});

test('long values do not pile up, and the file stays within what a replay takes @costly', () => {
  const recorder = new WorkloadRecorder(0);
  for (let i = 0; i < 200; i++) recorder.add([sent(i, 'SET', 'k', '\0'.repeat(20_000))]);
  recorder.add([sent(200, 'SET', 'k', 'x'.repeat(100_000))]);
  const { text } = recorder.write();

  expect(text).toContain('1 left out');
  expect(parseReplay(text).ok).toBe(true);
});

test('commands that administer a server are hidden, as by MONITOR', () => {
  const recorder = new WorkloadRecorder(0);
  recorder.add([
    sent(1, 'CONFIG', 'SET', 'requirepass', 'secret'),
    sent(2, 'shutdown'),
    sent(3, 'MONITOR'),
    sent(4, 'REPLICAOF', 'NO', 'ONE'),
    sent(5, 'GET', 'k'),
    sent(6, 'MIGRATE', '127.0.0.1', '7001', 'k', '0', '10', 'AUTH', 'secret'),
  ]);
  const { text, commands } = recorder.write();

  expect(commands).toBe(1);
  expect(text).not.toContain('secret');
});

test('client requests to Sentinels are not recorded', () => {
  const recorder = new WorkloadRecorder(0);
  recorder.add([sent(1, 'SENTINEL', 'get-master-addr-by-name', 'mymaster'), sent(2, 'GET', 'a')]);

  expect(recorder.write().text).toMatch(/^# 1 commands, 1 left out.*\n.* "GET" "a"\n$/);
});
