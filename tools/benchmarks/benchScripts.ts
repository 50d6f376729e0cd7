/**
 * Benchmarks Lua scripts in the engine and on a real redis-server. It reports the real CPU time of
 * one call, and the simulated execution time that the engine adds to the server for that call. The
 * real server's time includes reading requests and writing replies, in batches of a hundred calls.
 */
import { measureScript } from './scriptBenchmark.ts';
import type { Clock } from './measureSlices.ts';
import { answers, freePort, run, startRedis, withPrograms } from './benchReal.ts';

/** Each script's description, number of calls and source. */
const SCRIPTS: readonly (readonly [work: string, times: number, script: string])[] = [
  ['SET', 100_000, "return redis.call('set', KEYS[1], ARGV[1])"],
  [
    'rate limiter',
    100_000,
    "local n = redis.call('incr', KEYS[1]) if n == 1 then redis.call('pexpire', KEYS[1], 600000) end " +
      "return {n, redis.call('pttl', KEYS[1])}",
  ],
  ['cjson', 50_000, 'return cjson.encode(cjson.decode(\'{"id":7,"to":["a","b"],"at":1.5}\'))'],
  ['sum of 10,000', 1_000, 'local x = 0 for i = 1, 10000 do x = x + i end return x'],
  [
    'sort of 500',
    500,
    "local t = {} for i = 1, 500 do t[i] = 'k' .. (i * 7919) % 1009 end table.sort(t) return #t",
  ],
];

export function measureScripts(nowMs: Clock): Promise<Record<string, unknown>[]> {
  return withPrograms(async (programs) => {
    const port = await freePort();
    const ask = async (...words: string[]): Promise<string> =>
      (await run('redis-cli', ['-p', String(port), ...words])).stdout;
    programs.push(startRedis(port, []));
    await answers(port);
    const rows: Record<string, unknown>[] = [];
    for (const [work, times, script] of SCRIPTS) {
      const words = ['1', work, 'value'];
      const beforeUs = cpuUsIn(await ask('INFO', 'cpu'));
      const how = ['-p', String(port), '-n', String(times), '-c', '1', '-P', '100', '-q'];
      await run('redis-benchmark', [...how, 'EVAL', script, ...words]);
      const realUs = (cpuUsIn(await ask('INFO', 'cpu')) - beforeUs) / times;
      const ours = measureScript(nowMs, ['EVAL', script, ...words], times);
      rows.push({ work, realUs, ...ours, ratio: realUs / ours.simulatedUs });
    }
    return rows;
  });
}

function cpuUsIn(info: string): number {
  const seconds = [...info.matchAll(/^used_cpu_(?:sys|user):([\d.]+)/gm)].map(([, text]) =>
    Number(text),
  );
  return seconds.reduce((sum, each) => sum + each, 0) * 1e6;
}
